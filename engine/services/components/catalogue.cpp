#include "services/components/catalogue.h"

#include "services/components/embedded_files.h"

namespace components {

std::span<const Component> catalogue() {
    static const Component all[] = {
        {aws_emulator, "MiniStack", "1.5.33", "MIT (its libraries: MIT, BSD, Apache-2.0, PSF-2.0)",
         "S3, EC2, Lambda functions, Kinesis, SQS, SNS and DynamoDB behind the AWS endpoint", 21'000'000,
         60'000'000, aws_emulator_requirements},
    };
    return all;
}

const Component* find_component(std::string_view name) {
    for (const Component& component : catalogue())
        if (component.name == name) return &component;
    return nullptr;
}

} // namespace components
