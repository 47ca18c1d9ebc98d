#include "support/scripted_session.h"

#include "api/commands/change_commands.h"
#include "api/commands/layout_commands.h"
#include "api/commands/monitoring_commands.h"
#include "api/commands/progress_commands.h"
#include "api/commands/schema_conversions.h"
#include "api/commands/template_commands.h"
#include "api/commands/topic_commands.h"
#include "api/rows/schema_registry_row.h"
#include "serde/filter.h"
#include "serde/templates/built_in_templates.h"
#include "support/profiles.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <utility>

namespace support {
namespace {

std::vector<base::Byte> bytes_of(const std::string& text) {
    std::vector<base::Byte> out;
    out.reserve(text.size());
    for (const char c : text) out.push_back(static_cast<base::Byte>(c));
    return out;
}

std::vector<api::Header> sample_dead_letter_headers(std::int64_t offset) {
    return {{"__connect.errors.topic", bytes_of("orders")},
            {"__connect.errors.partition", bytes_of("3")},
            {"__connect.errors.offset", bytes_of(std::to_string(640 + 43 * offset))},
            {"__connect.errors.exception.message", bytes_of("Unknown currency VDN")}};
}

bool is_wanted(const api::Record& record, const api::ScanRecords& scan) {
    return !scan.where || scan.where->matches(serde::fields_of(record));
}

/// Replaces the values with samples of the topic's schema.
void encode_sample_values(const api::ResponseBody& response, api::RecordsResponse& page) {
    const auto* schema = response.get_if<api::SchemaResponse>();
    if (!schema) return;

    const auto encoder = api::to_encoder(*schema);
    if (!encoder) return;

    base::Rng rng(1);
    for (api::Record& record : page.records) { // The producer of partition 3 does not use the schema.
        if (auto value = encoder->encode_sample(rng); value && record.partition != 3)
            record.value = base::Buffer::of(std::move(*value));
    }
    page.schemas = {std::make_shared<serde::ResolvedSchema>(api::to_lookup(schema->schema.id, *schema))};
}

/// Nothing is at stake, and an undo resets the keys of the last AlterConfig.
api::ResponseBody scripted_change_response(const api::Command& command,
                                           const std::vector<api::Command>& earlier) {
    if (command.is<api::PreviewChange>()) return api::ChangePreview{};
    if (command.is<api::DescribeChanges>()) return api::ChangesResponse{};

    const auto last = std::ranges::find_last_if(earlier, &api::Command::is<api::AlterConfig>);
    if (last.empty()) return api::Failed{base::ErrorCategory::not_found, "There is no change to undo."};

    api::AlterConfig inverse = last.front().get<api::AlterConfig>();
    for (auto& [key, value] : inverse.changes) value.reset();
    return api::UndoPlan{{.id = 1, .action = "AlterConfig"}, inverse};
}

} // namespace

ScriptedSession::ScriptedSession(api::ClusterLayout layout, std::string data_dir)
    : layout_(std::move(layout)) {
    cluster_.name = layout_.name;
    cluster_.security.access = {.listeners = {api::BoundListener()},
                                .authorization = api::AuthorizationSummary()};
    cluster_.layout = layout_;
    cluster_.data_dir = std::move(data_dir);
    cluster_.capabilities = {.local_cluster = true,
                             .manage_topics = true,
                             .produce = true,
                             .consume = true,
                             .move_replicas = true};

    for (std::size_t a = 0; a < layout_.azs.size(); ++a) {
        const api::AzLayout& az = layout_.azs[a];
        int place = 0;
        for (const api::BrokerLayout& broker : az.brokers) {
            api::BrokerRow row;
            row.id = broker.id;
            row.az = az.name;
            row.address = fmt::format("127.10.{}.{}:{}", a + 1, ++place, layout_.plaintext_port);
            row.disk_size = broker.storage_bytes;
            row.disk_used = broker.storage_bytes * 12 / 100;
            brokers_.emplace(row.id, row);
        }
    }

    const std::size_t controllers = layout_.azs.size() == 3 ? 3 : 1;
    for (std::size_t n = 0; n < controllers; ++n) {
        api::ControllerRow controller;
        controller.id = 101 + static_cast<std::int32_t>(n);
        controller.az = layout_.azs.empty() ? "a" : layout_.azs[n].name;
        controller.address = fmt::format("127.10.{}.101:9093", n + 1);
        controllers_.push_back(controller);
    }

    put_all();
}

api::RequestId ScriptedSession::submit(api::Command command) {
    const api::RequestId request_id = ++last_request_id_;
    if (command.is_one_of(api::MonitoringCommands()) || command.is<api::DescribeTraffic>() ||
        command.is<api::DescribeGroupProgress>()) {
        feed_.respond(request_id, watch(command));
        return request_id;
    }

    if (command.is_one_of(api::ChangeCommands())) {
        feed_.respond(request_id, scripted_change_response(command, commands_));
        return request_id;
    }

    commands_.push_back(command);
    if (failure_) {
        feed_.respond(request_id,
                      api::Failed{kafka::ErrorCode::invalid_request, *std::exchange(failure_, std::nullopt)});
        return request_id;
    }

    if (command.is_one_of(api::SchemaCommands()))
        feed_.respond(request_id, run_schema_command(command));
    else if (run_storage(command))
        feed_.respond(request_id, api::Done{});
    else if (!run_connect(request_id, command) && !run_sql(request_id, command) &&
             !run_resources(request_id, command))
        run(request_id, command);
    return request_id;
}

void ScriptedSession::set_schema_registry(api::SchemaRegistryRow row) {
    row.revision = schemas.revision;
    cluster_.layout->features.set_enabled(api::schema_registry_setting,
                                          row.kind != api::SchemaRegistryRow::Kind::none);
    cluster_.features.edit<api::SchemaRegistryRow>() = std::move(row);
    feed_.put(cluster_);
}

api::ResponseBody ScriptedSession::run_schema_command(const api::Command& command) {
    if (const auto* enable = command.get_if<api::EnableSchemaRegistry>()) {
        enable->enabled ? set_schema_registry() : set_schema_registry({});
        return api::Done{};
    }
    if (!cluster_.layout->features.is_enabled(api::schema_registry_setting))
        return api::Failed{kafka::ErrorCode::unsupported_version, "The cluster has no schema registry."};

    api::ResponseBody response = schemas.run(command);
    if (schemas.revision != cluster_.features.get<api::SchemaRegistryRow>().revision)
        set_schema_registry(cluster_.features.get<api::SchemaRegistryRow>());
    return response;
}

void ScriptedSession::run(api::RequestId request_id, const api::Command& command) {
    if (run_admin(request_id, command) || run_security(request_id, command)) return;

    if (const auto* begin = command.get_if<api::StartCluster>()) {
        start(*begin);
    } else if (command.is<api::StopCluster>()) {
        stop();
    } else if (const auto* create = command.get_if<api::CreateTopics>()) {
        overrides_[create->topics[0].name] = create->topics[0].configs;
        add_topic(create->topics[0].name, create->topics[0].partitions, 0);
    } else if (const auto* gone = command.get_if<api::DeleteTopics>()) {
        delete_topic(gone->names[0]);
    } else if (command.is<api::ListTemplates>()) {
        return feed_.respond(request_id, api::TemplatesResponse{{}, serde::built_in_templates(), {}});
    } else if (command.is<api::DescribeLayout>()) {
        return feed_.respond(request_id, api::LayoutResponse{layout_.azs, {{1, 62}, {2, 62}, {3, 62}}, 3});
    } else if (const auto* joins = command.get_if<api::AddBroker>()) {
        add_broker(*joins);
    } else if (const auto* leaves = command.get_if<api::RemoveBroker>()) {
        remove_broker(leaves->broker);
    } else if (const auto* add = command.get_if<api::AddPartitions>()) {
        add_topic(add->topic, add->total, topics_[add->topic].records);
    } else if (const auto* many = command.get_if<api::ProduceRecords>()) {
        const auto count = static_cast<std::int32_t>(many->records.size());
        auto& row = topics_[many->records.front().topic];
        row.records += count;

        feed_.respond(
            request_id,
            api::ProduceResponse{
                many->records[0].partition.value_or(0), row.records - count, 412, count, count, {}});
        feed_.put(row);
        return;
    } else if (const auto* wanted = command.get_if<api::ProfileTopic>()) {
        return feed_.respond(request_id, profile_of(*wanted));
    } else if (const auto* scan_request = command.get_if<api::ScanRecords>()) {
        scan(request_id, *scan_request);
        return;
    } else if (const auto* groups = command.get_if<api::DescribeGroups>()) {
        feed_.respond(request_id, groups_of(groups->id));
        return;
    } else if (const auto* rule = command.get_if<api::AddRule>()) {
        add_fault({.kind = api::FaultKind::rule, .rule = rule->rule});
    } else if (const auto* hires = command.get_if<api::StartLoadGenerators>()) {
        start_scripted_generators(*hires);
    } else if (const auto* action = command.get_if<api::ControlLoadGenerator>()) {
        control_scripted_generator(*action);
    } else if (const auto* times = command.get_if<api::FindRecordTimes>()) {
        api::RecordTimesResponse response;
        for (const api::GroupOffset& place : times->places)
            response.times.push_back({place, now_ms() - 1000 * (place.partition + 2)});
        feed_.respond(request_id, std::move(response));
        return;
    } else if (const auto* cancel = command.get_if<api::CancelScan>()) {
        api::RecordsResponse last;
        last.finished = last.cancelled = true;
        feed_.respond(cancel->scan, std::move(last));
    }

    run_fault(command);
    feed_.respond(request_id, api::Done{});
}

/// The first topic has two consumer groups, one active and one stalled.
api::GroupsResponse ScriptedSession::groups_of(const std::string& id) const {
    api::GroupsResponse response;
    for (const api::Group& group : other_groups)
        if (id.empty() || group.id == id) response.groups.push_back(group);

    const auto topic = topics_.find("orders");
    if (topic == topics_.end()) return response;

    api::Group billing{"billing", "Stable", "classic", "range", {}, {}};
    api::Group report{"nightly-report", "Empty", "classic", "", {}, {}};
    billing.protocol = report.protocol = "consumer";

    for (std::int32_t member = 0; member < 2; ++member) {
        billing.members.push_back({member == 0 ? "billing-service-6c0f" : "billing-service-91ab",
                                   "billing-service",
                                   "127.0.0.1",
                                   {},
                                   {}});
        if (member == 0) billing.members[0].rack = "b";
    }

    for (std::int32_t i = 0; i < topic->second.partitions; ++i) {
        const auto row = partitions_.find({"orders", i});
        const std::int64_t end = row == partitions_.end() ? 0 : row->second.high_watermark;
        billing.members[static_cast<std::size_t>(i % 2)].partitions.push_back({"orders", i});
        billing.offsets.push_back({"orders", i, std::max<std::int64_t>(0, end - i * 7)});
        report.offsets.push_back({"orders", i, end / 2});
    }

    for (api::Group group : {billing, report})
        if (id.empty() || group.id == id) response.groups.push_back(std::move(group));
    return response;
}

/// A third consumer of "orders" is killed, and the other two take over its partitions.
void ScriptedSession::expire_group_member() {
    api::GroupRebalanced event{"billing", 2, 6, 7, "range", 3'140, {}};

    const auto add = [&](const char* id, std::vector<std::int32_t> before, std::vector<std::int32_t> after) {
        api::RebalanceParticipant& part = event.members.emplace_back();
        part.member = std::string("billing-service-") + id;
        part.client_id = "billing-service";
        if (!before.empty()) part.before["orders"] = std::move(before);
        if (!after.empty()) part.after["orders"] = std::move(after);
    };

    add("4f1c", {4, 5}, {});
    add("6c0f", {0, 1}, {0, 1, 2});
    add("91ab", {2, 3}, {3, 4, 5});

    event.members[0].cause = api::GroupCause::session_timeout;
    event.members[0].timeout_ms = 45'000;
    event.members[0].stays = false;

    event.handovers = {{{{"orders", {4, 5}}}, -45'000, 3'140, "billing-service-91ab"},
                       {{{"orders", {0, 1}}}, 900, 3'140, "billing-service-6c0f"},
                       {{{"orders", {2}}}, 3'000, 3'140, "billing-service-6c0f"},
                       {{{"orders", {3}}}, 3'000, 3'140, "billing-service-91ab"}};

    feed_.event(api::GroupCoordinatorLoaded{"billing", 2, 3}, now_ms() - 60'000);
    feed_.event(std::move(event), now_ms());
}

void ScriptedSession::fail_next(std::string message) {
    failure_ = std::move(message);
}

void ScriptedSession::fail_start_with_address_conflict(std::string message) {
    cluster_.addresses_taken = true;
    start_failure_ = std::move(message);
}

void ScriptedSession::start(const api::StartCluster& command) {
    if (std::exchange(cluster_.addresses_taken, false)) {
        cluster_.addresses_taken = !command.new_addresses;
        if (command.new_addresses) start_failure_.clear();
    }

    if (!start_failure_.empty()) {
        cluster_.state = api::ClusterState::failed;
        cluster_.failure = start_failure_;
        feed_.put(cluster_);
        return;
    }

    cluster_.state = api::ClusterState::running;
    cluster_.failure.clear();
    cluster_.cluster_id = "T1DYkgLBQDCAi8Dc1EFBPA";
    cluster_.bootstrap.clear();
    for (const auto& [id, broker] : brokers_)
        cluster_.bootstrap += (cluster_.bootstrap.empty() ? "" : ",") + broker.address;

    set_nodes(api::NodeState::online);
    feed_.event(api::ClusterStateChanged{api::ClusterState::running, {}}, now_ms());
    put_all();
}

void ScriptedSession::stop() {
    cluster_.state = api::ClusterState::stopping;
    feed_.put(cluster_);
    if (!hold_stop_) finish_stop();
}

void ScriptedSession::finish_stop() {
    cluster_.state = api::ClusterState::stopped;
    cluster_.bootstrap.clear();
    set_nodes(api::NodeState::offline);
    put_all();
}

void ScriptedSession::set_nodes(api::NodeState state) {
    for (auto& [id, broker] : brokers_) {
        broker.state = state;
        broker.bytes_in_rate = broker.bytes_out_rate = 0;
    }

    for (api::ControllerRow& controller : controllers_) {
        controller.state = state;
        controller.active = state == api::NodeState::online && &controller == &controllers_.back();
        controller.role = controller.active ? api::QuorumRole::leader : api::QuorumRole::follower;
        controller.epoch = 6;
        controller.log_end_offset = controller.high_watermark = 1204;
    }
}

void ScriptedSession::set_broker_state(std::int32_t broker, api::NodeState state) {
    brokers_.at(broker).state = state;
    feed_.put(brokers_.at(broker));
}

void ScriptedSession::tick() {
    ++seconds_;
    work();

    std::map<std::string, api::AzRow> azs;
    for (auto& [id, broker] : brokers_) {
        const bool online = broker.state == api::NodeState::online;
        const double wave = 1 + 0.12 * std::sin(static_cast<double>(seconds_) / 6.0 + id) +
                            0.05 * std::sin(static_cast<double>(seconds_) / 1.7 + 2 * id);
        broker.bytes_in_rate = online ? 13.9e6 * wave : 0;
        broker.bytes_out_rate = online ? 27.7e6 * wave : 0;
        broker.records_in_rate = broker.bytes_in_rate / 1024;

        broker.clients.clear();
        if (online) {
            broker.clients.push_back(
                {"billing", "apache-kafka-java", "3.9.0", 2, 0, 0, broker.bytes_out_rate});
            broker.clients.push_back({"orders-producer", "librdkafka", "2.0.2", 1, broker.bytes_in_rate,
                                      broker.records_in_rate, 0});
            if (!quotas_.empty()) {
                broker.clients.back().throttle_ms = 390 + 31 * id;
                broker.clients.back().throttled_by = "producer_byte_rate";
            }
        }
        if (cut_azs_[broker.az]) broker.clients = {{"orders-producer", "librdkafka", "2.0.2", 1}};

        broker.bytes_in_total += static_cast<std::int64_t>(broker.bytes_in_rate);
        broker.bytes_out_total += static_cast<std::int64_t>(broker.bytes_out_rate);
        feed_.put(broker);

        azs[broker.az].bytes_in_rate += broker.bytes_in_rate;
        azs[broker.az].bytes_out_rate += broker.bytes_out_rate;
    }

    for (std::size_t a = 0; a < layout_.azs.size(); ++a) {
        api::AzRow& row = azs[layout_.azs[a].name];
        row.cut = cut_azs_[layout_.azs[a].name];
        row.name = layout_.azs[a].name;
        row.subnet = fmt::format("127.10.{}.0/24", a + 1);
        feed_.put(row);
    }

    for (api::Group& group : groups_of("").groups) {
        feed_.put(api::GroupRow{group.id, group.state, static_cast<std::int32_t>(group.members.size()),
                                std::move(group.offsets), std::move(group.members), group.type});
    }
}

void ScriptedSession::add_topic(const std::string& name, std::int32_t partitions, std::int64_t records) {
    api::TopicRow row;
    row.name = name;
    row.partitions = partitions;
    const auto factor = std::min(static_cast<std::size_t>(replication_factor_), brokers_.size());
    row.replication_factor = static_cast<std::int32_t>(factor);

    row.records = records;
    row.size = records * 412;
    row.records_in_rate = records > 0 ? 1204 : 0;
    row.bytes_in_rate = row.records_in_rate * 412;

    row.cleanup_policy = "delete";
    row.retention_ms = 604800000;
    row.configs_overridden = static_cast<std::int32_t>(overrides_[name].size());
    for (const auto& [key, value] : overrides_[name]) {
        if (key == "retention.bytes") row.retention_bytes = std::atoll(value.c_str());
        if (key == "segment.bytes") row.segment_bytes = std::atoll(value.c_str());
    }
    if (records > 0) row.last_record_ms = now_ms();

    topics_[name] = row;
    feed_.put(row);

    std::vector<std::int32_t> ids;
    for (const auto& [id, broker] : brokers_) ids.push_back(id);
    for (std::int32_t p = 0; p < partitions; ++p) {
        api::PartitionRow partition;
        partition.key = {name, p};

        for (std::size_t i = 0; i < factor; ++i)
            partition.replicas.push_back(ids[(static_cast<std::size_t>(p) + i) % ids.size()]);
        partition.isr = partition.replicas;
        partition.leader = partition.replicas.front();
        partition.leader_epoch = 0;
        partition.min_insync_replicas = factor > 2 ? 2 : 1;

        partition.observed_ms = now_ms();
        partition.high_watermark = partition.log_end_offset = records / partitions;
        const bool is_held_back = name == "orders" && p % 2 == 0 && records > 0;
        partition.last_stable_offset = partition.high_watermark - (is_held_back ? 40 * p + 86 : 0);
        partition.size = row.size / partitions;
        partition.bytes_in_rate = row.bytes_in_rate / partitions;

        for (std::size_t i = 1; i < partition.replicas.size(); ++i)
            partition.progress.push_back({partition.replicas[i], partition.log_end_offset, 0, 0});
        partitions_[partition.key] = partition;
    }

    publish_count_rows();
    feed_.event(api::TopicCreated{name, partitions, row.replication_factor}, now_ms());
}

void ScriptedSession::delete_topic(const std::string& name) {
    topics_.erase(name);
    feed_.remove(api::TopicKey{name});
    for (auto at = partitions_.lower_bound({name, 0}); at != partitions_.end() && at->first.topic == name;) {
        feed_.remove(at->first);
        at = partitions_.erase(at);
    }
    publish_count_rows();
    feed_.event(api::TopicDeleted{name}, now_ms());
}

void ScriptedSession::add_broker(const api::AddBroker& add) {
    api::BrokerRow row;
    row.id = brokers_.empty() ? 1 : brokers_.rbegin()->first + 1;
    row.az = add.az;
    row.address = fmt::format("127.10.{}.{}:{}", add.az[0] - 'a' + 1, row.id, layout_.plaintext_port);
    row.disk_size =
        add.storage_bytes > 0 || brokers_.empty() ? add.storage_bytes : brokers_.begin()->second.disk_size;
    row.state = api::NodeState::online;

    brokers_[row.id] = row;
    feed_.put(row);
}

/// Each replica moves to the first remaining broker that does not host the partition.
void ScriptedSession::remove_broker(std::int32_t id) {
    if (brokers_.size() < 2 || brokers_.erase(id) == 0) return;

    feed_.remove(api::BrokerKey{id});
    for (auto& [key, row] : partitions_) {
        std::int32_t other = brokers_.begin()->first;
        for (const auto& [candidate, broker] : brokers_)
            if (std::ranges::find(row.replicas, candidate) == row.replicas.end()) other = candidate;

        for (auto* ids : {&row.replicas, &row.isr}) std::ranges::replace(*ids, id, other);
        for (api::ReplicaProgress& it : row.progress)
            if (it.broker == id) it.broker = other;
        if (row.leader == id) row.leader = other;
    }

    publish_count_rows();
}

void ScriptedSession::put_all() {
    feed_.put(cluster_);
    for (std::size_t a = 0; a < layout_.azs.size(); ++a) {
        feed_.put(api::AzRow{layout_.azs[a].name, fmt::format("127.10.{}.0/24", a + 1), 0, 0,
                             cut_azs_[layout_.azs[a].name]});
    }
    for (const auto& [id, broker] : brokers_) feed_.put(broker);
    for (const api::ControllerRow& controller : controllers_) feed_.put(controller);
    publish_link_rows();

    for (const auto& [name, topic] : topics_) feed_.put(topic);
    for (const auto& [key, partition] : partitions_) feed_.put(partition);
}

api::Record ScriptedSession::record_at(std::int32_t partition, std::int64_t offset, std::int64_t end) const {
    const std::string value =
        fmt::format(R"({{"order":"A-{}","total":{:.2f},"items":[{{"sku":"R-1","qty":1}}],)"
                    R"("id":9007199254740993}})",
                    90000 + offset, 18.0 + static_cast<double>(offset % 90) * 0.73);

    api::Record record;
    record.partition = partition;
    record.offset = offset;
    record.timestamp_ms = now_ms() - (end - offset) * 37;

    record.key = base::Buffer::of(bytes_of(fmt::format("customer-{}", offset % 50)));
    if (offset % 7 != 6) record.value = base::Buffer::of(bytes_of(value));
    record.headers = {{"source", bytes_of("riparium")},
                      {"trace-id", bytes_of(fmt::format("{:016x}", offset))}};

    record.leader_epoch = 0;
    record.compression = api::Compression::lz4;
    record.batch_count = 38;
    record.batch_offset = offset - offset % 38;
    record.size = static_cast<std::int32_t>(value.size() + 60);
    return record;
}

/// Simulates an afternoon of traffic with a quiet period.
/// Profiles the last records of each partition, and calls the others unsampled.
api::ProfileResponse ScriptedSession::profile_of(const api::ProfileTopic& command) const {
    const auto topic = topics_.find(command.selection.topic);
    if (topic == topics_.end()) {
        return {
            .scan = {.finished = true, .failure = api::Failed{kafka::ErrorCode::unknown_topic_or_partition}}};
    }

    const std::int64_t each = topic->second.records / topic->second.partitions;
    const std::int64_t first = std::max<std::int64_t>(0, each - 3000 / topic->second.partitions);
    std::vector<api::Record> records;
    for (std::int32_t p = 0; p < topic->second.partitions; ++p) {
        for (std::int64_t offset = first; offset < each; ++offset) {
            records.push_back(record_at(p, offset, each));
        }
    }

    api::ProfileResponse response = profile_response(command, records);
    response.coverage = {topic->second.records, topic->second.records * 412,
                         first * topic->second.partitions};
    return response;
}

void ScriptedSession::scan(api::RequestId request_id, const api::ScanRecords& scan) {
    api::RecordsResponse page;
    const auto topic = topics_.find(scan.topic);
    if (topic == topics_.end()) {
        page.finished = true;
        page.failure = api::Failed{kafka::ErrorCode::unknown_topic_or_partition, "There is no such topic."};
        feed_.respond(request_id, std::move(page));
        return;
    }

    // One transaction in the middle was aborted.
    const auto set_transaction_status = [&](api::Record& record) {
        const std::int64_t place = record.offset % 40;
        if (scan.mark_aborted && place >= 30 && place < 33)
            record.transaction_status = api::TransactionStatus::aborted;
        if (scan.control && place == 33) record.control = "ABORT";
    };

    const bool newest = std::holds_alternative<api::FromNewest>(scan.start);
    const std::int64_t each = topic->second.records / topic->second.partitions;
    std::vector<api::RecordPosition> at;
    for (std::int32_t p = 0; p < topic->second.partitions; ++p) at.push_back({p, newest ? each : 0, -1});
    if (!scan.after.empty()) at = scan.after;

    std::int64_t looked_at = 0;
    for (std::size_t idle = 0, p = 0; page.matched < scan.limit && idle < at.size() && looked_at < 20'000;
         p = (p + 1) % at.size(), ++looked_at) {
        const bool more = newest ? at[p].offset > 0 : at[p].offset < each;
        idle = more ? 0 : idle + 1;
        if (!more) continue;

        const std::int64_t offset = newest ? --at[p].offset : at[p].offset++;
        api::Record record = record_at(at[p].partition, offset, each);
        if (scan.topic == "orders.DLT") record.headers = sample_dead_letter_headers(offset);
        if (!is_wanted(record, scan)) continue;

        set_transaction_status(record);
        page.records.push_back(std::move(record));
        ++page.matched;
    }

    if (const std::string subject = scan.topic + "-value"; schemas.subjects.contains(subject))
        encode_sample_values(schemas.run(api::GetSchema{.subject = subject}), page);
    if (newest) std::reverse(page.records.begin(), page.records.end());

    if (page.matched == scan.limit) page.next = at;
    for (std::int32_t p = 0; p < topic->second.partitions; ++p) page.ends.push_back({p, each, now_ms()});
    page.scanned = page.total = topic->second.records;
    page.bytes_read = page.matched * 412;
    page.finished = !std::holds_alternative<api::LiveTail>(scan.start);

    feed_.respond(request_id, std::move(page));
}

std::int64_t ScriptedSession::now_ms() const {
    return epoch_ms_ + seconds_ * 1000;
}

} // namespace support
