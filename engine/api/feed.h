#pragma once
// The queue behind Session::drain. Engine threads write rows, events and responses, and the GUI drains them.
// One mutex is held for the duration of a map insert. Any thread.

#include "api/session.h"

#include <condition_variable>
#include <deque>
#include <map>
#include <mutex>

namespace api {

class Feed {
public:
    /// The maximum number of queued events. Older ones are dropped and counted.
    static constexpr std::size_t max_events = 32'768;

    void put(ClusterRow row);
    void put(AzRow row);
    void put(BrokerRow row);
    void put(ControllerRow row);
    void put(TopicRow row);
    void put(PartitionRow row);
    void put(LinkRow row);
    void put(FaultRow row);
    void put(LoadGeneratorRow row);
    void put(GroupRow row);
    void remove(AzKey key);
    void remove(LinkKey key);
    void remove(BrokerKey key);
    void remove(ControllerKey key);
    void remove(TopicKey key);
    void remove(PartitionKey key);
    void remove(FaultKey key);
    void remove(LoadGeneratorKey key);
    void remove(GroupKey key);
    void event(EventBody body, std::int64_t time_ms);
    void respond(RequestId request_id, ResponseBody body);
    /// Adds the whole batch, as if each item were added separately.
    void take(Batch batch);
    /// Copies all future rows and events to `other` until drop_mirror(). The load generator rows are sent
    /// first, because nothing else stores them.
    void mirror_to(Feed& other);
    void drop_mirror(Feed& other);
    /// Discards the queued rows and marks the next batch as `full`.
    void reset();

    Batch drain();
    void set_wake(std::function<void()> fn);

private:
    template <class Change>
    void change(Change&& apply);
    template <class Key, class Row>
    void store(std::map<Key, std::optional<Row>> Feed::* rows, Key key, std::optional<Row> row);

    mutable std::mutex mutex_;
    std::condition_variable wake_idle_;
    std::function<void()> wake_;
    int wakes_in_flight_ = 0;
    bool dirty_ = false;

    bool full_ = true;
    std::optional<ClusterRow> cluster_;
    // Changed rows by key. An empty optional means that the row was removed.
    std::map<AzKey, std::optional<AzRow>> azs_;
    std::map<BrokerKey, std::optional<BrokerRow>> brokers_;
    std::map<ControllerKey, std::optional<ControllerRow>> controllers_;
    std::map<TopicKey, std::optional<TopicRow>> topics_;
    std::map<PartitionKey, std::optional<PartitionRow>> partitions_;
    std::map<LinkKey, std::optional<LinkRow>> links_;
    std::map<FaultKey, std::optional<FaultRow>> faults_;
    std::map<LoadGeneratorKey, std::optional<LoadGeneratorRow>> load_generators_;
    std::map<GroupKey, std::optional<GroupRow>> groups_;
    std::deque<Event> events_;
    std::uint64_t events_dropped_ = 0;
    std::vector<Response> responses_;
    std::vector<Feed*> mirrors_;
    std::map<LoadGeneratorKey, LoadGeneratorRow> all_load_generators_;
};

} // namespace api
