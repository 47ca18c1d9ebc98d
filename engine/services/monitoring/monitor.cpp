#include "services/monitoring/monitor.h"

#include "api/commands/wire_commands.h"
#include "io/net/peer_user.h"
#include "metrics/exposition.h"
#include "platform/resources.h"
#include "services/monitoring/log_files.h"
#include "services/monitoring/machine.h"

namespace monitoring {

namespace fs = std::filesystem;

Monitor::Monitor(Cluster cluster, fs::path folder)
    : cluster_(std::move(cluster)), recorder_(recorder_dependencies(), {std::move(folder)}) {
    loop_.post([this] { base::log::set_journal(&recorder_.journal()); });
    loop_.start();
}

Monitor::~Monitor() {
    loop_.stop();
}

Recorder::Cluster Monitor::recorder_dependencies() {
    const auto has_broker = [this](std::int32_t id) {
        return std::ranges::count(cluster_.snapshot().brokers, id, &api::BrokerRow::id) > 0;
    };
    return {cluster_.disk,        cluster_.clock,
            cluster_.event,       cluster_.show,
            cluster_.is_approved, cluster_.approve,
            has_broker,           [this] { update_exporters(cluster_.snapshot().brokers); },
            cluster_.arn_of};
}

void Monitor::begin(Run run) {
    loop_.post([this, run = std::move(run)] {
        // Skip this second: the previous run may have stored it.
        last_tick_s_ = cluster_.clock.wall_ms() / 1000;
        began_ms_ = cluster_.clock.wall_ms();
        recorder_.begin(run);
        schedule_tick();
    });
}

void Monitor::end() {
    loop_.run([this] {
        recorder_.end();
        timer_.cancel();
        servers_.clear();

        aggregator_ = {};
        clients_ = {};
        traffic_ = {};
        refetches_ = {};
        awaited_brokers_.clear();
    });
}

void Monitor::take(metrics::Sample reading) {
    loop_.post([this, reading = std::move(reading)]() mutable {
        if (!recorder_.is_running()) return;

        clients_.take(reading);
        traffic_.take(reading);
        refetches_.take(reading);
        if (reading.frozen) return;

        const bool is_last = cluster_.clock.wall_ms() / 1000 != last_tick_s_ &&
                             awaited_brokers_.erase(reading.broker) > 0 && awaited_brokers_.empty();
        aggregator_.take(std::move(reading));
        if (!is_last) return;

        const auto is_away = [](const api::BrokerRow& it) {
            return it.state == api::NodeState::offline || it.frozen;
        };
        if (std::ranges::none_of(aggregator_.snapshot().brokers, is_away)) return tick();
        // An offline broker may be back. Wait briefly for its first sample, which shows it catching up.
        timer_.set_after(std::chrono::milliseconds(100), [this] { tick(); });
    });
}

void Monitor::take(api::GroupRebalanced event) {
    loop_.post([this, event = std::move(event)] { clients_.take(event); });
}

void Monitor::take(api::AccessRefused event) {
    loop_.post([this, event = std::move(event)] {
        if (recorder_.is_running()) clients_.take(event);
    });
}

/// Schedules the next tick for when all running brokers have reported, or 800 ms into the next second.
void Monitor::schedule_tick() {
    const metrics::ClusterSnapshot first =
        aggregator_.snapshot().brokers.empty() ? cluster_.snapshot() : metrics::ClusterSnapshot();
    awaited_brokers_.clear();
    for (const api::BrokerRow& broker : first.brokers) awaited_brokers_.insert(broker.id);
    for (const api::BrokerRow& broker : aggregator_.snapshot().brokers)
        if (broker.state != api::NodeState::offline && !broker.frozen) awaited_brokers_.insert(broker.id);
    timer_.set_after(std::chrono::milliseconds(1800 - cluster_.clock.wall_ms() % 1000), [this] { tick(); });
}

void Monitor::tick() {
    const std::int64_t now_ms = cluster_.clock.wall_ms();
    last_tick_s_ = now_ms / 1000;
    aggregator_.tick(cluster_.snapshot(), read_machine_stats(cluster_.disk, recorder_.folder()), now_ms);
    schedule_tick();

    clients_.tick(aggregator_.groups(), aggregator_.snapshot(), now_ms);
    refetches_.tick(aggregator_.snapshot().groups,
                    std::bind_front(&metrics::ClientRegistry::groups_of, &clients_), now_ms);
    traffic_.tick();
    request_capture_.expire(cluster_.clock.now());

    update_exporters(aggregator_.snapshot().brokers);
    recorder_.record(last_tick_s_, aggregator_.points());

    // Otherwise the process would keep the memory of its largest cluster or of its heaviest load.
    if (last_tick_s_ % 60 == 0) platform::release_free_memory();
}

void Monitor::update_exporters(const std::vector<api::BrokerRow>& brokers) {
    auto before = std::exchange(servers_, {});
    std::string error;

    const bool is_open = recorder_.is_running() && recorder_.open_monitoring();
    const std::int64_t disabled_port =
        is_open && cluster_.disabled_exporter_port ? cluster_.disabled_exporter_port(recorder_.folder()) : 0;

    for (const api::BrokerRow& broker : brokers) {
        for (const std::uint16_t port : {metrics::jmx_port, metrics::node_port}) {
            if (!is_open || port == disabled_port) continue;

            const net::Endpoint at(metrics::host_of(broker), metrics::exporter_port(broker, port));
            if (servers_.insert(before.extract(at)).inserted) continue;

            auto server = open_exporter(at, port);
            if (server) {
                servers_[at] = std::move(*server);
            } else {
                error = fmt::format("Cannot open the Prometheus port of broker {}: {}", broker.id,
                                    server.error().detail);
            }
        }
    }

    recorder_.set_error("ports", error);
}

base::Result<std::unique_ptr<http::Server>> Monitor::open_exporter(const net::Endpoint& at,
                                                                   std::uint16_t standard_port) {
    http::Router router;
    for (const char* path : {"/metrics", "/"}) {
        router.add("GET", path,
                   [this, at, standard_port](const http::Request&, const http::Responder& respond) {
                       respond(metrics_page(at, standard_port));
                   });
    }

    const auto admit = [rules = cluster_.network_rules, port = standard_port](const http::Request& request) {
        return !rules || (rules->admit(net::source_address(request.remote), port) &&
                          rules->security_groups.missing_rule(request.local, request.remote, port).empty());
    };

    return http::Server::open(loop_, at, std::move(router), {.admit = admit, .local_hosts_only = true});
}

std::optional<http::Response> Monitor::metrics_page(const net::Endpoint& at,
                                                    std::uint16_t standard_port) const {
    const metrics::ClusterSnapshot& snapshot = aggregator_.snapshot();
    if (snapshot.brokers.empty())
        return http::Response{503, "text/plain", "No metrics have been collected yet.\n"};

    bool first = true;
    for (const api::BrokerRow& broker : snapshot.brokers) {
        // An exporter is unreachable whenever its broker is.
        if (!aggregator_.brokers().contains(broker.id) || broker.state == api::NodeState::offline ||
            broker.frozen || std::ranges::count(snapshot.cut_azs, broker.az) > 0)
            continue;

        if (metrics::host_of(broker) == at.host && metrics::exporter_port(broker, standard_port) == at.port) {
            return http::Response{200, "text/plain; version=0.0.4; charset=utf-8",
                                  standard_port == metrics::jmx_port
                                      ? metrics::jmx_exposition(aggregator_, broker, first)
                                      : metrics::node_exposition(aggregator_, broker)};
        }
        first = false;
    }

    return {};
}

// ---- commands

void Monitor::submit(api::Command command, std::function<void(api::ResponseBody)> on_response) {
    loop_.post([this, command = std::move(command), on_response = std::move(on_response)] {
        std::optional<api::ResponseBody> response;
        command.visit(
            decltype(api::CaptureCommands() +
                     base::TypeList<api::ReadLatest, api::DescribeTraffic, api::DescribeGroupProgress>())(),
            [&](const auto& what) { response = handle_command(what); });
        on_response(response ? std::move(*response) : recorder_.handle(command));
    });
}

api::ResponseBody Monitor::handle_command(const api::ReadLatest& request) {
    return latest_response(last_tick_s_, aggregator_.points(), request.level);
}

api::ResponseBody Monitor::handle_command(const api::StartCapture& command) {
    return api::WireResponse{.last = request_capture_.open(command, cluster_.clock.now())};
}

api::ResponseBody Monitor::handle_command(const api::ReadWire& request) {
    return request_capture_.read(request, cluster_.topic_names);
}

api::ResponseBody Monitor::handle_command(const api::FollowExchange& request) {
    return request_capture_.follow(request.number, cluster_.topic_names);
}

api::ResponseBody Monitor::handle_command(const api::DescribeRules&) {
    return api::RulesResponse{request_capture_.rules()};
}

api::ResponseBody Monitor::handle_command(const api::DescribeClients&) {
    return api::ClientsResponse{clients_.clients()};
}

api::ResponseBody Monitor::handle_command(const api::DescribeTraffic& request) {
    return traffic_.describe(request.window_s);
}

api::ResponseBody Monitor::handle_command(const api::DescribeGroupProgress& request) {
    api::GroupProgressResponse response = aggregator_.groups().describe(request);
    refetches_.describe(request.id, response);
    if (response.refetches_since_ms)
        response.refetches_since_ms = std::max(*response.refetches_since_ms, began_ms_);
    return response;
}

api::ResponseBody Monitor::handle_command(const api::ReadLogFiles& request) {
    if (!recorder_.is_running()) {
        return api::Failed{base::ErrorCategory::invalid_argument,
                           "The cluster is not running. Start it first."};
    }
    if (request.topic.find('/') != std::string::npos)
        return api::Failed{base::ErrorCategory::invalid_argument, "There is no such topic."};

    auto response = read_log_files(
        cluster_.disk,
        recorder_.folder() / fmt::format("broker-{}/{}-{}", request.broker, request.topic, request.partition),
        request);
    if (!response) return api::Failed{response.error()};

    if (const auto broker = aggregator_.brokers().find(request.broker);
        broker != aggregator_.brokers().end()) {
        if (const auto replica = broker->second.replicas.find({request.topic, request.partition});
            replica != broker->second.replicas.end())
            response->compacted = replica->second.compacted;
    }
    return std::move(*response);
}

} // namespace monitoring
