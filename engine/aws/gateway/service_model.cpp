#include "aws/gateway/service_model.h"

#include "aws/gateway/wire_format.h"
#include <algorithm>
#include <fmt/ranges.h>

namespace gateway {
namespace {

constexpr std::pair<std::string_view, Protocols> botocore_protocols[] = {{"rest-json", Protocols::rest_json},
                                                                         {"json", Protocols::aws_json},
                                                                         {"query", Protocols::aws_query},
                                                                         {"ec2", Protocols::ec2_query}};

} // namespace

std::string protocol_names(Protocols protocols) {
    std::vector<std::string_view> names;
    for (const auto& [name, protocol] : botocore_protocols)
        if (includes(protocols, protocol)) names.push_back(name);
    return fmt::format("{}", fmt::join(names, " or "));
}

base::Result<ServiceModel> ServiceModel::parse(std::string_view json) {
    const auto source = base::parse_object(json);
    if (!source)
        return base::Error(base::ErrorCategory::invalid_argument, "A service model is not a JSON object.");

    ServiceModel model{.name = base::text_at(*source, "service")};
    const std::vector<std::string> listed = base::texts_at(*source, "protocols");
    for (const auto& [protocol_name, protocol] : botocore_protocols)
        if (std::ranges::count(listed, protocol_name) > 0) model.protocols = model.protocols | protocol;

    const base::JsonObject& all = base::object_at(*source, "operations");
    for (const auto& entry : all) {
        const std::string operation_name = entry.key();
        const base::JsonObject& operation = base::object_at(all, operation_name);
        auto input = parse_structure(base::object_at(operation, "members"));
        if (!input) {
            return base::Error(input.error(),
                               fmt::format("{} {}: {}", model.name, operation_name, input.error().detail));
        }
        model.operations[operation_name] = {base::text_at(operation, "route"),
                                            static_cast<int>(base::number_at(operation, "status", 200)),
                                            std::move(*input)};
    }

    return model;
}

std::optional<WireFormat> wire_format_of(std::string_view service, std::string_view operation) {
    for (const std::string_view json : embedded_models()) {
        if (json.find(operation) == json.npos) continue; // Parsing compiles every pattern of a model.
        const auto model = ServiceModel::parse(json);
        if (!model || model->name != service) continue;

        if (const auto found = model->operations.find(operation); found != model->operations.end()) {
            return WireFormat{found->second.route,
                              includes(Protocols::aws_query | Protocols::ec2_query, model->protocols)};
        }
    }
    return std::nullopt;
}

} // namespace gateway
