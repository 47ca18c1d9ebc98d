#include "kafka/broker/coordinators/group_shard.h"

#include "base/log.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/coordinators/coordinators.h"
#include "kafka/broker/coordinators/group_events.h"
#include "kafka/metadata/configs/configs.h"
#include "kafka/records/control.h"

#include <fmt/format.h>

namespace broker {
namespace {

/// `own` is the group's configuration. Each of its keys falls back to a key of the broker.
groups::StreamsSettings streams_settings(const BrokerContext& broker,
                                         const metadata::ClusterImage::Configs& own) {
    auto layers = metadata::config_layers(broker.image(), broker.config().id, broker.config().settings);
    layers.topic = &own;

    const auto number = [&](std::string_view name) {
        const auto* key = metadata::find_config(metadata::ConfigResourceType::group, name);
        const std::string text = metadata::resolve_topic_config(*key, layers).value.value_or("");
        return static_cast<std::int32_t>(metadata::parse_integer(text).value_or(0));
    };

    return {.session_timeout_ms = number("streams.session.timeout.ms"),
            .heartbeat_interval_ms = number("streams.heartbeat.interval.ms"),
            .assignment_interval_ms = number("streams.assignment.interval.ms"),
            .initial_delay_ms = number("streams.initial.rebalance.delay.ms"),
            .standby_replicas = number("streams.num.standby.replicas"),
            .max_size = static_cast<std::size_t>(metadata::broker_integer("group.streams.max.size", layers))};
}

groups::Settings group_settings(const BrokerContext& broker) {
    using std::chrono::milliseconds;
    const auto layers = metadata::config_layers(broker.image(), broker.config().id, broker.config().settings);
    const auto integer = [&](std::string_view key) { return metadata::broker_integer(key, layers); };

    groups::Settings settings;
    settings.initial_rebalance_delay = milliseconds(integer("group.initial.rebalance.delay.ms"));
    settings.min_session_timeout_ms = static_cast<std::int32_t>(integer("group.min.session.timeout.ms"));
    settings.max_session_timeout_ms = static_cast<std::int32_t>(integer("group.max.session.timeout.ms"));
    settings.max_size = static_cast<std::size_t>(integer("group.max.size"));

    settings.max_offset_metadata = static_cast<std::size_t>(integer("offset.metadata.max.bytes"));
    settings.commit_timeout = milliseconds(integer("offsets.commit.timeout.ms"));
    settings.offsets_retention_ms = integer("offsets.retention.minutes") * 60'000;
    settings.restored_ms = broker.config().restored_ms;
    settings.retention_check = milliseconds(integer("offsets.retention.check.interval.ms"));

    const auto number = [&](std::string_view key) { return static_cast<std::int32_t>(integer(key)); };
    settings.consumer_session_timeout_ms = number("group.consumer.session.timeout.ms");
    settings.consumer_heartbeat_interval_ms = number("group.consumer.heartbeat.interval.ms");
    settings.consumer_assignment_interval_ms = number("group.consumer.assignment.interval.ms");
    settings.consumer_max_size = static_cast<std::size_t>(integer("group.consumer.max.size"));

    settings.consumer_assignors.clear();
    const auto* assignors = metadata::find_broker_config("group.consumer.assignors");
    const std::string named = metadata::resolve_broker_config(*assignors, layers).value.value_or("");
    for (const std::string_view name : metadata::parse_list(named))
        settings.consumer_assignors.emplace_back(name);

    const auto* migration = metadata::find_broker_config("group.consumer.migration.policy");
    const std::string policy = metadata::resolve_broker_config(*migration, layers).value.value_or("");
    const bool both = groups::equals_ignore_case(policy, "bidirectional");
    settings.consumer_upgrade = both || groups::equals_ignore_case(policy, "upgrade");
    settings.consumer_downgrade = both || groups::equals_ignore_case(policy, "downgrade");

    settings.streams = streams_settings(broker, {});
    return settings;
}

groups::ShareSettings share_settings(const BrokerContext& broker) {
    const auto layers = metadata::config_layers(broker.image(), broker.config().id, broker.config().settings);
    const auto number = [&](std::string_view key) {
        return static_cast<std::int32_t>(metadata::broker_integer(key, layers));
    };

    groups::ShareSettings settings;
    settings.session_timeout_ms = number("group.share.session.timeout.ms");
    settings.heartbeat_interval_ms = number("group.share.heartbeat.interval.ms");
    settings.assignment_interval_ms = number("group.share.assignment.interval.ms");
    settings.max_size = static_cast<std::size_t>(number("group.share.max.size"));
    settings.commit_timeout = std::chrono::milliseconds(number("offsets.commit.timeout.ms"));
    return settings;
}

/// Formats the UUID as Java does: 8-4-4-4-12 hex digits.
std::string to_java_uuid_string(const base::Uuid& id) {
    std::string text;
    for (std::size_t i = 0; i < id.bytes.size(); ++i) {
        if (i == 4 || i == 6 || i == 8 || i == 10) text += '-';
        text += fmt::format("{:02x}", id.bytes[i]);
    }
    return text;
}

node::GroupReport describe_group(const groups::Coordinator& core, const groups::Group& group,
                                 const groups::Topics& topics) {
    node::GroupReport report;
    report.id = group.id();
    report.type = group.type_name();
    report.state = group.state_name();
    report.protocol_type = group.protocol_type().value_or("");
    report.protocol = group.protocol().value_or("");
    report.generation = group.generation();

    std::map<std::pair<std::string, std::int32_t>, node::GroupReport::Partition> partitions;
    const auto at = [&](const std::string& topic, std::int32_t index) -> node::GroupReport::Partition& {
        auto& row = partitions[{topic, index}];
        row.topic = topic;
        row.partition = index;
        return row;
    };

    for (const auto& [topic, offsets] : group.offsets) {
        for (const auto& [index, committed] : offsets) {
            auto& row = at(topic, index);
            row.committed = committed.offset;
            row.leader_epoch = committed.leader_epoch;
        }
    }

    if (group.consumers) {
        const auto described = core.describe_consumers(group.id());
        report.protocol_type = "consumer";
        report.protocol = described.assignor_name;
        report.generation = described.group_epoch;

        for (const auto& member : described.members) {
            const auto number = static_cast<std::int32_t>(report.members.size());
            report.members.push_back(
                {member.member_id, member.instance_id, member.client_id, member.client_host});
            for (const auto& topic : member.assignment.topic_partitions)
                for (const std::int32_t index : topic.partitions) at(topic.topic_name, index).member = number;
        }
    }

    if (group.streams) {
        const groups::StreamsGroup& streams = group.streams->state;
        report.protocol_type = group.type_name();
        report.protocol = groups::sticky_assignor;
        report.generation = streams.epoch();

        for (const auto& [id, member] : streams.members()) {
            const auto number = static_cast<std::int32_t>(report.members.size());
            report.members.push_back(
                {id, std::nullopt, member.metadata.client_id, member.metadata.client_host});
            for (const auto* tasks : {&member.assigned, &member.revoking}) {
                for (const auto& [topic, indexes] :
                     streams.partitions_of(*tasks, groups::TaskRole::active, topics))
                    for (const std::int32_t index : indexes) at(topic, index).member = number;
            }
        }
    }

    for (const auto& [id, member] : group.members()) {
        const auto number = static_cast<std::int32_t>(report.members.size());
        report.members.push_back({id, member.instance_id, member.client_id, member.client_host});
        if (!group.is_consumer_type()) continue;
        for (const auto& [topic, indexes] : groups::assigned_partitions(member))
            for (const std::int32_t index : indexes) at(topic, index).member = number;
    }

    for (auto& [key, row] : partitions) report.partitions.push_back(std::move(row));
    return report;
}

/// A partition may be assigned to several members. Only the first one is reported.
node::GroupReport describe_share_group(const groups::ShareGroups& core, const std::string& id) {
    const auto described = core.describe(id);

    node::GroupReport report;
    report.id = id;
    report.type = "share";
    report.protocol_type = "share";
    report.protocol = described.assignor_name;
    report.state = described.group_state;
    report.generation = described.group_epoch;

    std::multimap<std::pair<std::string, std::int32_t>, std::int32_t> readers;
    for (const auto& member : described.members) {
        const auto number = static_cast<std::int32_t>(report.members.size());
        report.members.push_back({member.member_id, std::nullopt, member.client_id, member.client_host});
        for (const auto& topic : member.assignment.topic_partitions) {
            for (const std::int32_t index : topic.partitions)
                readers.emplace(std::pair(topic.topic_name, index), number);
        }
    }

    for (const auto& [partition, member] : readers) {
        auto& row = report.partitions.emplace_back();
        row.topic = partition.first;
        row.partition = partition.second;
        row.member = member;
    }

    return report;
}

/// Both state machines number their appends from 1. This bit marks the append ids of share groups.
constexpr std::uint64_t share_append_bit = std::uint64_t{1} << 63;

} // namespace

GroupShard::GroupShard(BrokerContext& broker, ShardLog& log)
    : broker_(broker), log_(log), core_(group_settings(broker), broker.coordinators().topics()),
      shares_(share_settings(broker), broker.coordinators().topics(),
              [this](const std::string& group) { return core_.has(group); }),
      timer_(broker.loop()) {
    core_.set_group_id_in_use([this](const std::string& group) { return shares_.find(group) != nullptr; });
}

GroupShard::~GroupShard() {
    alive_.reset();
    core_.resign();
    respond(core_.take_ready().responses);
    shares_.resign();
    respond(shares_.take_ready().responses);
}

groups::Now GroupShard::now() const {
    return {broker_.loop().liveness_time(), broker_.clock().wall_ms()};
}

base::Result<> GroupShard::replay(const records::BatchHeader& batch, const records::RecordView& record) {
    if (batch.control()) {
        if (const auto marker = records::parse_marker(record))
            core_.transaction_ended(batch.producer_id, marker->committed);
        return {};
    }

    if (!record.key) return {};
    const auto of_share_group = shares_.replay(*record.key, record.value);
    if (!of_share_group) return of_share_group.error();
    if (*of_share_group) return {};

    std::optional<std::int64_t> producer;
    if (batch.transactional()) producer = batch.producer_id;
    return core_.replay(*record.key, record.value, producer);
}

void GroupShard::on_loaded() {
    for (const auto& [resource, configs] : broker_.image().configs())
        if (resource.type == metadata::ConfigResourceType::group) on_config_changed(resource.name);
    core_.loaded(now());
    shares_.loaded(now());
    apply_effects();
}

void GroupShard::on_stored(std::uint64_t id, kafka::ErrorCode code) {
    if ((id & share_append_bit) != 0)
        shares_.stored(now(), id & ~share_append_bit, code);
    else
        core_.stored(now(), id, code);
    apply_effects();
}

groups::Token GroupShard::register_reply(Reply reply) {
    pending_replies_.emplace(next_token_, std::move(reply));
    return next_token_++;
}

groups::Caller GroupShard::caller(const node::Request& request, Reply reply) {
    groups::Caller caller;
    caller.version = request.version();
    caller.client_id = request.header().client_id.value_or("");
    caller.client_host = "/" + request.connection().remote().host;
    caller.new_id = to_java_uuid_string(base::Uuid::random(broker_.rng()));
    caller.token = register_reply(std::move(reply));
    return caller;
}

void GroupShard::respond(std::vector<groups::OutgoingResponse> responses) {
    for (groups::OutgoingResponse& outgoing : responses) {
        if (const auto reply = pending_replies_.extract(outgoing.token); !reply.empty())
            reply.mapped()(std::move(outgoing.response));
    }
}

void GroupShard::append(const groups::Append& append, std::uint64_t id) {
    records::BatchOptions options;
    if (append.transaction) {
        options.transactional = true;
        options.producer_id = append.transaction->id;
        options.producer_epoch = append.transaction->epoch;
        options.base_sequence = 0; // As in Kafka, sequence numbers are not checked here.
    }
    log_.append(id, append.records, options);
}

void GroupShard::apply_share_effects() {
    groups::ShareReady ready = shares_.take_ready();
    for (const groups::Append& item : ready.append) append(item, item.id | share_append_bit);
    respond(std::move(ready.responses));
    for (const groups::ShareCall& item : ready.calls) call(item);
    for (groups::LoadedGroup& item : ready.taken_over) {
        broker_.publish(
            api::GroupCoordinatorLoaded{std::move(item.group), broker_.config().id.value, item.members});
    }
}

/// Sends one request per partition, because each may have a different share coordinator.
void GroupShard::call(const groups::ShareCall& call) {
    struct PendingCall {
        std::uint64_t id;
        groups::ShareGroups::Codes codes;
        std::size_t open;
    };
    const auto pending = std::make_shared<PendingCall>(PendingCall{call.id, {}, call.partitions.size()});
    pending->codes.resize(call.partitions.size());

    SharePersister& persister = broker_.coordinators().persister();
    for (std::size_t i = 0; i < call.partitions.size(); ++i) {
        const auto& item = call.partitions[i];

        const auto done = [this, pending, i, alive = std::weak_ptr(alive_)](const base::Result<>& result) {
            if (alive.expired()) return;
            pending->codes[i] = result ? kafka::ErrorCode::none : result.error().code;
            if (--pending->open > 0) return;
            shares_.called(now(), pending->id, pending->codes);
            apply_effects();
        };

        const shares::ShareKey key{call.group, item.topic, item.index};
        if (call.begins)
            persister.initialize(key, call.state_epoch, item.start, done);
        else
            persister.remove(key, done);
    }
}

void GroupShard::apply_effects() {
    apply_share_effects();

    groups::Ready ready = core_.take_ready();
    for (const groups::Append& item : ready.append) append(item, item.id);
    respond(std::move(ready.responses));

    const base::BrokerId self = broker_.config().id;
    for (groups::LoadedGroup& item : ready.taken_over)
        broker_.publish(api::GroupCoordinatorLoaded{std::move(item.group), self.value, item.members});
    for (groups::Rebalance& item : ready.rebalances)
        broker_.publish(to_rebalance_event(std::move(item), self));

    if (core_.has_changed() || shares_.has_changed()) broker_.on_groups_changed();
    if (std::exchange(reported_group_count_, core_.group_count()) != core_.group_count())
        broker_.config().account->set_group_count(log_.partition(), *reported_group_count_);

    // A timer that fires early is simply set again, which is cheaper than moving it on every heartbeat.
    const base::Instant next = std::min(core_.next_deadline(), shares_.next_deadline());
    if (next == base::Instant::max() || (timer_.armed() && timer_at_ <= next)) return;

    timer_at_ = next;
    timer_.set(next, [this] {
        core_.tick(now());
        shares_.tick(now());
        apply_effects();
    });
}

void GroupShard::transaction_ended(std::int64_t producer, bool committed) {
    core_.transaction_ended(producer, committed);
    apply_effects();
}

void GroupShard::on_config_changed(const std::string& group) {
    const auto& own = broker_.image().configs_of(metadata::ConfigResourceType::group, group);

    const auto number = [&](const char* key) -> std::optional<std::int32_t> {
        const auto found = own.find(key);
        if (found == own.end()) return std::nullopt;
        return static_cast<std::int32_t>(metadata::parse_integer(found->second).value_or(0));
    };

    core_.configure(group, {number("consumer.session.timeout.ms"), number("consumer.heartbeat.interval.ms")});
    core_.configure_streams(group, streams_settings(broker_, own));
    shares_.configure(group, {number("share.session.timeout.ms"), number("share.heartbeat.interval.ms")});
}

void GroupShard::topic_deleted(const std::string& topic, const base::TopicId& id) {
    core_.topic_deleted(now(), topic);
    shares_.topic_deleted(now(), id);
    apply_effects();
}

void GroupShard::report(std::vector<node::GroupReport>& reports) {
    std::set<std::string> changed = core_.take_changed();
    changed.merge(shares_.take_changed());

    for (const std::string& id : changed) {
        if (shares_.find(id)) {
            reports.push_back(describe_share_group(shares_, id));
            continue;
        }

        const auto found = core_.groups().find(id);
        if (found != core_.groups().end()) {
            reports.push_back(describe_group(core_, *found->second, broker_.coordinators().topics()));
            continue;
        }

        node::GroupReport& gone = reports.emplace_back();
        gone.id = id;
        gone.state = groups::dead_state_name;
    }
}

} // namespace broker
