// The AWS emulator that serves what the gateway does not implement: the component `aws-emulator`, which is
// started on first use, or the user's own. Thread: gateway. Private to engine/aws/gateway.
#pragma once

#include "aws/pipelines/aws_client.h"
#include "services/components/supervisor.h"

#include <optional>

namespace gateway {

class AwsGateway;

class Upstream {
public:
    explicit Upstream(AwsGateway& gateway);
    /// Stops the component and waits for it.
    ~Upstream();

    /// Whether there is an upstream URL, or the component is installed.
    bool is_available() const;
    /// Returns a client for use on other threads, which must end before this object is destroyed.
    pipelines::AwsClient client(const std::string& region);

    /// Returns null unless the component has been started.
    std::shared_ptr<const components::Supervisor> supervisor() const;
    /// Stops the component, so that it can be removed. The next use starts it again.
    void stop_component();
};

} // namespace gateway
