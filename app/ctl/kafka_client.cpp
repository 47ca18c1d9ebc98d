#include "app/ctl/kafka_client.h"

#include "api/commands/session_commands.h"
#include "app/ctl/blocking_session.h"
#include "app/ctl/external/production_guard.h"
#include "app/ctl/output.h"
#include "app/ctl/progress.h"
#include "app/direct_change.h"
#include "base/rng.h"
#include "io/net/ssh_tunnel.h"
#include "kafka/client/bootstrap.h"
#include "session/contexts/client_options.h"
#include "session/contexts/client_properties.h"
#include "session/contexts/cluster_identity.h"
#include "session/contexts/connection_check.h"
#include "session/contexts/context_store.h"

#include <fmt/format.h>
#include <future>
#include <set>

namespace ctl {

namespace {

std::optional<app::DirectChange> client_change;
api::ChangeOutcome outcome_on_failure = api::ChangeOutcome::unknown;

void record_client_change(const Invocation& call, const BrokerAccess& access, const Impacts& impacts) {
    if (impacts.empty()) return;

    std::set<std::string> names;
    for (const api::Impact& impact : impacts) names.insert(impact.names.begin(), impact.names.end());
    if (names.empty() && !call.arguments.empty()) names.insert(call.arguments.front());

    const char* action = "StartLoadGenerators";
    if (call.command_name == "produce") {
        action = "ProduceRecords";
        outcome_on_failure = api::ChangeOutcome::failed;
    }
    if (call.command_name == "consume") action = "ConsumeInGroup";
    client_change.emplace(access.data_dir, access.cluster_id, action,
                          std::vector(names.begin(), names.end()));
}

std::unique_ptr<client::WaitingClient> make_client(const Invocation& call, const BrokerAccess& access) {
    auto options = unwrap(client_options_of(access));

    options.shares_connections = true;
    options.operation_timeout = call.timeout.value_or(std::chrono::seconds(20));
    options.metadata_timeout = std::chrono::seconds(5);
    options.missing_topic_timeout = std::chrono::milliseconds(500);
    if (!access.context || !access.context->properties.contains("client.id"))
        options.connection.client_id = command_line_client_id();
    // Otherwise every run would send its first record without a key to the same partition.
    options.first_partition = static_cast<std::uint32_t>(base::Rng::from_system().next());

    return std::make_unique<client::WaitingClient>(std::move(options));
}

/// If the first attempt is slow or fails, the connection test runs, so that the error names the step.
base::Result<client::ReachedCluster> reach_or_diagnose(const Invocation& call, api::Context context,
                                                       client::WaitingClient& client) {
    DelayedProgress progress("Connecting to " + context.bootstrap_servers);
    contexts::await_credentials(client->options(), {}, call.timeout);

    const auto began = std::chrono::steady_clock::now();
    const auto deadline = began + call.timeout.value_or(std::chrono::seconds(10));

    std::stop_source ends_test;
    std::promise<void> needs_test;
    context.properties["client.id"] = client->options().connection.client_id;
    auto test = std::async(std::launch::async, [&, wake = needs_test.get_future()] {
        wake.wait_for(contexts::diagnosis_delay);
        return ends_test.stop_requested() ? ""
                                          : contexts::describe_failed_step(context, ends_test.get_token());
    });

    auto reached = client.wait(client::reach_cluster(*client, deadline - began));
    const bool is_explained = !reached && reached.error().code == kafka::ErrorCode::inconsistent_cluster_id;
    if (reached || is_explained) ends_test.request_stop();
    needs_test.set_value();

    const bool is_in_time = test.wait_until(deadline) == std::future_status::ready;
    ends_test.request_stop();
    const std::string cause = test.get();
    if (reached || is_explained) return reached;
    if (!cause.empty()) return base::Error(reached.error().code, cause);

    // The test has passed, so the failure may be over.
    if (is_in_time)
        reached = client.wait(client::reach_cluster(*client, deadline - std::chrono::steady_clock::now()));
    if (reached) return reached;
    return base::Error(reached.error().code, contexts::describe_connection_error(context, reached.error()));
}

/// Connects, and applies the guards of a session. It completes `access`.
std::unique_ptr<client::WaitingClient> connect_external(const Invocation& call, const api::Context& selected,
                                                        const Impacts& impacts, BrokerAccess& access) {
    unwrap(check_impacts(call, selected, impacts));
    if (!impacts.empty()) announce_context(call);

    auto context = unwrap(contexts::ContextStore().with_secrets(selected));
    access.context = context;
    net::await_ssh(selected.ssh_host, {}); // The connection reports a failure.

    auto client = make_client(call, access);
    const auto reached = unwrap(reach_or_diagnose(call, context, *client));

    access.cluster_id = reached.brokers.cluster_id.value_or("");
    unwrap(contexts::check_cluster_id(selected, access.cluster_id));

    std::vector<std::string> advertised;
    for (const auto& broker : reached.brokers.brokers)
        advertised.push_back(net::Endpoint(broker.host, static_cast<std::uint16_t>(broker.port)).text());
    for (const api::Impact& impact : impacts)
        unwrap(contexts::check_other_contexts(selected, access.cluster_id, advertised, impact.effect));

    record_client_change(call, access, impacts);
    return client;
}

BrokerAccess local_access(const BlockingSession& cluster) {
    const api::ClusterRow& row = cluster.rows().cluster;
    auto bootstrap = net::parse_bootstrap(row.bootstrap);
    if (!bootstrap) throw Failure(fmt::format("The cluster on {} is not ready yet.", row.data_dir));

    auto owner = unwrap(local::load_admin_connection(row.data_dir));
    return BrokerAccess{std::move(*bootstrap), std::move(owner), std::nullopt, row.cluster_id, row.data_dir};
}

} // namespace

base::Result<client::ClusterOptions> client_options_of(const BrokerAccess& access) {
    if (access.context) {
        auto options = contexts::client_options(*access.context);
        if (options) options->connection.cluster_id = access.cluster_id;
        return options;
    }

    client::ClusterOptions options;
    options.connection.cluster_id = access.cluster_id;
    options.bootstrap = access.owner ? access.owner->bootstrap : access.bootstrap;
    options.current_brokers =
        std::bind_front(local::load_broker_endpoints, access.data_dir, access.owner.has_value());
    if (access.owner) options.connection.tls = access.owner->tls;
    options.connection.connect_timeout = std::chrono::seconds(2);
    return options;
}

BrokerAccess broker_access_of(const Invocation& call, const Impacts& impacts) {
    if (const auto selection = select_cluster(call); selection && selection->context) {
        BrokerAccess access;
        connect_external(call, *selection->context, impacts, access);
        return access;
    }

    BrokerAccess access = local_access(BlockingSession(call, BlockingSession::Rows::with));
    record_client_change(call, access, impacts);
    return access;
}

void note_client_write() {
    outcome_on_failure = api::ChangeOutcome::partial;
}

void record_client_outcome(bool has_succeeded) {
    if (client_change)
        client_change->finish(has_succeeded ? api::ChangeOutcome::succeeded : outcome_on_failure);
    client_change.reset();
}

std::unique_ptr<client::WaitingClient> connect_client(const Invocation& call, const Impacts& impacts) {
    const auto selection = select_cluster(call);
    if (!selection || !selection->context) return make_client(call, broker_access_of(call, impacts));

    const auto job =
        call.command_name == "consume" ? contexts::RecordJob::consume : contexts::RecordJob::produce;
    const auto has_option = std::bind_front(&Invocation::has, &call);
    unwrap<UsageError>(contexts::check_record_properties(*selection->context, job, has_option));

    BrokerAccess access;
    auto client = connect_external(call, *selection->context, impacts, access);
    client::connect_ahead(**client);
    return client;
}

std::unique_ptr<client::WaitingClient> connect_reader(const Invocation& call,
                                                      const ClusterSelection& cluster) {
    if (!cluster.context) {
        BlockingSession session(cluster, BlockingSession::Rows::with,
                                call.timeout.value_or(std::chrono::seconds(20)));
        unwrap(session.request(api::Ping{}));
        return make_client(call, local_access(session));
    }

    BrokerAccess access;
    auto client = connect_external(call, *cluster.context, {}, access);
    client::connect_ahead(**client);
    return client;
}

std::optional<std::string> client_property(const Invocation& call, std::string_view key) {
    const auto selection = select_cluster(call);
    if (!selection || !selection->context) return std::nullopt;
    return contexts::record_property(*selection->context, key);
}

} // namespace ctl
