// Makes Lambda functions trust the brokers of all clusters of the account, as Amazon's CA does on AWS.
// Thread: gateway. Private to engine/aws/gateway. Source: decision 0149.
#pragma once

#include "base/clock.h"

#include <map>
#include <string>

namespace gateway {

class AwsGateway;

class FunctionTrust {
public:
    explicit FunctionTrust(AwsGateway& gateway) : gateway_(gateway) {}

    /// Returns the variables of local::write_trust_stores(), and RIPARIUM_CA_VERSION, which changes with the
    /// CAs. They are read again after `max_age`. If the stores cannot be written, it adds a note and returns
    /// no variables.
    const std::map<std::string, std::string>& environment(base::Duration max_age);

private:
    AwsGateway& gateway_;
    base::Instant read_at_{};
    std::string written_authorities_, last_error_;
    std::map<std::string, std::string> environment_;
};

} // namespace gateway
