// The role sessions of connectors and local functions. Their processes cannot renew credentials, so these
// sessions are long, and end with their owner instead. Thread: gateway. Source: decision 0090.
#pragma once

#include "aws/gateway/store/account_store.h"

namespace gateway {

/// Gives each new owner an access key, and drops the keys whose owner is gone or has another role.
void update_service_sessions(AccountStore& store);

/// Returns the access key with which `owner`, a connector's ARN or a local function's name, acts as the role.
/// An unknown owner gets a key that is never accepted.
std::string service_session_key(const AccountStore& store, const std::string& owner,
                                const std::string& role_arn);

} // namespace gateway
