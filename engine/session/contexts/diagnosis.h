#pragma once
// Explains why a connection could not be set up, and how to fix it. Pure; any thread.
// Private to engine/session/contexts.

#include "kafka/client/probe.h"
#include "session/contexts/client_settings.h"

namespace contexts {

/// What the server turned out to speak when it was tried in other ways.
enum class ServerKind { unknown, plaintext_kafka, tls, http };

/// REQUIRES: the attempt failed.
api::ConnectionStepResult diagnose(const client::Probe::Attempt& attempt, const ClientSettings& settings,
                                   ServerKind server);
/// For a listener that closed an unauthenticated connection and offers these mechanisms.
api::ConnectionStepResult diagnose_missing_sasl(const std::vector<std::string>& mechanisms,
                                                const ClientSettings& settings);

/// Returns "host:port: cause.", with a final full stop.
std::string error_message_of(const base::Error& error);

} // namespace contexts
