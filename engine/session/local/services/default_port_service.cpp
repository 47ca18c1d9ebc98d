#include "session/local/services/default_port_service.h"

#include "base/log.h"

#include <algorithm>

namespace local {

namespace {

/// The previous owner notices within one poll that it has lost the port, so the attempts last longer than
/// that.
constexpr auto assignment_poll_interval = std::chrono::seconds(1);
constexpr auto listen_retry_delay = std::chrono::milliseconds(200);
constexpr int takeover_attempts = 25;

} // namespace

DefaultPortService::DefaultPortService(ClusterContext& cluster)
    : cluster_(cluster), file_(cluster.options.default_port == DefaultPortPolicy::never
                                   ? std::filesystem::path()
                                   : cluster.options.address_registry.parent_path()),
      timer_(cluster.control) {
    if (cluster.options.default_port != DefaultPortPolicy::never)
        cluster.control.post([this] { reconcile(); });
}

void DefaultPortService::register_commands(router::CommandRouter& router) {
    router.add<api::SetDefaultPort>({}, std::bind_front(&DefaultPortService::set_default_port, this));
}

base::Result<> DefaultPortService::prepare() {
    const auto stored_id = cluster_.data_dir.cluster_id();
    first_start_ = stored_id && !*stored_id;
    return {};
}

void DefaultPortService::start() {
    if (cluster_.options.default_port == DefaultPortPolicy::never) return;

    if (cluster_.options.default_port == DefaultPortPolicy::if_unowned &&
        cluster_.layout.listeners.plaintext) {
        const DataDir& folder = cluster_.data_dir;
        if (const auto saved = file_.assign_if_unowned(folder.path(), folder.temporary(), first_start_);
            !saved)
            base::log::warn("cluster", "{}", saved.error().detail);
    }

    started_ = true;
    attempts_left_ = std::max(attempts_left_, 1); // The user may have chosen this cluster just before.
    reconcile();
}

void DefaultPortService::on_stopping() {
    if (std::exchange(started_, false)) reconcile();
}

void DefaultPortService::on_brokers_changed() {
    if (started_) reconcile();
}

void DefaultPortService::set_default_port(api::RequestId request_id, const api::SetDefaultPort& command) {
    if (cluster_.options.default_port == DefaultPortPolicy::never) {
        return cluster_.responder.fail(request_id, base::ErrorCategory::invalid_argument,
                                       "A cluster of 'ripariumctl run' never takes localhost:9092. Use its "
                                       "KAFKA_BOOTSTRAP_SERVERS variable instead.");
    }

    const DataDir& folder = cluster_.data_dir;
    const auto saved =
        command.chosen ? file_.assign(folder.path(), folder.temporary()) : file_.release(folder.path());
    if (!saved) return cluster_.responder.respond(request_id, saved);

    waiting_.push_back(request_id);
    attempts_left_ = command.chosen ? takeover_attempts : 0;
    reconcile();
}

void DefaultPortService::reconcile() {
    api::DefaultPortRow row;
    row.chosen = file_.is_owned_by(cluster_.data_dir.path());
    if (row.chosen && !cluster_.row.default_port.chosen) attempts_left_ = std::max(attempts_left_, 1);
    if (!row.chosen || !started_ || !cluster_.layout.listeners.plaintext) forwarder_.reset();
    if (row.chosen && started_) {
        row.problem = listen();
        row.listening = row.problem.empty() && attempts_left_ == 0;
    }
    publish(row);

    const bool retries = row.chosen && started_ && !row.listening && row.problem.empty();
    if (retries) return timer_.set_after(listen_retry_delay, [this] { reconcile(); });
    timer_.set(
        cluster_.control.turn_time() + assignment_poll_interval, [this] { reconcile(); },
        assignment_poll_interval);
    for (const api::RequestId request_id : std::exchange(waiting_, {})) {
        if (row.problem.empty())
            cluster_.responder.respond(request_id, api::Done{});
        else
            cluster_.responder.fail(request_id, base::ErrorCategory::network, row.problem);
    }
}

std::string DefaultPortService::listen() {
    if (!cluster_.layout.listeners.plaintext) {
        attempts_left_ = 1;
        return "localhost:9092 does not lead to this cluster, because it has no plaintext listener. Enable "
               "that listener, or connect to the brokers' own addresses.";
    }

    if (forwarder_) {
        attempts_left_ = 0;
        return {};
    }
    if (attempts_left_ == 0) return cluster_.row.default_port.problem;

    auto opened =
        net::PortForwarder::open(cluster_.control, default_kafka_port, [this] { return live_brokers(); });
    attempts_left_ = opened ? 0 : attempts_left_ - 1;
    if (opened) forwarder_ = std::move(*opened);

    if (opened || attempts_left_ > 0) return {};
    return opened.error().detail +
           " Clients of that address do not reach this cluster. Stop the program that "
           "uses the port, and then run 'ripariumctl cluster use-default-port'.";
}

/// Rotates through the brokers, so that a client's next attempt avoids one that does not respond.
std::vector<net::Endpoint> DefaultPortService::live_brokers() {
    std::vector<net::Endpoint> live, others;
    for (const NodeHost* broker : cluster_.fleet->brokers()) {
        if (broker->state() != NodeHost::State::up || broker->frozen()) continue;
        for (const node::Listener& listener : cluster_.active_config(broker->config()).listeners) {
            if (listener.name == node::plaintext_listener)
                (cluster_.state.online(broker->ref()) ? live : others).push_back(listener.endpoint);
        }
    }

    if (!live.empty())
        std::ranges::rotate(live, live.begin() + static_cast<long>(next_broker_++ % live.size()));
    live.insert(live.end(), others.begin(), others.end());
    return live;
}

void DefaultPortService::publish(const api::DefaultPortRow& row) {
    const api::DefaultPortRow before = std::exchange(cluster_.row.default_port, row);
    if (row == before) return;

    cluster_.publish_row();
    if (!row.problem.empty())
        base::log::warn("cluster", "{}", row.problem);
    else if (row.listening)
        base::log::info("cluster", "{} also answers on {}", cluster_.row.name, row.address());
    else if (before.listening && !row.chosen)
        base::log::info("cluster", "{} no longer answers on {}", cluster_.row.name, before.address());
}

} // namespace local
