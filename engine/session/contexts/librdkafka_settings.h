#pragma once
// Translates a context for librdkafka, which the load generators use. Any thread that may read files.
// Source: librdkafka's CONFIGURATION.md.

#include "api/contexts/context.h"
#include "base/result.h"

namespace contexts {

struct LibrdkafkaConnection {
    std::string bootstrap_servers;
    /// The TLS and SASL properties. They contain the password and the unencrypted key.
    std::vector<std::pair<std::string, std::string>> security;
};

/// Fails with `invalid_config` for a SOCKS5 proxy, IAM, OAUTHBEARER and delegation tokens.
/// REQUIRES: `context` includes its secrets.
base::Result<LibrdkafkaConnection> librdkafka_settings(const api::Context& context);

} // namespace contexts
