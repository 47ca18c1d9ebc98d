// A voter's connections to the other voters, its Raft requests and snapshot downloads.
#include "base/log.h"
#include "kafka/client/connection.h"
#include "kafka/controller/quorum_timers.h"
#include "kafka/node/disk_pool.h"
#include "kafka/node/snapshot_download.h"

#include <algorithm>
#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>

namespace controller {

namespace asio = boost::asio;
using base::BrokerId;
using base::Error;
using base::Result;
using kafka::ErrorCode;
using std::chrono::milliseconds;

namespace {

/// This exceeds the quorum's request timeout, so that a retry can use the connection of a slow TLS handshake.
constexpr auto connect_timeout = milliseconds(2000);
/// A peer that fails sooner than this has refused the connection; otherwise it may only be slow.
constexpr auto slow_peer_threshold = milliseconds(500);

Error controller_stopped_error() {
    return {ErrorCode::network_exception, "this controller has stopped"};
}

} // namespace

void QuorumLoop::spawn(Awaitable<void> task) {
    asio::co_spawn(services_.loop.executor(), std::move(task),
                   [self = shared_from_this()](std::exception_ptr error) {
                       if (error)
                           base::log::error("broker", "{}: a task of the quorum threw", self->config_.name);
                   });
}

void QuorumLoop::close_connections() {
    for (auto& [key, connection] : std::exchange(connections_, {})) connection->close();
}

QuorumLoop::Awaitable<Result<QuorumLoop::ConnectionPtr>> QuorumLoop::connection_to(BrokerId voter,
                                                                                   ConnectionUse use) {
    const ConnectionKey key{voter, use};
    const auto known = connections_.find(key);
    if (known != connections_.end() && known->second->open()) co_return known->second;

    const auto peer = std::ranges::find(identity_.voters, voter, &node::ControllerEndpoint::id);
    if (peer == identity_.voters.end() || terminated_) co_return controller_stopped_error();

    client::ConnectionOptions options;
    options.client_id = config_.name;
    options.connect_timeout = connect_timeout;
    options.from = services_.connection_origin(config_);
    options.tls = config_.in_cluster_tls;

    const net::Endpoint endpoint = peer->endpoint;
    const base::Instant began = now();
    auto connected = co_await client::Connection::connect(services_.loop.context(), endpoint, options);

    // The voters of a cluster start one after the other, so the first one connects just before the others
    // listen. A second attempt saves the first election a retry backoff.
    if (!connected && connections_.empty() && !terminated_ && now() - began < slow_peer_threshold)
        connected = co_await client::Connection::connect(services_.loop.context(), endpoint, options);
    if (!connected) co_return connected.error();
    if (terminated_) {
        (*connected)->close();
        co_return controller_stopped_error();
    }

    connections_[key] = *connected;
    co_return *connected;
}

QuorumLoop::Awaitable<void> QuorumLoop::call(raft::Call raft_call) {
    const auto self = shared_from_this();
    const base::Instant began = now();
    QuorumCall out = to_call(raft_call.request, identity_);

    ConnectionUse use = ConnectionUse::requests;
    if (out.fetch) use = ConnectionUse::fetches;
    auto connection = co_await connection_to(raft_call.to, use);

    Result<> called;
    if (connection) {
        const base::Duration limit = settings().fetch_timeout + milliseconds(500);
        called = co_await (*connection)->call(*out.request, *out.response, out.version, limit);
    } else {
        called = connection.error();
    }
    if (terminated_) co_return;

    const base::log::NodeScope node(config_.name);
    if (called) {
        auto response = read_response(out);
        if (response) {
            core_->response(now(), raft_call.id, *response);
            pump();
            co_return;
        }

        (*connection)->close();
        base::log::warn("broker", "controller {}: {}", raft_call.to.value, response.error().detail);
    }

    const bool silent =
        called || called.error().code == ErrorCode::request_timed_out || now() - began >= slow_peer_threshold;
    core_->failed(now(), raft_call.id, silent ? raft::Failure::timed_out : raft::Failure::gone);
    pump();
}

QuorumLoop::Awaitable<void> QuorumLoop::download(raft::SnapshotFetch wanted) {
    const auto self = shared_from_this();

    node::SnapshotDownload what;
    what.cluster_id = identity_.cluster_id;
    what.replica = identity_.self;
    what.directory = identity_.directory;
    what.leader_epoch = wanted.epoch;
    what.snapshot = wanted.snapshot;

    const std::function<void()> progress = [this, wanted] {
        if (terminated_ || !core_->wants_snapshot(wanted.snapshot)) return;
        core_->snapshot_progress(now());
        pump();
    };

    auto connection = co_await connection_to(wanted.leader, ConnectionUse::snapshots);
    Result<base::Buffer> content = controller_stopped_error();
    if (connection)
        content = co_await node::download_snapshot(*connection, what, progress);
    else
        content = connection.error();
    if (terminated_) co_return;

    const base::log::NodeScope node(config_.name);
    if (content) {
        install(wanted.snapshot, std::move(*content));
        co_return;
    }

    base::log::warn("broker", "snapshot {} of the metadata log: {}", wanted.snapshot.end.value,
                    content.error().detail);
    if (core_->wants_snapshot(wanted.snapshot)) core_->snapshot_failed(now());
    pump();
}

void QuorumLoop::install(raft::SnapshotId id, base::Buffer content) {
    const auto installed = [self = shared_from_this(), id, content](Result<> result) {
        const base::log::NodeScope node(self->config_.name);
        if (self->terminated_ || !self->core_->wants_snapshot(id)) return;

        if (result) result = self->log_.reset_to(id.end);
        if (result) {
            self->snapshots_.added(id);
            self->core_->snapshot_installed(self->now(), id);
            if (self->listener_) self->listener_->snapshot_installed(id, content);
        } else {
            base::log::warn("broker", "a snapshot was not installed: {}", result.error().detail);
            self->core_->snapshot_failed(self->now());
        }
        self->pump();
    };

    services_.disk_pool.run([self = shared_from_this(), id, content, installed] {
        // Only a snapshot that replays without error may replace the log.
        const auto ignore = [](const auto&, base::Offset, base::LeaderEpoch) { return Result<>(); };
        auto result = node::replay_snapshot(content, id, ignore);
        if (result) {
            result =
                node::write_snapshot(self->services_.disk, self->snapshots_.folder(), id, content.bytes());
        }

        self->services_.loop.post([installed, result = std::move(result)] { installed(result); });
    });
}

void QuorumLoop::call_voter(BrokerId voter, std::shared_ptr<wire::Message> request,
                            std::shared_ptr<wire::Message> response, CallCallback done) {
    spawn(send_to_voter(voter, std::move(request), std::move(response), std::move(done)));
}

QuorumLoop::Awaitable<void> QuorumLoop::send_to_voter(BrokerId voter, std::shared_ptr<wire::Message> request,
                                                      std::shared_ptr<wire::Message> response,
                                                      CallCallback done) {
    const auto self = shared_from_this();

    auto connection = co_await connection_to(voter, ConnectionUse::requests);
    Result<> called;
    if (connection)
        called = co_await (*connection)->call(*request, *response, slow_peer_threshold);
    else
        called = connection.error();

    if (!terminated_) done(std::move(called));
}

} // namespace controller
