#include "session/admin/admin_service.h"

#include "api/commands/fault_commands.h"
#include "api/commands/metadata_commands.h"
#include "api/commands/topic_commands.h"
#include "kafka/client/admin/reassignments.h"
#include "kafka/client/admin/topics.h"
#include "kafka/client/admin/users.h"
#include "kafka/client/drop_connections.h"
#include "session/admin/admin_connection_state.h"
#include "session/admin/bulk_admin.h"
#include "session/admin/changes/change_preview.h"
#include "session/admin/commit_verification.h"
#include "session/admin/config_admin.h"
#include "session/admin/group_admin.h"
#include "session/admin/offset_reset.h"
#include "session/admin/produce_admin.h"
#include "session/admin/quota_admin.h"
#include "session/admin/record_admin.h"
#include "session/admin/resources/apply_log.h"
#include "session/admin/resources/resource_admin.h"
#include "session/admin/resources/resource_reader.h"
#include "session/admin/security_admin.h"
#include "session/admin/transaction_admin.h"

namespace admin {

using client::Awaitable;
using client::ClusterClient;

namespace {

/// A reassignment lasts only while a replica is out of sync, so a healthy topic needs no request.
Awaitable<void> add_reassignments(ClusterClient& client, api::TopicsResponse& response) {
    std::map<ClusterClient::TopicPartition, api::PartitionMetadata*> out_of_sync;
    for (api::TopicMetadata& topic : response.topics) {
        for (api::PartitionMetadata& partition : topic.partitions) {
            if (partition.isr.size() < partition.replicas.size()) {
                out_of_sync[{topic.name, partition.index}] = &partition;
            }
        }
    }
    if (out_of_sync.empty()) co_return;

    const auto ongoing = co_await client::try_list_reassignments(client);
    response.are_reassignments_unknown = !ongoing;
    if (!ongoing) co_return;

    for (const auto& [key, move] : *ongoing) {
        if (!out_of_sync.contains(key)) continue;

        api::PartitionMetadata& partition = *out_of_sync.at(key);
        partition.replicas = move.replicas;
        partition.adding = move.adding;
        partition.removing = move.removing;
    }
}

Awaitable<base::Result<api::TopicsResponse>> describe_topics(ClusterClient& client,
                                                             api::DescribeTopics command) {
    std::optional<std::vector<std::string>> names;
    if (!command.names.empty()) names = std::move(command.names);
    const auto metadata = co_await client.metadata(std::move(names));
    if (!metadata) co_return metadata.error();

    api::TopicsResponse response;
    for (const client::Topic& from : metadata->topics) {
        api::TopicMetadata& topic = response.topics.emplace_back();
        topic.name = from.name;
        topic.id = from.id;
        topic.internal = from.internal;
        for (const client::Partition& it : from.partitions)
            topic.partitions.push_back({it.index, it.leader, it.leader_epoch, it.replicas, it.isr});
    }

    if (command.with_reassignments) co_await add_reassignments(client, response);
    co_return std::move(response);
}

Awaitable<base::Result<>> delete_records(ClusterClient& client, api::DeleteRecords command) {
    const auto low_watermark =
        co_await client.delete_records(std::move(command.topic), command.partition, command.offset);
    if (!low_watermark) co_return low_watermark.error();
    co_return base::Result<>();
}

Awaitable<base::Result<>> elect_leaders(ClusterClient& client, const api::ElectLeaders& command) {
    std::vector<ClusterClient::TopicPartition> partitions;
    for (const api::TopicPartitionRef& ref : command.partitions)
        partitions.emplace_back(ref.topic, ref.partition);
    return client.elect_leaders(command.kind == api::ElectionKind::unclean, std::move(partitions));
}

/// `query` refers to the client, which lives as long as `connection`.
template <class Response>
Awaitable<void> respond_with(ConnectionPtr connection, api::RequestId request_id,
                             Awaitable<base::Result<Response>> query) {
    auto response = co_await std::move(query);
    if (response)
        connection->finish(request_id, std::move(*response));
    else
        connection->fail(request_id, response.error());
}

Awaitable<void> run_operation(ConnectionPtr connection, Operation operation, std::uint64_t id) {
    const auto result = co_await operation(connection->client);
    // The callback has been removed if close() has already called it.
    if (const auto done = connection->operations.extract(id)) done.mapped()(result);
}

Awaitable<base::Result<api::GroupsResponse>> query_groups(ClusterClient& cluster,
                                                          api::DescribeGroups command) {
    auto response = co_await describe_groups(cluster, std::move(command));
    if (response) co_await verify_commits(cluster, response->groups);
    co_return std::move(response);
}

} // namespace

AdminService::AdminService(net::Loop& loop, const base::Clock& clock, router::Responder& responder,
                           router::CommandRouter& schema_commands)
    : loop_(loop), clock_(clock), responder_(responder), schema_commands_(schema_commands) {}

AdminService::~AdminService() {
    disconnect();
}

void AdminService::connect(client::ClusterOptions options) {
    connect(ClusterClient(loop_.context(), clock_, std::move(options)));
}

void AdminService::connect(ClusterClient cluster) {
    auto connection = std::make_shared<ConnectionState>(loop_, std::move(cluster), responder_);
    if (const auto old = std::exchange(connection_, std::move(connection))) old->close();
}

void AdminService::change_listener(client::ClusterOptions options) {
    // The later commands of a scan or of a job would go to the new connection.
    if (connection_ && !connection_->unfinished.empty() && !has_running_job(*connection_)) {
        connection_->cancel_scans();
        if (const auto old = std::exchange(previous_, std::exchange(connection_, nullptr))) old->close();
    }
    connect(std::move(options));
}

void AdminService::disconnect() {
    if (const auto old = std::exchange(previous_, nullptr)) old->close();
    if (const auto old = std::exchange(connection_, nullptr)) old->close();
}

void AdminService::drop_connections(const std::set<net::Endpoint>& brokers) {
    if (connection_) client::drop_connections(connection_->client, brokers);
}

void AdminService::execute(Operation operation, OperationCallback done) {
    if (!connection_) return done(connection_closed());
    const std::uint64_t id = connection_->next_operation++;
    connection_->operations[id] = std::move(done);
    connection_->spawn(run_operation(connection_, std::move(operation), id));
}

template <class C, class F>
void AdminService::add_handler(router::CommandRouter& router, F handler) {
    if constexpr (!api::DeclaresRefresh<C>)
        static_assert(C::effect == api::Effect::reads, "A change declares refresh().");

    const auto is_connected = [this] {
        return connection_ ? base::Result<>() : base::Result<>(router::not_running());
    };
    router.add<C>(is_connected, [this, handler](api::RequestId request_id, C command) {
        connection_->unfinished.emplace(request_id, C::permissions);
        handler(connection_, request_id, std::move(command));
    });
}

template <class C, class F>
void AdminService::add_action(router::CommandRouter& router, F action) {
    add_handler<C>(router,
                   [this, action](const ConnectionPtr& connection, api::RequestId request_id, C command) {
                       execute([action, command = std::move(command)](
                                   ClusterClient& client) { return action(client, command); },
                               [state = connection.get(), request_id](const base::Result<>& result) {
                                   if (!result) return state->fail(request_id, result.error());
                                   state->finish(request_id, api::Done{});
                               });
                   });
}

template <class C, class F>
void AdminService::add_query(router::CommandRouter& router, F query) {
    add_handler<C>(router, [query](const ConnectionPtr& connection, api::RequestId request_id, C command) {
        connection->spawn(
            respond_with(connection, request_id, query(connection->client, std::move(command))));
    });
}

void AdminService::register_commands(router::CommandRouter& router) {
    register_topic_commands(router);
    register_record_commands(router);
    register_group_commands(router);
    register_security_commands(router);
}

void AdminService::register_topic_commands(router::CommandRouter& router) {
    add_query<api::DescribeTopics>(router, describe_topics);
    add_action<api::AddPartitions>(router, [](ClusterClient& client, const api::AddPartitions& command) {
        return client.create_partitions(command.topic, command.total);
    });

    add_query<api::CreateTopics>(router, create_many_topics);
    add_query<api::DeleteTopics>(router, delete_many_topics);
    add_action<api::DeleteRecords>(router, delete_records);
    add_action<api::ElectLeaders>(router, elect_leaders);

    add_query<api::DescribeConfig>(router, describe_config);
    add_query<api::DescribeTopicConfigs>(router, describe_many_configs);
    add_action<api::AlterConfig>(router, alter_config);
    add_query<api::PreviewChange>(router, [this](ClusterClient& client, api::PreviewChange command) {
        return preview_change(client, std::move(command), clock_.wall_ms());
    });

    add_query<api::DumpResources>(router, dump_resources);
    add_query<api::ReadApplyLog>(router, read_apply_log);
    add_action<api::WriteApplyLog>(router, write_apply_log);
    add_query<api::PlanResources>(router, plan_resources);

    add_handler<api::ApplyResources>(router, [](const ConnectionPtr& connection, api::RequestId request_id,
                                                api::ApplyResources command) {
        // CancelScan finishes the request.
        const auto is_cancelled = [connection, request_id] {
            return !connection->unfinished.contains(request_id);
        };
        connection->spawn(respond_with(
            connection, request_id, apply_resources(connection->client, std::move(command), is_cancelled)));
    });
}

void AdminService::register_record_commands(router::CommandRouter& router) {
    add_handler<api::ProduceRecords>(router, produce_records);

    add_handler<api::ScanRecords>(
        router, std::bind_front(scan_records, router::SchemaFetcher{schema_commands_, responder_}));
    add_handler<api::ProfileTopic>(
        router, std::bind_front(profile_topic, router::SchemaFetcher{schema_commands_, responder_}));
    add_handler<api::CancelScan>(router, [this](const ConnectionPtr& connection, api::RequestId request_id,
                                                const api::CancelScan& command) {
        const bool is_on_previous = previous_ && previous_->unfinished.contains(command.scan);
        (is_on_previous ? previous_ : connection)->cancel(command.scan);
        connection->finish(request_id, api::Done{});
    });
    add_handler<api::PauseScan>(router, pause_scan);
    add_handler<api::AcknowledgePage>(router, acknowledge_page);

    add_query<api::DescribeTransactions>(router, describe_transactions);
    add_action<api::AbortTransaction>(router, abort_transaction);
    add_action<api::AbortHangingTransaction>(router, abort_hanging);
}

void AdminService::register_group_commands(router::CommandRouter& router) {
    add_query<api::DescribeGroups>(router, query_groups);
    add_query<api::FindOffsets>(router, find_offsets);
    add_query<api::FindRecordTimes>(router, [this](ClusterClient& client, api::FindRecordTimes command) {
        return find_record_times(client, std::move(command), clock_.wall_ms());
    });
    add_query<api::PlanOffsetReset>(router, plan_offset_reset);
    add_action<api::ResetGroup>(router, reset_group);
    add_action<api::DeleteGroupOffsets>(
        router, [](ClusterClient& client, const api::DeleteGroupOffsets& command) {
            return client::delete_group_offsets(client, command.id, command.topic);
        });
    add_query<api::DeleteGroups>(router, delete_many_groups);
}

void AdminService::register_security_commands(router::CommandRouter& router) {
    add_query<api::DescribeQuotas>(
        router, [](ClusterClient& client, api::DescribeQuotas) { return admin::describe_quotas(client); });
    add_action<api::AlterQuota>(router, [](ClusterClient& client, const api::AlterQuota& command) {
        return client::alter_quota(client, command.owner, command.changes);
    });

    add_query<api::DescribeUsers>(
        router, [](ClusterClient& client, api::DescribeUsers) { return admin::describe_users(client); });
    add_action<api::SetUser>(router, set_user);
    add_action<api::RemoveUser>(router, [](ClusterClient& client, const api::RemoveUser& command) {
        return client::remove_user(client, command.name);
    });

    add_query<api::DescribeAcls>(
        router, [](ClusterClient& client, api::DescribeAcls) { return admin::describe_acls(client); });
    add_action<api::AddAcls>(router, add_acls);
    add_action<api::RemoveAcls>(router, remove_acls);
    add_query<api::CheckAccess>(router, check_access);
}

} // namespace admin
