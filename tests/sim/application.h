#pragma once
// Simulated client processes, which know only what brokers respond. A process can crash or freeze, and can
// resume after it was replaced. Workers divide the partitions of "orders" in a consumer group.

#include "sim/application_checks.h"

namespace sim {

class Application {
public:
    Application(Cluster& cluster, ApplicationChecks& checks, HostId host)
        : cluster_(cluster), world_(cluster.world), checks_(checks), host_(host) {}
    virtual ~Application() = default;

    void start();
    void stop();
    HostId host() const { return host_; }
    bool running() const { return running_; }
    /// Stops starting new work.
    void quiesce() { quiescing_ = true; }

protected:
    virtual void begin() = 0;

    /// Sends a request to the last known leader of a partition. `serve` runs on that broker and `on_response`
    /// runs here exactly once. A lost or timed-out request yields NETWORK_EXCEPTION. If `late` is true, the
    /// broker may still serve the request after the timeout.
    template <class Response>
    void send_request(const Key& key, const std::function<void(BrokerHost&, const Reply<Response>&)>& serve,
                      const Reply<Response>& on_response, bool late = false);
    void later(Duration pause, std::function<void()> action) {
        world_.on(host_, world_.now() + pause, std::move(action));
    }
    Key key(std::string_view topic, std::int32_t partition = 0) const;
    std::int32_t partitions_of(std::string_view topic) const;

    Cluster& cluster_;
    World& world_;
    ApplicationChecks& checks_;
    HostId host_;
    bool quiescing_ = false;

private:
    HostId target(const Key& key);

    bool running_ = false;
    std::map<Key, HostId> leaders_;
};

template <class Response>
void Application::send_request(const Key& key,
                               const std::function<void(BrokerHost&, const Reply<Response>&)>& serve,
                               const Reply<Response>& on_response, bool late) {
    constexpr Duration request_timeout = ms(1200);

    const auto completed = std::make_shared<bool>(false);
    const auto complete = [this, key, completed, on_response](kafka::ErrorCode code, const Response& response,
                                                              HostId leader) {
        if (std::exchange(*completed, true)) return;
        if (code != kafka::ErrorCode::none) leaders_[key] = leader;
        on_response(code, response);
    };
    const auto lost = [complete] { complete(kafka::ErrorCode::network_exception, {}, -1); };

    BrokerHost& broker = *cluster_.brokers.at(target(key));
    const auto served = [this, key, completed, complete, serve, late, &broker](const Network::Call& call) {
        // The client has closed the connection, so the broker never reads the request.
        if (*completed && !late) return;
        serve(broker, [this, key, complete, call, &broker](kafka::ErrorCode code, const Response& response) {
            cluster_.network.reply(call, [complete, code, response, leader = broker.leader_hint(key)] {
                complete(code, response, leader);
            });
        });
    };

    cluster_.network.call(host_, broker.host(), served, lost);
    later(request_timeout, lost);
}

/// Reads the partitions of "orders" that its group assigns to it.
class Worker : public Application {
public:
    Worker(Cluster& cluster, ApplicationChecks& checks, HostId host, std::string group)
        : Application(cluster, checks, host), group_(std::move(group)) {}

    const std::string& group() const { return group_; }
    const std::map<std::int32_t, std::int64_t>& positions() const { return positions_; }

protected:
    Key coordinator() const;
    /// Builds a commit request for the current generation or member epoch.
    wire::OffsetCommitRequest commit_request(std::int32_t partition, std::int64_t offset) const;
    /// Advances in one assigned partition and commits the offset. REQUIRES: a partition is assigned.
    void read_and_commit(const std::function<void(kafka::ErrorCode)>& committed);

    std::string group_;
    std::string id_;
    std::int32_t generation_ = -1;
    std::map<std::int32_t, std::int64_t> positions_;
    /// The position reached, by generation and partition. It can be ahead of the committed offset.
    std::map<std::pair<std::int32_t, std::int32_t>, std::int64_t> reached_;
};

/// A member of a classic consumer group, which rebalances through JoinGroup and SyncGroup.
class Member : public Worker {
public:
    using Worker::Worker;

protected:
    void begin() override;
    void join();
    /// Fetches the committed offsets of the assigned partitions.
    void find_positions();
    /// Called when the member has its assignment and its positions.
    virtual void assigned() = 0;
    /// True if the group is rebalancing or has removed this member, which must rejoin before it continues.
    bool must_join() const { return must_join_; }
    void refused(kafka::ErrorCode code);

private:
    void joined(const wire::JoinGroupResponse& joined);
    void on_assignment(const wire::SyncGroupResponse& synced);
    void send_heartbeat(std::int32_t generation);

    std::vector<std::int32_t> assignment_;
    bool must_join_ = false;
    std::uint64_t heartbeat_id_ = 0;
};

/// A classic group member that reads and commits offsets.
class Reader final : public Member {
public:
    using Member::Member;

private:
    void assigned() override { work(); }
    void work();
};

} // namespace sim
