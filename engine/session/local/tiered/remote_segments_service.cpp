#include "session/local/tiered/remote_segments_service.h"

#include "kafka/broker/broker.h"
#include "kafka/broker/tiered/remote_tier.h"
#include "kafka/remote_storage/segment_objects.h"
#include "services/monitoring/log_files.h"

#include <algorithm>

namespace local {

using base::ErrorCategory;
using base::Result;
using remote_storage::ObjectStore;

namespace {

/// Presents a segment's log object as a read-only file.
class RemoteLogFile final : public platform::File {
public:
    RemoteLogFile(ObjectStore& store, const tiering::SegmentMetadata& segment, std::stop_token stop)
        : store_(store), segment_(segment), stop_(std::move(stop)) {}

    Result<std::size_t> pread(std::span<base::Byte> into, std::uint64_t at) override {
        return store_.read(remote_storage::object_key(segment_), into, at, stop_);
    }
    Result<std::uint64_t> size() override { return static_cast<std::uint64_t>(segment_.size); }
    Result<> pwritev(std::span<const base::Bytes>, std::uint64_t) override { return read_only(); }
    Result<> fdatasync() override { return read_only(); }
    Result<> truncate(std::uint64_t) override { return read_only(); }
    void preallocate(std::uint64_t, std::uint64_t) override {}

private:
    static base::Error read_only() { return {ErrorCategory::io, "A remote segment is read-only."}; }

    ObjectStore& store_;
    const tiering::SegmentMetadata& segment_;
    std::stop_token stop_;
};

api::LogFilesResponse read_remote_page(ObjectStore& store, const tiering::SegmentMetadata& segment,
                                       std::int64_t position, const std::stop_token& stop) {
    using remote_storage::SegmentPart;

    api::LogFilesResponse page;
    page.segment = segment.start_offset.value;
    const auto read =
        monitoring::read_batches(std::make_shared<RemoteLogFile>(store, segment, stop),
                                 std::clamp<std::int64_t>(position, 0, segment.size), segment.size, page);
    if (!read) page.remote_error = read.error().detail;
    if (!read || page.batches.empty()) return page;

    const auto offsets = remote_storage::fetch_index(store, segment, SegmentPart::offset_index, stop);
    const auto times = offsets ? remote_storage::fetch_index(store, segment, SegmentPart::time_index, stop)
                               : offsets.error();
    if (times)
        monitoring::add_index_entries(*offsets, *times, page);
    else
        page.remote_error = times.error().detail;
    return page;
}

/// Thread: the broker's loop.
Result<tiering::RemoteView::Ranges> remote_ranges_of(broker::Broker& node, const base::TopicId& topic,
                                                     std::int32_t index) {
    broker::Partition* partition = node.partition(topic, index);
    if (!partition || !node.remote_tier()) return tiering::RemoteView::Ranges();
    const auto view = node.remote_tier()->view(*partition);
    if (!view) return view.error();
    return (*view)->ranges();
}

} // namespace

void RemoteSegmentsService::register_commands(router::CommandRouter& router) {
    router.decorate<api::ReadLogFiles>({}, [this](api::RequestId request_id, api::ReadLogFiles command,
                                                  const router::CommandRouter::Handler& next) {
        // The local tier is listed first, so that a segment that moves meanwhile is not missed.
        const auto add_remote = [this, request_id, command](api::ResponseBody body) {
            if (auto* files = body.get_if<api::LogFilesResponse>())
                return list_segments({request_id, command, std::move(*files), nullptr});
            cluster_.responder.respond(request_id, std::move(body));
        };
        next(cluster_.responder.request_with_callback(add_remote), std::move(command));
    });
}

void RemoteSegmentsService::respond(Request request, std::string remote_error) {
    request.response.remote_error = std::move(remote_error);
    cluster_.responder.respond(request.id, std::move(request.response));
}

void RemoteSegmentsService::list_segments(Request request) {
    const auto topic = cluster_.state.topic_row(request.command.topic);
    NodeHost* host =
        cluster_.fleet ? cluster_.fleet->node({api::NodeKind::broker, request.command.broker}) : nullptr;
    if (!topic || !topic->remote_storage || !host) return respond(std::move(request));

    request.store = host->config().remote_store;
    const bool requested = host->inspect_broker([this, request, id = topic->id](broker::Broker& node) {
        cluster_.control.post(
            [this, request, ranges = remote_ranges_of(node, id, request.command.partition)] {
                add_segments(request, ranges);
            });
    });

    if (!requested) {
        respond(std::move(request),
                "The broker is not running. Choose another replica to see the remote segments.");
    }
}

void RemoteSegmentsService::add_segments(Request request, const Result<tiering::RemoteView::Ranges>& ranges) {
    if (!ranges) {
        return respond(std::move(request),
                       "The broker is still reading __remote_log_metadata. Try again in a moment.");
    }

    std::vector<api::SegmentFile>& files = request.response.segments;
    std::vector<api::SegmentFile> remote_only;
    tiering::SegmentPtr selected;
    std::size_t next = 0;

    for (const tiering::SegmentRange& range : *ranges) {
        const tiering::SegmentMetadata& segment = *range.segment;
        const std::string location = request.store->location(remote_storage::object_key(segment));

        // Replicas roll at different offsets, so a local segment names the copy that holds its last record.
        for (; next + 1 < files.size() && files[next + 1].base_offset <= range.offsets.end.value; ++next) {
            if (files[next + 1].base_offset > segment.start_offset.value)
                files[next].remote_location = location;
        }
        if (!files.empty() && segment.start_offset.value >= files.front().base_offset) continue;

        // A new leader's copy can cover earlier ones.
        while (!remote_only.empty() && remote_only.back().base_offset >= segment.start_offset.value)
            remote_only.pop_back();
        remote_only.push_back(
            {segment.start_offset.value, segment.size, segment.max_timestamp_ms, false, location});
        if (segment.start_offset.value == request.command.segment) selected = range.segment;
    }

    files.insert(files.begin(), remote_only.begin(), remote_only.end());
    if (selected) return read_segment(std::move(request), selected);
    respond(std::move(request));
}

void RemoteSegmentsService::read_segment(Request request, const tiering::SegmentPtr& segment) {
    constexpr int max_pending_reads = 8;

    const auto finish = [this, request](api::LogFilesResponse page) {
        page.folder = request.response.folder;
        page.segments = request.response.segments;
        cluster_.responder.respond(request.id, std::move(page));
    };

    const std::int64_t position = request.command.position;
    if (cached_.segment == segment->id && cached_.position == position &&
        cluster_.clock.now() < cached_.expires)
        return finish(cached_.page);
    if (pending_reads_ >= max_pending_reads) {
        return finish({.segment = segment->start_offset.value,
                       .remote_error =
                           "Earlier reads from the remote store are still pending. Try again in a moment."});
    }

    ++pending_reads_;
    const auto read = [store = request.store, segment, position](const std::stop_token& stop) {
        return read_remote_page(*store, *segment, position, stop);
    };

    jobs_.run(read, [this, finish, segment, position](const api::LogFilesResponse& page) {
        --pending_reads_;
        if (page.remote_error.empty())
            cached_ = {segment->id, position, cluster_.clock.now() + std::chrono::seconds(30), page};
        finish(page);
    });
}

} // namespace local
