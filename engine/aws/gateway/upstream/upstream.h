// The AWS emulator that serves what the gateway does not implement: the component `aws-emulator`, which is
// started on first use, or the user's own. Thread: gateway. Private to engine/aws/gateway. Source: decision
// 0076.
#pragma once

#include "features/pipelines/aws_client.h"
#include "services/components/supervisor.h"

#include <optional>

namespace gateway {

class AwsGateway;

/// The last sentence of every error that is caused by a missing upstream.
inline constexpr std::string_view upstream_next_step =
    "Run `ripariumctl components install aws-emulator`, or pass `--upstream URL` to use your own LocalStack, "
    "Floci or moto.";

/// Returns the URL without a trailing slash. Fails unless it is empty or of the form http[s]://HOST[:PORT].
base::Result<std::string> parse_upstream_url(std::string url);

class Upstream {
public:
    /// REQUIRES: AccountOptions::upstream is a result of parse_upstream_url().
    explicit Upstream(AwsGateway& gateway);
    /// Stops the background work and the component, and waits for them.
    ~Upstream();

    /// Whether there is an upstream URL, or the component is installed.
    bool is_available() const;
    /// Like is_available(), but false if this account has never used the component, which is then empty.
    bool may_have_resources() const;
    /// Returns a client for use on other threads, which must end before this object is destroyed.
    pipelines::AwsClient client(const std::string& region);

    /// The user's own emulator, or an empty string.
    std::string url() const;
    /// Changes it, and stores it in the user's state folder for later runs. An empty URL selects the
    /// component.
    base::Result<> set_url(const std::string& url);
    /// Tells the component's functions where the gateway is. A running component is restarted.
    void set_gateway_url(const std::string& url);

    /// Calls back with the address, at once if the emulator is ready, and otherwise after it has started.
    using AddressCallback = std::function<void(const base::Result<pipelines::UpstreamAddress>&)>;
    void locate(AddressCallback then);

    /// Runs `work` on a new thread, and then the function that it returns, if any, on the gateway's thread.
    using Continuation = std::function<void()>;
    void run_in_background(std::function<Continuation(const std::stop_token&)> work);

    /// Returns null unless the component has been started. Do not keep the result.
    std::shared_ptr<const components::Supervisor> supervisor() const;
    /// Stops the component and waits for it, so that it can be removed. The next use starts it again. Any
    /// thread that may block.
    void stop_component();

private:
    struct State;
    class Component;
    AwsGateway& gateway_;
    std::unique_ptr<State> state_;
};

} // namespace gateway
