#pragma once
// The words for ACLs, and for denied connections and requests. Pure; any thread.

#include "api/events/security_events.h"
#include "api/text.h"

namespace api {

/// "topic orders", "topics with prefix logs-", "every group".
Text resource_phrase(const ResourcePattern& resource);
/// "write", "describe configs".
Text operation_text(Operation operation);
/// "write to topic orders".
Text access_text(Operation operation, const ResourcePattern& resource);
/// "alice", "any user". A type other than User is kept: "Group:admins".
Text principal_label(const std::string& principal);
/// "any user may write to topic orders", "alice may not read topic orders from 10.0.0.7".
Text acl_sentence(const Acl& acl);
/// The denied principal, or the client's address if it had not authenticated.
Text denied_client_text(const AccessRefused& denial);
/// How to fix the cause.
Text denial_remedy(const AccessRefused& denial);
/// Why the connection or request was denied. A client chooses the names in it, which may hold line breaks.
Text denial_message(const AccessRefused& denial);

} // namespace api
