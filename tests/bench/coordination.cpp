#include "bench/coordination.h"

#include "bench/clients.h"
#include "bench/process.h"

#include <algorithm>
#include <arpa/inet.h>
#include <netinet/in.h>
#include <span>
#include <sstream>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

namespace bench {

// ---- Groups

namespace {

struct Member {
    Client client;
    int assignments = 0; ///< Assignments received.
};

void on_rebalance(rd_kafka_t* client, rd_kafka_resp_err_t what, rd_kafka_topic_partition_list_t* partitions,
                  void* member) {
    const bool given = what == RD_KAFKA_RESP_ERR__ASSIGN_PARTITIONS;
    rd_kafka_assign(client, given ? partitions : nullptr);
    if (given) ++static_cast<Member*>(member)->assignments;
}

void join(Member& member, const std::string& bootstrap, const std::string& topic) {
    Settings settings = eager;
    settings.insert(settings.end(), {{"group.id", "bench-" + topic},
                                     {"heartbeat.interval.ms", "100"},
                                     {"session.timeout.ms", "45000"},
                                     {"partition.assignment.strategy", "range"},
                                     {"enable.auto.commit", "false"}});

    member.client = make_client(RD_KAFKA_CONSUMER, bootstrap, settings, [&](rd_kafka_conf_t* conf) {
        rd_kafka_conf_set_opaque(conf, &member);
        rd_kafka_conf_set_rebalance_cb(conf, on_rebalance);
    });
    rd_kafka_poll_set_consumer(member.client.get());

    rd_kafka_topic_partition_list_t* wanted = rd_kafka_topic_partition_list_new(1);
    rd_kafka_topic_partition_list_add(wanted, topic.c_str(), RD_KAFKA_PARTITION_UA);
    rd_kafka_subscribe(member.client.get(), wanted);
    rd_kafka_topic_partition_list_destroy(wanted);
}

/// Polls all members until the first `count` of them satisfy `has`.
template <class Has>
void serve(std::vector<Member>& members, int count, Has has) {
    const auto waiting = std::span(members).first(static_cast<std::size_t>(count));
    for (const double deadline = now() + 120; !std::ranges::all_of(waiting, has);) {
        if (now() > deadline) give_up("rebalance", "some members have no assignment after two minutes");
        for (Member& member : members) {
            if (rd_kafka_message_t* message = rd_kafka_consumer_poll(member.client.get(), 0))
                rd_kafka_message_destroy(message);
        }
    }
}

/// True if the member owns exactly one partition, as it does when all members are in the same generation.
bool owns_one_partition(const Member& member) {
    rd_kafka_topic_partition_list_t* own = nullptr;
    if (rd_kafka_assignment(member.client.get(), &own) != RD_KAFKA_RESP_ERR_NO_ERROR) return false;
    const int count = own->cnt;
    rd_kafka_topic_partition_list_destroy(own);
    return count == 1;
}

} // namespace

Rebalances rebalance(const std::string& bootstrap, const std::string& topic, int count) {
    Rebalances took;
    std::vector<Member> members(static_cast<std::size_t>(count));
    double start = now();
    for (Member& member : members) join(member, bootstrap, topic);
    serve(members, count, owns_one_partition);
    took.formed = now() - start;

    for (Member& member : members) member.assignments = 0;
    start = now();
    rd_kafka_unsubscribe(members.back().client.get());
    serve(members, count - 1, [](const Member& member) { return member.assignments > 0; });
    took.again = now() - start;
    return took;
}

// ---- Transactions

namespace {

void succeed(rd_kafka_error_t* error, const char* what) {
    if (error != nullptr) give_up(what, rd_kafka_error_string(error));
}

} // namespace

Latencies transact(const std::string& bootstrap, const std::string& topic_name, int seconds) {
    constexpr int timeout_ms = 30'000;
    const Client producer = make_client(
        RD_KAFKA_PRODUCER, bootstrap, {{"transactional.id", "bench-" + topic_name}, {"linger.ms", "0"}},
        [](rd_kafka_conf_t* conf) {
            // Without delivery reports, librdkafka checks for completion only every 10 ms.
            rd_kafka_conf_set_dr_msg_cb(conf, [](rd_kafka_t*, const rd_kafka_message_t*, void*) {});
        });

    const Topic topic = make_topic(producer, topic_name);
    succeed(rd_kafka_init_transactions(producer.get(), timeout_ms), "init transactions");

    std::string value(100, 't');
    Latencies all;
    for (const double begun = now(), end = begun + seconds + 1; now() < end;) {
        const double start = now();
        succeed(rd_kafka_begin_transaction(producer.get()), "begin a transaction");
        if (rd_kafka_produce(topic.get(), 0, RD_KAFKA_MSG_F_COPY, value.data(), value.size(), nullptr, 0,
                             nullptr) != 0)
            give_up("produce", rd_kafka_err2str(rd_kafka_last_error()));
        succeed(rd_kafka_commit_transaction(producer.get(), timeout_ms), "commit a transaction");

        if (start > begun + 1) all.push_back((now() - start) * 1000); // the first second warms up
    }

    std::sort(all.begin(), all.end());
    return all;
}

// ---- Connections

namespace {

int connect_to(const std::string& server) {
    const std::size_t colon = server.rfind(':');
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_port = htons(static_cast<std::uint16_t>(std::stoi(server.substr(colon + 1))));
    inet_pton(AF_INET, server.substr(0, colon).c_str(), &address.sin_addr);

    const int fd = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (::connect(fd, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0)
        give_up("connect", server.c_str());
    return fd;
}

/// Sends ApiVersions v0: size, API key, version, correlation id and a null client id.
void request_api_versions(int socket) {
    constexpr unsigned char request[] = {0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 1, 0xff, 0xff};
    if (::send(socket, request, sizeof request, 0) != sizeof request) give_up("connections", "not sent");
    std::uint32_t size = 0;
    if (::recv(socket, &size, sizeof size, MSG_WAITALL) != sizeof size) give_up("connections", "no response");
    std::vector<char> response(ntohl(size));
    if (::recv(socket, response.data(), response.size(), MSG_WAITALL) !=
        static_cast<ssize_t>(response.size()))
        give_up("connections", "truncated response");
}

} // namespace

Connections::Connections(const std::string& bootstrap, int count) {
    rlimit files{};
    ::getrlimit(RLIMIT_NOFILE, &files);
    files.rlim_cur = files.rlim_max;
    ::setrlimit(RLIMIT_NOFILE, &files);

    std::vector<std::string> servers;
    std::istringstream list(bootstrap);
    for (std::string server; std::getline(list, server, ',');) servers.push_back(server);

    for (int i = 0; i < count; ++i) {
        sockets_.push_back(connect_to(servers[static_cast<std::size_t>(i) % servers.size()]));
        request_api_versions(sockets_.back());
    }
}

Connections::~Connections() {
    for (const int fd : sockets_) ::close(fd);
}

} // namespace bench
