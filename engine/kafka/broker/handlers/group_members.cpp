// JoinGroup (API 11), Heartbeat (12), LeaveGroup (13), SyncGroup (14), ConsumerGroupHeartbeat (68).

#include "kafka/broker/broker_context.h"
#include "kafka/broker/clients.h"
#include "kafka/broker/coordinators/coordinators.h"
#include "kafka/broker/coordinators/group_shard.h"
#include "kafka/broker/handlers/groups.h"
#include "kafka/broker/handlers/handlers.h"
#include "kafka/iam/cluster_access.h"
#include "kafka/metadata/kafka_release.h"
#include "kafka/metadata/record_versions.h"
#include "kafka/node/codes.h"

#include <fmt/format.h>
#include <memory>

namespace broker {

using kafka::ErrorCode;
using Operation = wire::AclOperation;

namespace {

/// ACLs depend on the principal and on the host. `access` stays valid while the broker handles requests.
groups::TopicAccess topic_access_of(const node::AccessControl& access, const base::Caller& caller) {
    // IAM policies are replaced as a whole, so their memory address identifies their version. The callback
    // keeps them alive, so that a later version cannot reuse the address while the coordinator holds it.
    const auto policies = caller.principal.type == iam::principal_type ? access.account().access() : nullptr;
    return {fmt::format("{} {} {} {}", fmt::ptr(policies.get()), caller.node, caller.host,
                        caller.principal.text()),
            [&access, caller, policies](std::string_view topic) {
                return access.allows(caller, Operation::describe, wire::ResourceType::topic, topic);
            }};
}

} // namespace

base::Result<GroupShard*> check_group_quota(BrokerContext& broker, const node::Request& request,
                                            const std::string& id, base::Result<GroupShard*> shard) {
    constexpr std::size_t max_groups = 500;
    if (!shard || (*shard)->core().has(id) || !broker.access().is_serverless(request) ||
        broker.config().account->groups() < max_groups)
        return shard;

    return base::Error(
        ErrorCode::invalid_request,
        fmt::format("Quota exceeded for maximum number of consumer groups: the Serverless limit is {}.",
                    max_groups));
}

base::Result<GroupShard*> group_for(BrokerContext& broker, const node::Request& request, Operation operation,
                                    const std::string& id) {
    const ErrorCode authz_error = broker.access().authorize_group(request, operation, id);
    if (authz_error != ErrorCode::none)
        return base::Error(authz_error, std::string(kafka::message(authz_error)));
    if (operation == Operation::read) Clients::record_group(request.connection(), id);
    return broker.coordinators().group(id);
}

base::Result<GroupShard*> nonempty_group_for(BrokerContext& broker, const node::Request& request,
                                             Operation operation, const std::string& id) {
    if (!id.empty()) return group_for(broker, request, operation, id);
    const ErrorCode authz_error = broker.access().authorize_group(request, operation, id);
    return base::Error(authz_error == ErrorCode::none ? ErrorCode::invalid_group_id : authz_error);
}

std::int32_t operations_on_group(BrokerContext& broker, const node::Request& request, const std::string& id) {
    return broker.access().operations(request, wire::ResourceType::group, id);
}

void handle_join_group(BrokerContext& broker, node::Request request) {
    constexpr std::int16_t with_nullable_protocol = 7;
    // Each protocol is compared with those of every member, so their number is limited. Clients list only a
    // few, in order of preference.
    constexpr std::size_t max_protocols = 100;

    wire::JoinGroupRequest body;
    if (!request.read(body)) return;
    if (body.protocols.size() > max_protocols) body.protocols.resize(max_protocols);

    const auto shard = check_group_quota(broker, request, body.group_id,
                                         nonempty_group_for(broker, request, Operation::read, body.group_id));
    if (!shard) {
        wire::JoinGroupResponse refused;
        refused.error_code = node::to_wire(shard.error().code);
        refused.member_id = body.member_id;
        if (request.version() < with_nullable_protocol) refused.protocol_name = "";
        return request.reply(refused);
    }

    const auto waiting = std::make_shared<std::optional<node::Request>>();
    const auto caller = (*shard)->caller(request, reply_later<wire::JoinGroupResponse>(waiting));
    waiting->emplace(std::move(request));

    (*shard)->core().join((*shard)->now(), caller, body);
    (*shard)->apply_effects();
}

void handle_sync_group(BrokerContext& broker, node::Request request) {
    wire::SyncGroupRequest body;
    if (!request.read(body)) return;

    const auto shard = nonempty_group_for(broker, request, Operation::read, body.group_id);
    constexpr std::int16_t first_with_protocol =
        5; // From this version on, type and name are mandatory (KIP-559).
    const bool incomplete =
        request.version() >= first_with_protocol && (!body.protocol_type || !body.protocol_name);
    if (!shard || incomplete) {
        wire::SyncGroupResponse refused;
        refused.error_code =
            node::to_wire(shard ? kafka::ErrorCode::inconsistent_group_protocol : shard.error().code);
        return request.reply(refused);
    }

    const auto waiting = std::make_shared<std::optional<node::Request>>();
    const auto caller = (*shard)->caller(request, reply_later<wire::SyncGroupResponse>(waiting));
    waiting->emplace(std::move(request));

    (*shard)->core().sync((*shard)->now(), caller, body);
    (*shard)->apply_effects();
}

void handle_heartbeat(BrokerContext& broker, node::Request request) {
    wire::HeartbeatRequest body;
    if (!request.read(body)) return;
    wire::HeartbeatResponse response;
    const auto shard = nonempty_group_for(broker, request, Operation::read, body.group_id);
    const ErrorCode code = shard ? (*shard)->core().heartbeat((*shard)->now(), body) : shard.error().code;
    response.error_code = node::to_wire(code);
    request.reply(response);
    if (shard) (*shard)->apply_effects();
}

void handle_consumer_group_heartbeat(BrokerContext& broker, node::Request request) {
    wire::ConsumerGroupHeartbeatRequest body;
    if (!request.read(body)) return;

    const auto refuse = [&request](const base::Error& error) {
        wire::ConsumerGroupHeartbeatResponse refused;
        refused.error_code = node::to_wire(error.code);
        refused.error_message = error.detail;
        request.reply(refused);
    };

    if (metadata::finalized_level(broker.image(), metadata::release_of(broker.config().settings),
                                  metadata::group_feature) < 1)
        return refuse({ErrorCode::unsupported_version, "KIP-848 groups are disabled (group.version=0)"});

    const auto shard = check_group_quota(broker, request, body.group_id,
                                         group_for(broker, request, Operation::read, body.group_id));
    if (!shard) return refuse(shard.error());

    if (body.subscribed_topic_names) {
        for (const std::string& topic : *body.subscribed_topic_names) {
            const ErrorCode authz_error =
                broker.access().authorize_topic(request, Operation::describe, topic);
            if (authz_error != ErrorCode::none)
                return refuse({authz_error, std::string(kafka::message(authz_error))});
        }
    }

    const auto waiting = std::make_shared<std::optional<node::Request>>();
    auto caller = (*shard)->caller(request, reply_later<wire::ConsumerGroupHeartbeatResponse>(waiting));
    caller.access = topic_access_of(broker.access(), request.caller());
    waiting->emplace(std::move(request));

    (*shard)->core().consumer_heartbeat((*shard)->now(), caller, body);
    (*shard)->apply_effects();
}

void handle_leave_group(BrokerContext& broker, node::Request request) {
    constexpr std::int16_t with_members = 3;

    wire::LeaveGroupRequest body;
    if (!request.read(body)) return;

    wire::LeaveGroupResponse response;
    const auto shard = nonempty_group_for(broker, request, Operation::read, body.group_id);
    if (!shard) {
        response.error_code = node::to_wire(shard.error().code);
        return request.reply(response);
    }

    if (request.version() < with_members) body.members.emplace_back().member_id = body.member_id;
    response.members = (*shard)->core().leave((*shard)->now(), body.group_id, body.members);
    if (request.version() < with_members) {
        response.error_code = response.members.front().error_code;
        response.members.clear();
    }

    request.reply(response);
    (*shard)->apply_effects();
}

} // namespace broker
