#pragma once
// Display text for listeners, ACLs and denied requests, shared by all pages. UI thread.

#include "api/commands/security_commands.h"

#include <QString>

namespace ui {

/// "TLS", "SASL_SSL (SCRAM)".
QString listenerTitle(api::ListenerKind kind);
/// What a client needs in order to connect to this listener.
QString listenerRequirements(api::ListenerKind kind, api::ClientCertificate certificate);

/// "Topic", "Transactional ID": a label for a combo box.
QString resourceTitle(api::ResourceKind kind);

/// Why the connection or request was denied.
QString denialMessage(const api::AccessRefused& refused);

} // namespace ui
