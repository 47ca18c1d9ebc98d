#include "features/pipelines/topic_lookup.h"

#include "kafka/client/admin/groups.h"
#include "kafka/client/login_provider.h"
#include "kafka/client/position_check.h"
#include "kafka/security/sasl_tokens.h"
#include "session/contexts/client_options.h"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>

namespace pipelines {
namespace {

class SourceTokenProvider final : public client::LoginProvider {
public:
    explicit SourceTokenProvider(std::function<std::string()> token) : token_(std::move(token)) {}

    std::string mechanism() const override { return "OAUTHBEARER"; }
    void begin_login(const net::Endpoint&, Callback callback) override {
        callback(std::shared_ptr<security::SaslClient>(security::oauthbearer_client(token_())));
    }
    void on_rejected() override {}

private:
    const std::function<std::string()> token_;
};

base::Result<client::ClusterOptions> lookup_options(const SourceConnection& connection,
                                                    const std::string& client_id) {
    api::Context context{.bootstrap_servers = connection.bootstrap_servers,
                         .properties = connection.properties};
    if (connection.iam_token) context.properties["security.protocol"] = "SSL"; // The login is added below.

    auto options = contexts::client_options(context);
    if (!options) return options;

    if (connection.iam_token)
        options->connection.login_provider = std::make_shared<SourceTokenProvider>(connection.iam_token);
    options->connection.cluster_id = connection.cluster_id;
    options->connection.client_id = client_id;
    options->connection.requires_own_server = connection.requires_own_server;
    options->connection.is_admitted = connection.is_admitted;

    options->operation_timeout = options->connection.request_timeout = std::chrono::seconds(5);
    options->missing_topic_timeout = std::chrono::milliseconds(200);

    return options;
}

client::Awaitable<base::Result<StartOffsets>> list_start_offsets(client::ClusterClient& cluster,
                                                                 std::vector<std::string> topics,
                                                                 std::optional<base::TimestampMs> time) {
    StartOffsets starts;
    const std::vector<std::int32_t> all_partitions;
    for (const std::string& topic : topics) {
        // The ID is read first. If the topic is recreated meanwhile, the offsets do not apply to the new one.
        const std::vector<std::string> names(1, topic);
        const auto metadata = co_await cluster.metadata(names);
        if (!metadata && metadata.error().code != kafka::ErrorCode::unknown_topic_or_partition)
            co_return metadata.error();
        if (!metadata || metadata->topics.empty()) continue;

        // The ends are read next, so that a record that arrives between the two requests is not skipped.
        const auto ends = co_await cluster.list_offsets(topic, all_partitions, client::latest, true);
        if (!ends) co_return ends.error();

        std::vector<StartOffset>& offsets = starts[metadata->topics[0].id.text()];
        for (const client::PartitionOffset& end : *ends) offsets.push_back({end.offset, end.leader_epoch});

        if (!time) continue;
        const auto by_time = co_await cluster.list_offsets(topic, all_partitions, *time, true);
        if (!by_time) co_return by_time.error();
        for (std::size_t i = 0; i < std::min(offsets.size(), by_time->size()); ++i)
            if ((*by_time)[i].offset >= 0) offsets[i].offset = (*by_time)[i].offset;
    }

    co_return starts;
}

client::Awaitable<base::Result<client::PositionCheck>>
check_one_position(client::ClusterClient& cluster, std::string topic, client::LogPosition position) {
    const std::vector<client::LogPosition> positions(1, position);
    const auto checks = co_await client::check_positions_once(cluster.state(), topic, positions);
    if (!checks) co_return checks.error();
    co_return checks->at(position.partition);
}

} // namespace

struct TopicLookup::State {
    /// Empty until its operation has finished.
    template <class T>
    using Outcome = std::shared_ptr<std::optional<base::Result<T>>>;

    template <class T>
    Outcome<T> start(client::Awaitable<base::Result<T>> operation) {
        auto outcome = std::make_shared<std::optional<base::Result<T>>>();

        boost::asio::co_spawn(context, std::move(operation),
                              [outcome](const std::exception_ptr& thrown, base::Result<T> result) {
                                  if (thrown) {
                                      result = base::Error(base::ErrorCategory::other,
                                                           "An unexpected error occurred.");
                                  }
                                  outcome->emplace(std::move(result));
                              });

        return outcome;
    }

    void wait_until(const std::function<bool()>& is_done, base::Duration timeout) {
        const auto deadline = std::chrono::steady_clock::now() + timeout;
        context.restart();
        context.poll();
        while (!is_done() && context.run_one_until(deadline) > 0) {
        }
    }

    template <class T>
    bool wait(const Outcome<T>& outcome, base::Duration timeout) {
        wait_until([&] { return outcome->has_value(); }, timeout);
        return outcome->has_value();
    }

