#include "session/ipc/served_cluster.h"

#include "api/commands/lifecycle_commands.h"
#include "api/commands/record_commands.h"
#include "api/commands/session_commands.h"
#include "api/rows/layout.h"
#include "platform/sockets.h"
#include "session/ipc/codec.h"

#include <fmt/format.h>

namespace ipc {

constexpr int liveness_timeout_s = 4;
constexpr const char* server_died_message =
    "The process that served the cluster has ended without stopping it: it was killed, or has crashed.";

ServedCluster::ServedCluster(Connect connect, bool with_rows, OfflineHandler offline_handler)
    : connect_(std::move(connect)), with_rows_(with_rows), offline_handler_(std::move(offline_handler)) {
    row_.capabilities.local_cluster = row_.capabilities.served = true;
    row_.state = api::ClusterState::starting;
    feed_.put(row_);
    loop_.post([this] { attach(); });
    loop_.start();
}

ServedCluster::~ServedCluster() {
    loop_.stop();
}

api::RequestId ServedCluster::submit(api::Command command) {
    const api::RequestId request_id = ++last_request_id_;

    loop_.post([this, request_id, command = std::move(command)]() mutable {
        if (auto known = !pipe_ && offline_handler_ ? offline_handler_(command) : std::nullopt)
            return feed_.respond(request_id, std::move(*known));
        if (!pipe_) {
            return feed_.respond(request_id,
                                 api::Failed{base::ErrorCategory::unavailable, disconnect_reason_});
        }

        pending_requests_[request_id] = command.is<api::StopCluster>();
        std::string message = encode(IpcRequest{request_id, std::move(command)});
        handshake_done_ ? pipe_->send(message) : queued_.push_back(std::move(message));
    });

    return request_id;
}

void ServedCluster::attach() {
    const auto socket = connect_();
    if (!socket) return disconnect(socket.error().detail, api::ClusterState::stopped);

    const std::string line = fmt::format("{{\"command\":\"attach\",\"args\":{{\"rows\":{}}}}}\n", with_rows_);
    platform::send_text(*socket, line); // The read side reports errors.

    pipe_.emplace(loop_, *socket,
                  Pipe::Callbacks{[this](std::string_view message) { on_message(message); }, [] {},
                                  [this] {
                                      disconnect(row_.state == api::ClusterState::running
                                                     ? server_died_message
                                                     : "The process that served the cluster has ended.",
                                                 api::ClusterState::stopped);
                                  }});

    timer_.set_after(std::chrono::seconds(10), [this] {
        disconnect("The process that serves the cluster is not responding. It may be suspended.",
                   api::ClusterState::failed);
    });
}

/// A suspended server looks like an idle cluster, so probe it with a request.
void ServedCluster::check_liveness() {
    timer_.set_after(std::chrono::seconds(1), [this] {
        if (++seconds_since_message_ == 2) pipe_->send(encode(IpcRequest{0, api::Ping{}}));
        if (seconds_since_message_ < liveness_timeout_s) return check_liveness();
        api::ClusterRow stale = row_;
        stale.watch.warnings = {
            "The process that serves the cluster is not responding. The data shown may be out of date."};
        feed_.put(std::move(stale));
    });
}

void ServedCluster::on_message(std::string_view message) {
    api::Batch batch;
    if (handshake_done_ ? !decode(message, batch) : message != std::to_string(fingerprint())) {
        return disconnect(
            "Another version of Riparium serves this cluster. Use the same version for both programs.",
            api::ClusterState::failed);
    }

    timer_.cancel();
    if (std::exchange(seconds_since_message_, 0) >= liveness_timeout_s) feed_.put(row_);
    if (with_rows_) check_liveness();
    std::erase_if(batch.responses, [](const api::Response& response) { return response.request_id == 0; });

    handshake_done_ = true;
    for (const std::string& waiting : std::exchange(queued_, {})) pipe_->send(waiting);

    if (batch.cluster) {
        batch.cluster->capabilities.served = true;
        row_ = *batch.cluster;
    }

    if (batch.full) {
        std::erase_if(batch.events,
                      [this](const api::Event& event) { return event.time_ms <= last_event_ms_; });
    }
    if (!batch.events.empty()) last_event_ms_ = batch.events.back().time_ms;

    for (const api::Response& response : batch.responses)
        if (api::is_last(response.body)) pending_requests_.erase(response.request_id);
    feed_.take(std::move(batch));
}

void ServedCluster::disconnect(std::string why, api::ClusterState state) {
    disconnect_reason_ = std::move(why);
    pipe_.reset();
    queued_.clear();
    timer_.set_after(std::chrono::seconds(1), [this] { attach(); });

    if (std::exchange(handshake_done_, false) || row_.state != state) {
        row_ = {.name = row_.name,
                .cluster_id = row_.cluster_id,
                .state = state,
                .failure = disconnect_reason_,
                .data_dir = row_.data_dir,
                .capabilities = row_.capabilities,
                .layout = row_.layout};
        if (disconnect_reason_ == server_died_message) row_.watch.warnings = {server_died_message};

        feed_.reset();
        for (const api::AzLayout& az : row_.layout->azs) {
            feed_.put(api::AzRow{az.name});
            for (const api::BrokerLayout& broker : az.brokers)
                feed_.put(api::BrokerRow{.id = broker.id, .az = az.name, .disk_size = broker.storage_bytes});
        }

        feed_.put(row_);
        feed_.event(api::ClusterStateChanged{state, disconnect_reason_}, base::SystemClock().wall_ms());
    }

    for (const auto& [request_id, stops] : std::exchange(pending_requests_, {})) {
        feed_.respond(request_id, stops && state == api::ClusterState::stopped
                                      ? api::ResponseBody(api::Done{})
                                      : api::Failed{base::ErrorCategory::unavailable, disconnect_reason_});
    }
}

} // namespace ipc
