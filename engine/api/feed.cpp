#include "api/feed.h"

#include <algorithm>
#include <utility>

namespace api {

bool Batch::empty() const {
    return !full && !cluster && azs.empty() && brokers.empty() && controllers.empty() && topics.empty() &&
           partitions.empty() && removed_azs.empty() && removed_links.empty() && removed_brokers.empty() &&
           removed_controllers.empty() && removed_topics.empty() && removed_partitions.empty() &&
           links.empty() && faults.empty() && removed_faults.empty() && load_generators.empty() &&
           removed_load_generators.empty() && groups.empty() && removed_groups.empty() && events.empty() &&
           events_dropped == 0 && responses.empty();
}

template <class Change>
void Feed::change(Change&& apply) {
    std::function<void()> wake;
    {
        const std::lock_guard lock(mutex_);
        apply();

        if (dirty_) return;
        dirty_ = true;
        if (!wake_) return;

        wake = wake_;
        ++wakes_in_flight_;
    }

    wake();

    {
        const std::lock_guard lock(mutex_);
        --wakes_in_flight_;
    }
    wake_idle_.notify_all();
}

template <class Key, class Row>
void Feed::store(std::map<Key, std::optional<Row>> Feed::* rows, Key key, std::optional<Row> row) {
    change([&] {
        for (Feed* mirror : mirrors_) mirror->store(rows, key, row);
        if constexpr (std::is_same_v<Row, LoadGeneratorRow>) {
            all_load_generators_.erase(key);
            if (row) all_load_generators_[key] = *row;
        }
        (this->*rows).insert_or_assign(std::move(key), std::move(row));
    });
}

void Feed::put(ClusterRow row) {
    change([&] {
        for (Feed* mirror : mirrors_) mirror->put(row);
        cluster_ = std::move(row);
    });
}
void Feed::put(AzRow row) {
    AzKey key{row.name};
    store(&Feed::azs_, std::move(key), std::optional(std::move(row)));
}
void Feed::put(LinkRow row) {
    LinkKey key = row.key;
    store(&Feed::links_, std::move(key), std::optional(std::move(row)));
}
void Feed::put(BrokerRow row) {
    BrokerKey key{row.id};
    store(&Feed::brokers_, std::move(key), std::optional(std::move(row)));
}
void Feed::put(ControllerRow row) {
    ControllerKey key{row.id};
    store(&Feed::controllers_, std::move(key), std::optional(std::move(row)));
}
void Feed::put(TopicRow row) {
    TopicKey key{row.name};
    store(&Feed::topics_, std::move(key), std::optional(std::move(row)));
}
void Feed::put(PartitionRow row) {
    PartitionKey key = row.key;
    store(&Feed::partitions_, std::move(key), std::optional(std::move(row)));
}
void Feed::put(FaultRow row) {
    FaultKey key = row.key;
    store(&Feed::faults_, std::move(key), std::optional(std::move(row)));
}
void Feed::put(LoadGeneratorRow row) {
    LoadGeneratorKey key{row.id};
    store(&Feed::load_generators_, std::move(key), std::optional(std::move(row)));
}
void Feed::put(GroupRow row) {
    GroupKey key{row.id};
    store(&Feed::groups_, std::move(key), std::optional(std::move(row)));
}

void Feed::remove(AzKey key) {
    store(&Feed::azs_, std::move(key), {});
}
void Feed::remove(LinkKey key) {
    store(&Feed::links_, std::move(key), {});
}
void Feed::remove(BrokerKey key) {
    store(&Feed::brokers_, std::move(key), {});
}
void Feed::remove(ControllerKey key) {
    store(&Feed::controllers_, std::move(key), {});
}
void Feed::remove(TopicKey key) {
    store(&Feed::topics_, std::move(key), {});
}
void Feed::remove(PartitionKey key) {
    store(&Feed::partitions_, std::move(key), {});
}
void Feed::remove(FaultKey key) {
    store(&Feed::faults_, std::move(key), {});
}
void Feed::remove(LoadGeneratorKey key) {
    store(&Feed::load_generators_, std::move(key), {});
}
void Feed::remove(GroupKey key) {
    store(&Feed::groups_, std::move(key), {});
}

void Feed::take(Batch batch) {
    if (batch.full) reset();

    const auto remove_all = [this](auto&... lists) {
        (std::ranges::for_each(lists, [this](auto& key) { remove(std::move(key)); }), ...);
    };
    const auto put_all = [this](auto&... lists) {
        (std::ranges::for_each(lists, [this](auto& row) { put(std::move(row)); }), ...);
    };

    remove_all(batch.removed_azs, batch.removed_links, batch.removed_brokers, batch.removed_controllers,
               batch.removed_topics, batch.removed_partitions, batch.removed_faults,
               batch.removed_load_generators, batch.removed_groups);
    put_all(batch.azs, batch.links, batch.brokers, batch.controllers, batch.topics, batch.partitions,
            batch.faults, batch.load_generators, batch.groups);
    if (batch.cluster) put(std::move(*batch.cluster));

    for (Event& one : batch.events) event(std::move(one.body), one.time_ms);
    if (batch.events_dropped > 0) change([&] { events_dropped_ += batch.events_dropped; });
    for (Response& one : batch.responses) respond(one.request_id, std::move(one.body));
}

void Feed::mirror_to(Feed& other) {
    const std::lock_guard lock(mutex_);
    mirrors_.push_back(&other);
    for (const auto& [key, row] : all_load_generators_) other.put(row);
}

void Feed::drop_mirror(Feed& other) {
    const std::lock_guard lock(mutex_);
    std::erase(mirrors_, &other);
}

void Feed::event(EventBody body, std::int64_t time_ms) {
    change([&] {
        for (Feed* mirror : mirrors_) mirror->event(body, time_ms);
        if (events_.size() == max_events) {
            events_.pop_front();
            ++events_dropped_;
        }
        events_.push_back({time_ms, std::move(body)});
    });
}

void Feed::respond(RequestId request_id, ResponseBody body) {
    change([&] { responses_.push_back({request_id, std::move(body)}); });
}

void Feed::reset() {
    change([&] {
        full_ = true;

        cluster_.reset();
        azs_.clear();
        brokers_.clear();
        controllers_.clear();
        topics_.clear();
        partitions_.clear();
        links_.clear();
        faults_.clear();
        load_generators_.clear();
        groups_.clear();
    });
}

namespace {

template <class Map, class Row, class Key>
void split(Map& map, std::vector<Row>& rows, std::vector<Key>& gone) {
    rows.reserve(map.size());
    for (auto& [key, row] : map) {
        if (row)
            rows.push_back(std::move(*row));
        else
            gone.push_back(key);
    }
}

} // namespace

Batch Feed::drain() {
    Batch batch;
    decltype(azs_) azs;
    decltype(links_) links;
    decltype(brokers_) brokers;
    decltype(controllers_) controllers;
    decltype(topics_) topics;
    decltype(partitions_) partitions;
    decltype(faults_) faults;
    decltype(load_generators_) load_generators;
    decltype(groups_) groups;
    decltype(events_) events;

    {
        const std::lock_guard lock(mutex_);
        dirty_ = false;
        batch.full = std::exchange(full_, false);
        batch.cluster = std::exchange(cluster_, std::nullopt);

        azs.swap(azs_);
        links.swap(links_);
        brokers.swap(brokers_);
        controllers.swap(controllers_);
        topics.swap(topics_);
        partitions.swap(partitions_);
        faults.swap(faults_);
        load_generators.swap(load_generators_);
        groups.swap(groups_);

        events.swap(events_);
        batch.events_dropped = std::exchange(events_dropped_, 0);
        batch.responses.swap(responses_);
    }

    split(azs, batch.azs, batch.removed_azs);
    split(links, batch.links, batch.removed_links);
    split(brokers, batch.brokers, batch.removed_brokers);
    split(controllers, batch.controllers, batch.removed_controllers);
    split(topics, batch.topics, batch.removed_topics);
    split(partitions, batch.partitions, batch.removed_partitions);
    split(faults, batch.faults, batch.removed_faults);
    split(load_generators, batch.load_generators, batch.removed_load_generators);
    split(groups, batch.groups, batch.removed_groups);
    batch.events.assign(std::make_move_iterator(events.begin()), std::make_move_iterator(events.end()));
    return batch;
}

void Feed::set_wake(std::function<void()> fn) {
    std::unique_lock lock(mutex_);
    wake_ = std::move(fn);
    wake_idle_.wait(lock, [&] { return wakes_in_flight_ == 0; });
    // Report changes that are already queued, without waiting for the next one.
    if (!wake_ || !dirty_) return;
    const auto wake = wake_;
    lock.unlock();
    wake();
}

} // namespace api
