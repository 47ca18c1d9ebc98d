// riparium_polling_bench [-b HOST:PORT [--populate]] [--topics N] [--groups N] [--seconds N]
//
// Measures how soon an external session has its first rows, and the traffic of its steady polling. Without
// -b, it starts a cluster of three brokers in a child process and fills it with N topics of 100 partitions,
// and with groups that have 10 offsets each. --populate adds the same to the given plaintext cluster. The
// exit status is 1 if a limit is exceeded.
//
// The traffic is read from the kernel's counters of this process's sockets. Every request is at least one TCP
// segment, so the number of requests is an upper bound.

#include "api/commands/lifecycle_commands.h"
#include "api/commands/metadata_commands.h"
#include "api/commands/session_commands.h"
#include "engine/local/watcher.h"
#include "session/external/external_session.h"
#include "session/local/embedded_cluster.h"

#include <fmt/format.h>
#include <linux/tcp.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <thread>
#include <unistd.h>

namespace {

using cluster_test::Watcher;
using Clock = std::chrono::steady_clock;

constexpr int partitions_per_topic = 100, offsets_per_group = 10;
constexpr double max_first_rows_s = 2, max_requests_per_s = 20, max_bytes_per_s = 1'000'000;

struct Settings {
    std::string bootstrap;
    bool populate = false;
    int topics = 100, groups = 1'000, seconds = 30;
};

struct SocketTraffic {
    double segments = 0, bytes = 0;
};

/// By the local port of each open TCP socket.
std::map<std::uint16_t, SocketTraffic> socket_traffic() {
    std::map<std::uint16_t, SocketTraffic> sockets;
    for (int fd = 0; fd < 1024; ++fd) {
        tcp_info info{};
        sockaddr_in6 address{}; // The port has the same place in an IPv4 address.
        socklen_t info_size = sizeof info, address_size = sizeof address;

        if (getsockopt(fd, IPPROTO_TCP, TCP_INFO, &info, &info_size) != 0) continue;
        if (getsockname(fd, reinterpret_cast<sockaddr*>(&address), &address_size) != 0) continue;

        sockets[address.sin6_port] = {static_cast<double>(info.tcpi_data_segs_out),
                                      static_cast<double>(info.tcpi_bytes_acked + info.tcpi_bytes_received)};
    }
    return sockets;
}

double seconds_since(Clock::time_point start) {
    return std::chrono::duration<double>(Clock::now() - start).count();
}

void require_done(const api::ResponseBody& response) {
    const auto* failed = response.get_if<api::Failed>();
    if (failed && failed->code != kafka::ErrorCode::topic_already_exists)
        throw std::runtime_error(failed->detail.empty() ? "a command timed out" : failed->detail);
}

std::unique_ptr<api::Session> open_session(const std::string& bootstrap, bool polls) {
    external::SessionOptions options;
    options.context.bootstrap_servers = bootstrap;
    options.context.read_only = polls;
    options.polls = polls;
    return external::open_session(std::move(options));
}

void populate(const Settings& settings) {
    const auto session = open_session(settings.bootstrap, false);
    Watcher watch(*session);

    const auto topic_name = [&](int index) {
        return fmt::format("polling-bench-{}", index % settings.topics);
    };

    for (int i = 0; i < settings.topics; ++i) {
        require_done(
            watch.ask(api::CreateTopics{{api::NewTopic{topic_name(i), partitions_per_topic, 3, {}}}}));
    }

    for (int i = 0; i < settings.groups; ++i) {
        api::ResetGroup command{fmt::format("polling-bench-group-{}", i), {}};
        for (int partition = 0; partition < offsets_per_group; ++partition)
            command.offsets.push_back({topic_name(i), partition, 0});
        require_done(watch.ask(command));
    }
}

bool measure(const Settings& settings) {
    const Clock::time_point start = Clock::now();
    const auto session = open_session(settings.bootstrap, true);
    Watcher watch(*session);
    const auto has_first_rows = [&] {
        // The rows of one response may be drained in several batches.
        std::size_t replicas = 0, published = 0;
        for (const auto& [id, broker] : watch.brokers) replicas += static_cast<std::size_t>(broker.replicas);
        for (const auto& [key, partition] : watch.partitions) published += partition.replicas.size();
        return replicas > 0 && published == replicas;
    };
    if (!watch.wait_for(has_first_rows))
        throw std::runtime_error("no partitions arrived. " + watch.cluster.failure);
    const double first_rows_s = seconds_since(start);
    require_done(watch.ask(api::Ping{}));
    const double complete_s = seconds_since(start);

    const auto drain_for = [&](int seconds) {
        for (int i = 0; i < seconds * 10; ++i) {
            std::this_thread::sleep_for(std::chrono::milliseconds(100));
            watch.wait_for([] { return true; });
        }
    };
    drain_for(5);
    auto before = socket_traffic();
    const Clock::time_point steady_start = Clock::now();
    drain_for(settings.seconds);
    double requests = 0, bytes = 0;
    const double elapsed = seconds_since(steady_start);
    for (const auto& [port, after] : socket_traffic()) {
        requests += (after.segments - before[port].segments) / elapsed;
        bytes += (after.bytes - before[port].bytes) / elapsed;
    }

    fmt::print("Kafka {}: {} brokers, {} partitions, {} groups\n", watch.cluster.external->kafka_version,
               watch.brokers.size(), watch.partitions.size(), watch.groups.size());
    fmt::print("first rows      {:8.2f} s     (limit {})\n", first_rows_s, max_first_rows_s);
    fmt::print("all data        {:8.2f} s\n", complete_s);
    fmt::print("requests        {:8.1f} /s    (limit {})\n", requests, max_requests_per_s);
    fmt::print("traffic         {:8.0f} kB/s  (limit {})\n", bytes / 1000, max_bytes_per_s / 1000);
    auto& data = watch.cluster.external->data;
    fmt::print("intervals       metadata {} ms, offsets {} ms, sizes {} ms, groups {} ms\n",
               data[api::DataKind::metadata].interval_ms, data[api::DataKind::offsets].interval_ms,
               data[api::DataKind::log_sizes].interval_ms, data[api::DataKind::groups].interval_ms);
    return first_rows_s <= max_first_rows_s && requests < max_requests_per_s && bytes < max_bytes_per_s;
}

/// Writes the bootstrap servers to `channel`, and runs until the parent closes it.
void host_cluster(int channel) {
    local::EmbeddedCluster cluster(*api::preset("ha"), {});
    Watcher watch(cluster);
    require_done(watch.ask(api::StartCluster{}));
    const std::string& bootstrap = watch.cluster.bootstrap;
    char ignored = 0;
    if (write(channel, bootstrap.data(), bootstrap.size()) > 0) {
        while (read(channel, &ignored, 1) > 0) {
        }
    }
}

int run(Settings settings) {
    int channel[2] = {-1, -1};
    pid_t child = 0;

    if (settings.bootstrap.empty()) {
        if (socketpair(AF_UNIX, SOCK_SEQPACKET, 0, channel) != 0 || (child = fork()) < 0)
            throw std::runtime_error("cannot start a child process");
        close(channel[child == 0 ? 0 : 1]);
        if (child == 0) {
            host_cluster(channel[1]);
            return 0;
        }

        char text[1024];
        const ssize_t size = read(channel[0], text, sizeof text);
        if (size <= 0) throw std::runtime_error("the cluster did not start");
        settings.bootstrap.assign(text, static_cast<std::size_t>(size));
        settings.populate = true;
    }

    if (settings.populate) populate(settings);
    const bool passed = measure(settings);

    if (child > 0) {
        close(channel[0]);
        waitpid(child, nullptr, 0);
    }
    return passed ? 0 : 1;
}

Settings parse_arguments(const std::vector<std::string>& words) {
    Settings settings;
    for (std::size_t i = 0; i < words.size(); ++i) {
        const bool has_value = i + 1 < words.size();
        if (words[i] == "--populate") {
            settings.populate = true;
        } else if (words[i] == "-b" && has_value) {
            settings.bootstrap = words[++i];
        } else if (words[i] == "--topics" && has_value) {
            settings.topics = std::max(std::stoi(words[++i]), 1);
        } else if (words[i] == "--groups" && has_value) {
            settings.groups = std::stoi(words[++i]);
        } else if (words[i] == "--seconds" && has_value) {
            settings.seconds = std::max(std::stoi(words[++i]), 1);
        } else {
            throw std::runtime_error(
                "usage: [-b HOST:PORT [--populate]] [--topics N] [--groups N] [--seconds N]");
        }
    }
    return settings;
}

} // namespace

int main(int argc, char** argv) {
    try {
        return run(parse_arguments({argv + 1, argv + argc}));
    } catch (const std::exception& error) {
        fmt::print(stderr, "riparium_polling_bench: {}\n", error.what());
        return 2;
    }
}
