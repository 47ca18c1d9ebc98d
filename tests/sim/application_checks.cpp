#include "sim/application_checks.h"

#include "kafka/metadata/topic_names.h"

#include <algorithm>
#include <fmt/format.h>

namespace sim {

void ApplicationChecks::owns(const std::string& group, std::int32_t generation, std::int32_t partition,
                             const std::string& member) {
    const auto [owner, fresh] = owners_.try_emplace({group, generation, partition}, member);
    if (!fresh && owner->second != member) {
        violate(fmt::format("{} and {} own partition {} in generation {} of {}", owner->second, member,
                            partition, generation, group));
    }
}

void ApplicationChecks::offset_confirmed(const std::string& group, std::int32_t partition,
                                         std::int64_t offset) {
    const auto found = offsets_.find({group, partition});
    if (found == offsets_.end() || found->second < offset) {
        violate(fmt::format(
            "the commit of group {} for offset {} of partition {} was acknowledged but is not in the log",
            group, offset, partition));
    }
}

int ApplicationChecks::begin_attempt(const std::string& transactional_id) {
    Attempt& attempt = attempts_.emplace_back();
    attempt.transactional_id = transactional_id;
    attempt.commits_before = commits_[transactional_id];
    return static_cast<int>(attempts_.size()) - 1;
}

void ApplicationChecks::commit_confirmed(int number) {
    Attempt& attempt = attempts_[at(number)];
    attempt.confirmed = true;
    if (commits_[attempt.transactional_id] == attempt.commits_before) {
        violate(fmt::format(
            "the commit of {} for transaction {} was acknowledged but the coordinator has not logged it",
            attempt.transactional_id, number));
    }
}

void ApplicationChecks::read(const Record& record) {
    const Body& body = cluster_.bodies[record.body];
    Attempt& attempt = attempts_[at(body.attempt)];
    ++attempt.read;
    ++copied_[{body.partition, body.offset.value}];
    if (!attempt.commit_requested) {
        violate(
            fmt::format("a record of transaction {} was read as committed although no commit was requested",
                        body.attempt));
    }
}

// ---- Committed records

void ApplicationChecks::committed(const std::string& topic, std::int32_t partition, const Record& record) {
    if (record.marker()) marker(topic, partition, record);
    if (topic == metadata::consumer_offsets_topic) return group_record(record);
    if (topic == metadata::transaction_state_topic) return transaction_record(record);
    const int attempt = cluster_.bodies[record.body].attempt;
    if (!record.marker() && attempt >= 0) ++attempts_[at(attempt)].written;
}

void ApplicationChecks::marker(const std::string& topic, std::int32_t partition, const Record& record) {
    const bool commits = record.kind == Record::Kind::commit;
    const auto decided = decisions_.find({record.producer, record.producer_epoch});
    if (decided == decisions_.end() || decided->second != commits) {
        violate(fmt::format(
            "{}-{} has a marker of producer {} epoch {} of type {}, which the coordinator did not decide",
            topic, partition, record.producer, record.producer_epoch, commits ? "commit" : "abort"));
    }

    for (auto& [id, decision] : unmarked_) {
        if (decision.producer == record.producer && decision.epoch == record.producer_epoch)
            decision.partitions.erase({topic, partition});
    }
}

void ApplicationChecks::group_record(const Record& record) {
    if (record.marker()) {
        const auto ended = undecided_.extract(record.producer);
        if (ended.empty() || record.kind == Record::Kind::abort) return;
        for (const auto& [key, offset] : ended.mapped()) advance_offset(key, offset);
        return;
    }

    for (const records::KeyValue& entry : cluster_.bodies[record.body].records) {
        std::optional<base::Bytes> value;
        if (entry.value) value = base::Bytes(*entry.value);

        const auto parsed = groups::parse_record(entry.key, value);
        const auto* offset = parsed ? std::get_if<groups::OffsetRecord>(&*parsed) : nullptr;
        if (!offset || !offset->committed) continue;

        const std::pair key{offset->key.group, offset->key.partition};
        if (record.kind == Record::Kind::transactional)
            undecided_[record.producer][key] = offset->committed->offset;
        else
            advance_offset(key, offset->committed->offset);
    }
}

void ApplicationChecks::advance_offset(const std::pair<std::string, std::int32_t>& key, std::int64_t offset) {
    std::int64_t& last = offsets_[key];
    if (offset < last) {
        violate(fmt::format("{} goes back from offset {} to {} in partition {}", key.first, last, offset,
                            key.second));
    }
    last = offset;
    cluster_.world.count("offsets committed");
}

void ApplicationChecks::transaction_record(const Record& record) {
    for (const records::KeyValue& entry : cluster_.bodies[record.body].records) {
        if (!entry.value) continue;

        const auto id = transactions::decode_key(entry.key);
        const auto read = transactions::decode_value(*entry.value);
        if (!id || !*id || !read) continue;

        if (const auto ended = unmarked_.extract(**id);
            !ended.empty() && !ended.mapped().partitions.empty()) {
            violate(fmt::format("a transaction of {} completed although {} of its partitions have no marker",
                                **id, ended.mapped().partitions.size()));
        }
        if (!read->decided()) continue;

        unmarked_[**id] = {read->producer_id.value, read->producer_epoch, read->partitions};
        if (read->committed()) ++commits_[**id];
        decisions_[{read->producer_id.value, read->producer_epoch}] = read->committed();
        cluster_.world.count(read->committed() ? "transactions committed" : "transactions aborted");
    }
}

// ---- Final checks

void ApplicationChecks::audit() {
    for (std::size_t i = 0; i < attempts_.size(); ++i) {
        const Attempt& attempt = attempts_[i];
        if (attempt.read != 0 && attempt.read != attempt.written) {
            return violate(fmt::format("transaction {} is not atomic: {} of {} records were read", i,
                                       attempt.read, attempt.written));
        }
        if (attempt.confirmed && attempt.read != attempt.written) {
            return violate(fmt::format(
                "the commit of transaction {} was acknowledged but none of its records was read", i));
        }
    }

    std::map<std::int32_t, std::int64_t> next;
    for (const auto& [key, times] : copied_) {
        if (times != 1 || key.second != next[key.first]++) {
            return violate(fmt::format("offset {} of partition {} was copied {} times, and {} comes next",
                                       key.second, key.first, times, next[key.first] - 1));
        }
    }

    for (const auto& [key, offset] : offsets_) {
        if (key.first == copies && offset != next[key.second]) {
            return violate(fmt::format("partition {} is copied up to {}, and its copier is at {}", key.second,
                                       next[key.second], offset));
        }
    }
}

} // namespace sim
