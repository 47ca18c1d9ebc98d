// A replicator at work: makes the topics that it is to copy, and copies what is committed in them, partition
// to partition, with keys, headers and times. At least once, as on MSK: how far it has come is kept each
// second. Now and then it brings over the topics' settings and ACLs, and where groups stand. Thread: gateway.
// Private to engine/gateway.
#pragma once

#include "gateway/call.h"
#include "msk/offset_syncs.h"

#include <deque>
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
    /// `offsets`: where the records stand at the source.
    void write(view::ProduceRecords records, std::vector<std::int64_t> offsets, const std::string& place,
               std::int64_t next);
    static std::string place_of(const view::TopicRow& topic, std::int32_t partition);

    // ---- mirror_chores.cpp
    /// False: none is due.
    bool do_chore(const Ends& ends);
    /// Those that a topic has of its own and a copy takes over.
    std::map<std::string, std::string> copied_settings(const view::AnswerKind& described) const;
    void copy_settings(const Ends& ends, const std::string& topic);
    void copy_acls(const Ends& ends);
    bool is_copied(const view::GroupRow& group) const;
    void copy_offsets(const Ends& ends, const std::string& group);

    /// `then` is called unless it has failed, or the mirror is gone; a failure is shown and tried again
    /// later.
    void ask(Keeper& keeper, view::Command command, std::function<void(const view::AnswerKind&)> then);

    Office& office_;
    const std::string arn_;
    JsonObject positions_;                          ///< the next offset, by "TOPIC-ID/PARTITION"
    std::map<std::string, msk::OffsetSyncs> syncs_; ///< likewise
    std::deque<std::function<void(const Ends&)>> chores_;
    base::Instant chores_due_{};
    view::PartitionKey last_; ///< that had its turn
    bool busy_ = false;
    base::Instant rests_until_{};
};

/// Whether a name matches one of these regular expressions as a whole. Throws where one is none.
bool matches_any(const std::vector<std::string>& patterns, const std::string& name);

} // namespace gateway
