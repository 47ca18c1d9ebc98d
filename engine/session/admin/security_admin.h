#pragma once
// SCRAM user and ACL commands, built from Kafka's admin APIs. Thread: control.

#include "api/commands/security_commands.h"
#include "kafka/client/cluster_client.h"
#include "kafka/security/authorizer.h"

namespace admin {

security::Acl to_kafka_acl(const api::Acl& from);
api::Acl to_api_acl(const security::Acl& from);

client::Awaitable<base::Result<api::UsersResponse>> describe_users(client::ClusterClient& client);
client::Awaitable<base::Result<>> set_user(client::ClusterClient& client, api::SetUser command);

client::Awaitable<base::Result<api::AclsResponse>> describe_acls(client::ClusterClient& client);
client::Awaitable<base::Result<>> add_acls(client::ClusterClient& client, api::AddAcls command);
/// ACLs that no longer exist are ignored.
client::Awaitable<base::Result<>> remove_acls(client::ClusterClient& client, api::RemoveAcls command);
/// Evaluates the queries with the brokers' ACLs and settings, using the same authorizer as they do.
client::Awaitable<base::Result<api::AccessResponse>> check_access(client::ClusterClient& client,
                                                                  api::CheckAccess command);

} // namespace admin
