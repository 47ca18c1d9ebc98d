#include "sim/tiered/remote_tier.h"

namespace sim {

using tiering::StepResult;

RemoteTier::RemoteTier(Cluster& cluster, ClusterChecks& checks)
    : world_(cluster.world), checks_(cluster, checks, store_) {}

void RemoteTier::respond(HostId sender, int incarnation, const Completed& done, StepResult result) {
    if (!world_.up(sender) || world_.incarnation(sender) != incarnation) return;
    world_.on(sender, world_.now(), [done, response = std::move(result)] { done(response); });
}

void RemoteTier::write(HostId sender, const tiering::WriteMetadata& step, Completed done) {
    const auto append = [this, step] {
        for (const tiering::MetadataRecord& record : step.records) {
            metadata_.push_back(tiering::decode(tiering::encode(record)).value());
            checks_.written(metadata_.back());
        }
    };

    const bool ok = !world_.percent(faults.write_failure_percent);
    // A write that has failed, or a retry of one that has succeeded, arrives late.
    if (world_.percent(ok ? faults.write_failure_percent / 4 : 50)) {
        world_.count("late metadata writes");
        world_.after(world_.between({}, ms(1500)), append);
    }

    const int incarnation = world_.incarnation(sender);
    world_.after(world_.between(us(100), faults.max_write_delay), [=, this] {
        if (ok) append();
        respond(sender, incarnation, done, {ok, {}, {}});
    });
}

void RemoteTier::request_store(HostId sender, std::function<void(StepResult&)> effect, Completed done) {
    const int incarnation = world_.incarnation(sender);
    world_.after(world_.between(us(100), faults.max_store_delay), [=, this] {
        StepResult result;
        result.ok = !world_.percent(faults.store_failure_percent);
        if (!result.ok) world_.count("store failures");
        if (result.ok || world_.percent(30)) effect(result);
        respond(sender, incarnation, done, std::move(result));
    });
}

void RemoteTier::upload(HostId sender, StoredSegment segment, Completed done) {
    const auto source = std::make_shared<StoredSegment>(std::move(segment));
    const auto put = [this, sender, source](StepResult& result) {
        source->complete = result.ok && world_.up(sender);
        checks_.uploaded(*source);
        const base::Uuid id = source->metadata->id;
        store_[id] = std::move(*source);
    };
    request_store(sender, put, std::move(done));
}

void RemoteTier::remove(HostId sender, const tiering::RemoveSegments& step, Completed done) {
    const auto erase = [this, step](StepResult& result) {
        for (const tiering::SegmentPtr& segment : step.segments)
            if ((result.ok || world_.percent(50)) && store_.erase(segment->id) > 0) checks_.removed(*segment);
    };
    request_store(sender, erase, std::move(done));
}

void RemoteTier::list(HostId sender, const tiering::ListSegments& step, Completed done) {
    const auto read_keys = [this, step](StepResult& result) {
        for (const auto& [id, stored] : store_) {
            if (step.partition && stored.metadata->partition != *step.partition) continue;

            tiering::SegmentMetadata& key = result.listed.emplace_back();
            key.partition = stored.metadata->partition;
            key.id = id;
            key.start_offset = stored.metadata->start_offset;
        }
    };

    request_store(sender, read_keys, std::move(done));
}

const StoredSegment* RemoteTier::download(const base::Uuid& id) {
    const auto found = store_.find(id);
    if (found == store_.end() || !found->second.complete) return nullptr;
    return world_.percent(faults.store_failure_percent) ? nullptr : &found->second;
}

} // namespace sim