    std::vector<std::string> topics;
    base::Error invalid_settings; ///< Why there is no `cluster`.
    base::SystemClock clock;
    boost::asio::io_context context{1};
    std::optional<client::ClusterClient> cluster;
    Outcome<client::Metadata> metadata; ///< Null unless ids() has an unfinished request.
    std::map<TopicPartition, std::int32_t> leader_epochs;
};

TopicLookup::TopicLookup(const SourceConnection& connection, const std::string& client_id,
                         std::vector<std::string> topics)
    : state_(std::make_unique<State>()) {
    state_->topics = std::move(topics);
    if (auto options = lookup_options(connection, client_id))
        state_->cluster.emplace(state_->context, state_->clock, std::move(*options));
    else
        state_->invalid_settings = options.error();
}

TopicLookup::~TopicLookup() {
    // Running coroutines finish once their connections are closed.
    if (state_->cluster) state_->cluster->close();
    state_->context.restart();
    state_->context.poll();
}

std::optional<base::Result<TopicIds>> TopicLookup::ids(base::Duration timeout) {
    if (!state_->cluster) return base::Result<TopicIds>(state_->invalid_settings);

    if (!state_->metadata) state_->metadata = state_->start(state_->cluster->metadata(state_->topics));
    if (!state_->wait(state_->metadata, timeout)) return std::nullopt;

    const auto metadata = std::move(**std::exchange(state_->metadata, {}));
    if (!metadata) return base::Result<TopicIds>(metadata.error());

    TopicIds found{metadata->cluster_id, {}};
    for (const client::Topic& topic : metadata->topics) {
        found.by_name[topic.name] = topic.id.text();
        for (const client::Partition& partition : topic.partitions)
            state_->leader_epochs[{topic.name, partition.index}] = partition.leader_epoch;
    }

    return base::Result<TopicIds>(std::move(found));
}

base::Result<StartOffsets> TopicLookup::start_offsets(std::optional<base::TimestampMs> time,
                                                      const std::stop_token& stop) {
    if (!state_->cluster) return state_->invalid_settings;
    const auto outcome = state_->start(list_start_offsets(*state_->cluster, state_->topics, time));
    while (!state_->wait(outcome, std::chrono::milliseconds(50)))
        if (stop.stop_requested()) return base::cancelled_error();
    return std::move(**outcome);
}

std::int32_t TopicLookup::leader_epoch(const TopicPartition& partition) const {
    const auto found = state_->leader_epochs.find(partition);
    return found == state_->leader_epochs.end() ? -1 : found->second;
}

base::Result<std::map<TopicPartition, client::LogPosition>> TopicLookup::commits(const std::string& group,
                                                                                 base::Duration timeout) {
    if (!state_->cluster) return state_->invalid_settings;

    const auto outcome = state_->start(client::group_offsets(*state_->cluster, group));
    if (!state_->wait(outcome, timeout))
        return base::Error(kafka::ErrorCode::request_timed_out, "The group's coordinator does not respond.");
    const auto& offsets = **outcome;
    if (!offsets) return offsets.error();

    std::map<TopicPartition, client::LogPosition> positions;
    for (const client::GroupOffset& commit : *offsets)
        positions[{commit.topic, commit.partition}] = {commit.partition, commit.offset, commit.leader_epoch};
    return positions;
}

TopicLookup::PendingCheck TopicLookup::start_check(const std::string& topic,
                                                   const client::LogPosition& position) {
    return state_->start(check_one_position(*state_->cluster, topic, position));
}

void TopicLookup::wait_until(const std::function<bool()>& is_done, base::Duration timeout) {
    state_->wait_until(is_done, timeout);
}

base::Result<> add_cluster_id_check(SourceConnection& connection, const std::string& client_id) {
    if (connection.cluster_id.empty()) return {};
    const auto options = lookup_options(connection, client_id);
    if (!options) return options.error();

    const auto verification = std::make_shared<const client::ConnectionOptions>(options->connection);
    connection.verification = [verification] { return verification; };
    return {};
}

SourceProblem lookup_problem(const base::Error& error) {
    switch (error.code) {
    case kafka::ErrorCode::sasl_authentication_failed:
    case kafka::ErrorCode::invalid_config:
        return {SourceProblem::Kind::authentication, error.detail};
    case kafka::ErrorCode::topic_authorization_failed:
        return {SourceProblem::Kind::authorization, error.detail};
    case kafka::ErrorCode::unknown_topic_or_partition:
        return {SourceProblem::Kind::missing_topic, error.detail};
    default:
        return {SourceProblem::Kind::connection, error.detail,
                error.code == kafka::ErrorCode::inconsistent_cluster_id};
    }
}

} // namespace pipelines
