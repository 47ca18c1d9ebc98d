// A replicator at work: makes the topics that it is to copy, and copies what is committed in them, partition
// to partition, with keys, headers and times. At least once, as on MSK: how far it has come is kept each
// second. Thread: gateway. Private to engine/gateway.
#pragma once

#include "gateway/call.h"

#include <map>

namespace gateway {

class Mirror : public std::enable_shared_from_this<Mirror> {
public:
    Mirror(Office& office, std::string arn);

    /// Does the next thing, if there is one.
    void work();
    void keep_positions();

private:
    struct Ends {
        Keeper *source, *target;
    };
    /// Null: the replicator is deleted.
    JsonObject* entry() const;
    std::optional<Ends> ends() const;
    bool is_copied(const view::TopicRow& topic) const;
    std::string name_at_target(const std::string& topic) const;
    void begin(const Keeper& source);
    void make_topic(const Ends& ends, const view::TopicRow& topic);
    void read(const Ends& ends, const view::PartitionRow& partition, const std::string& place);
    void write(view::ProduceRecords records, const std::string& place, std::int64_t next);
    /// `then` is called unless it has failed, or the mirror is gone; a failure is shown and tried again
    /// later.
    void ask(Keeper& keeper, view::Command command, std::function<void(const view::AnswerKind&)> then);

    Office& office_;
    const std::string arn_;
    JsonObject positions_;    ///< the next offset, by "TOPIC-ID/PARTITION"
    view::PartitionKey last_; ///< that had its turn
    bool busy_ = false;
    base::Instant rests_until_{};
};

/// Whether a name matches one of these regular expressions as a whole. Throws where one is none.
bool matches_any(const std::vector<std::string>& patterns, const std::string& name);

} // namespace gateway
