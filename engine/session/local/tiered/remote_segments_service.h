#pragma once
// RemoteSegmentsService adds the remote tier to the response of ReadLogFiles. The list of segments comes from
// the broker's metadata, so only the batches of a remote segment need the store. Thread: control.

#include "api/commands/wire_commands.h"
#include "kafka/tiering/remote_view.h"
#include "session/local/cluster_context.h"
#include "session/local/tiered/store_jobs.h"

namespace local {

class RemoteSegmentsService final : public ClusterService {
public:
    explicit RemoteSegmentsService(ClusterContext& cluster) : cluster_(cluster), jobs_(cluster.control) {}

    void register_commands(router::CommandRouter& router) override;
    void on_stopped() override { jobs_.cancel(); }

private:
    struct Request {
        api::RequestId id;
        api::ReadLogFiles command;
        api::LogFilesResponse response;
        std::shared_ptr<remote_storage::ObjectStore> store;
    };
    void list_segments(Request request);
    void add_segments(Request request, const base::Result<tiering::RemoteView::Ranges>& ranges);
    void read_segment(Request request, const tiering::SegmentPtr& segment);
    void respond(Request request, std::string remote_error = {});

    ClusterContext& cluster_;
    int pending_reads_ = 0;
    /// The window repeats its request, and each read from S3 costs money.
    struct {
        base::Uuid segment;
        std::int64_t position = 0;
        base::Instant expires{};
        api::LogFilesResponse page;
    } cached_;
    StoreJobs jobs_;
};

} // namespace local
