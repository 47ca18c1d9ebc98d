#pragma once
// Interprets the names that a local broker gives its listeners. Pure functions; any thread.

#include "api/rows/listeners.h"

namespace api {

/// Whether the listener is a copy for containers or for the network, such as "SSL_PUBLIC".
constexpr bool is_public_listener_name(std::string_view name) {
    return name.find("_PUBLIC") != name.npos;
}

/// Maps a listener name to its kind, such as "SASL_SSL" to `scram`. Other listeners count as `tls`.
constexpr ListenerKind listener_kind(std::string_view name) {
    name = name.substr(0, name.find("_PUBLIC"));
    if (name == "PLAINTEXT") return ListenerKind::plaintext;
    if (name == "SASL_SSL") return ListenerKind::scram;
    if (name == "SASL_IAM") return ListenerKind::iam;
    if (name == "SASL_PLAINTEXT") return ListenerKind::sasl_plaintext;
    return ListenerKind::tls;
}

} // namespace api
