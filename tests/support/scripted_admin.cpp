// ScriptedSession's responses about configuration, quotas and transactions.

#include "support/scripted_session.h"

#include <algorithm>

namespace support {
namespace {

struct ScriptedKey {
    const char* name;
    const char* value; ///< Null for a sensitive value.
    std::int8_t type;
    bool read_only;
    const char* documentation;
};

constexpr ScriptedKey topic_keys[] = {
    {"cleanup.policy", "delete", 7, false,
     "What happens to old records: delete them after the retention, compact to the last record of each key, "
     "or "
     "both."},
    {"compression.type", "producer", 2, false,
     "Compression codec for stored batches; producer keeps the producer's codec."},
    {"delete.retention.ms", "86400000", 5, false, "How long tombstones survive compaction."},
    {"flush.messages", "9223372036854775807", 5, false, "Flush the log to disk after this many records."},
    {"max.message.bytes", "1048588", 3, false, "The largest batch that a producer may send."},
    {"message.timestamp.type", "CreateTime", 2, false, "Whose clock timestamps are of."},
    {"min.insync.replicas", "2", 3, false,
     "Minimum number of in-sync replicas required for a write with acks=all to succeed."},
    {"retention.bytes", "-1", 5, false, "How large a partition may grow before old segments are deleted."},
    {"retention.ms", "604800000", 5, false, "How long records are kept."},
    {"segment.bytes", "1073741824", 3, false, "How large a segment file grows."},
    {"unclean.leader.election.enable", "false", 1, false,
     "Let a replica that lacks records lead when no other can."},
};

constexpr ScriptedKey broker_keys[] = {
    {"advertised.listeners", "PLAINTEXT://127.10.1.1:9092", 7, true, "The addresses clients are told."},
    {"auto.create.topics.enable", "false", 1, true,
     "Create a topic when a client asks for one that does not exist."},
    {"background.threads", "10", 3, false, "Number of threads for background tasks."},
    {"compression.type", "producer", 2, false, "The codec batches are stored with."},
    {"default.replication.factor", "3", 3, true, "Replicas of a topic that does not say how many."},
    {"group.initial.rebalance.delay.ms", "3000", 3, true, "How long a new group waits for more members."},
    {"log.cleaner.io.max.bytes.per.second", "1.7976931348623157E308", 6, false,
     "How fast compaction may read and write."},
    {"log.cleaner.threads", "1", 3, false, "Number of log cleaner threads."},
    {"log.retention.bytes", "-1", 5, false, "How large a partition may grow."},
    {"log.retention.hours", "168", 3, true, "How long records are kept, when log.retention.ms is not set."},
    {"log.retention.ms", "", 5, false, "How long records are kept."},
    {"log.segment.bytes", "1073741824", 3, false, "How large a segment file grows."},
    {"max.connections.per.ip", "2147483647", 3, false, "Connections that one address may have."},
    {"message.max.bytes", "1048588", 3, false, "The largest batch that a producer may send."},
    {"min.insync.replicas", "2", 3, false,
     "Minimum number of in-sync replicas required for a write with acks=all to succeed."},
    {"num.io.threads", "8", 3, false, "Threads that answer requests."},
    {"num.partitions", "1", 3, true, "Partitions of a topic that does not say how many."},
    {"offsets.retention.minutes", "10080", 3, true, "How long what an empty group has read is remembered."},
    {"replica.lag.time.max.ms", "30000", 5, true, "A follower that is behind for so long leaves the ISR."},
    {"ssl.keystore.password", nullptr, 9, false, "The password of the keystore."},
    {"transaction.max.timeout.ms", "900000", 3, true, "The longest timeout a transaction may have."},
};

} // namespace

api::ConfigResponse ScriptedSession::config_of(const api::ConfigResource& owner) {
    const bool of_topic = owner.kind == api::ConfigResource::topic;
    const auto& own = of_topic ? overrides_[owner.name] : broker_overrides_[owner.name];
    const auto& of_all = broker_overrides_[""];

    api::ConfigResponse response{owner, {}};
    const auto add = [&](const ScriptedKey& key) {
        api::ConfigEntry& entry = response.entries.emplace_back();
        entry.name = key.name;
        entry.type = key.type;
        entry.read_only = key.read_only;
        entry.documentation = key.documentation;
        entry.sensitive = key.value == nullptr;

        if (key.value) entry.default_value = key.value;
        if (const auto set = of_all.find(key.name);
            owner.kind == api::ConfigResource::broker && set != of_all.end()) {
            entry.default_value = set->second;
            entry.default_source = api::ConfigSource::dynamic_default_broker;
        }

        entry.value = entry.default_value;
        entry.source = entry.default_source;
        if (const auto set = own.find(key.name); set != own.end()) {
            entry.value = set->second;
            entry.source = api::override_source(owner.kind);
        }
    };

    if (of_topic)
        std::ranges::for_each(topic_keys, add);
    else
        std::ranges::for_each(broker_keys, add);
    return response;
}

void ScriptedSession::alter_config(const api::AlterConfig& alter) {
    if (alter.validate_only) return;
    ++cluster_.last_change_id;
    feed_.put(cluster_);

    const bool of_topic = alter.owner.kind == api::ConfigResource::topic;
    auto& own = of_topic ? overrides_[alter.owner.name] : broker_overrides_[alter.owner.name];
    for (const auto& [key, value] : alter.changes) {
        if (value)
            own[key] = *value;
        else
            own.erase(key);
    }
}

void ScriptedSession::add_sample_quotas() {
    quotas_ = {
        {{{"client-id", "orders-producer"}}, {{"producer_byte_rate", 10e6}, {"request_percentage", 50}}},
        {{{"client-id", std::nullopt}}, {{"consumer_byte_rate", 25e6}}},
        {{{"user", "analytics"}, {"client-id", std::nullopt}}, {{"consumer_byte_rate", 1.5e6}}},
        {{{"ip", std::nullopt}}, {{"connection_creation_rate", 20}}}};
}

void ScriptedSession::alter_quota(const api::AlterQuota& alter) {
    auto found = std::ranges::find(quotas_, alter.owner, &api::Quota::owner);
    if (found == quotas_.end()) found = quotas_.insert(found, api::Quota{alter.owner, {}});

    for (const auto& [key, value] : alter.changes) {
        if (value)
            found->limits[key] = *value;
        else
            found->limits.erase(key);
    }
    if (found->limits.empty()) quotas_.erase(found);
}

/// "orders" has an open, a hanging and a completed transaction.
api::TransactionsResponse ScriptedSession::transactions() const {
    const auto topic = topics_.find("orders");
    if (topic == topics_.end()) return {};

    const auto place = [&](std::int32_t partition) {
        const api::PartitionRow& row = partitions_.at({"orders", partition});
        return api::TransactionPartition{"orders", partition, row.last_stable_offset, now_ms() - 1500, 4};
    };

    api::TransactionsResponse response;
    if (!hanging_txn_aborted_) response.transactions.push_back({"", "", 977, 0, {}, 0, {place(2)}});
    if (!open_txn_aborted_) {
        response.transactions.push_back(
            {"orders-copy", "Ongoing", 1004, 3, now_ms() - 12'000, 60'000, {place(0)}});
    }
    response.transactions.push_back({"payments-settlement-eu-1", "CompleteCommit", 1002, 8, {}, 60'000, {}});
    response.transactions.push_back({"stock", "CompleteAbort", 1003, 1, {}, 30'000, {}});
    return response;
}

bool ScriptedSession::run_admin(api::RequestId request_id, const api::Command& command) {
    if (const auto* describe = command.get_if<api::DescribeConfig>()) {
        feed_.respond(request_id, config_of(describe->owner));
        return true;
    }

    if (command.is<api::DescribeQuotas>()) {
        feed_.respond(request_id, api::QuotasResponse{quotas_});
        return true;
    }

    if (command.is<api::DescribeTransactions>()) {
        feed_.respond(request_id, transactions());
        return true;
    }

    if (const auto* alter = command.get_if<api::AlterConfig>()) alter_config(*alter);
    if (const auto* limit = command.get_if<api::AlterQuota>()) alter_quota(*limit);

    open_txn_aborted_ = open_txn_aborted_ || command.is<api::AbortTransaction>();
    hanging_txn_aborted_ = hanging_txn_aborted_ || command.is<api::AbortHangingTransaction>();
    return false;
}

} // namespace support
