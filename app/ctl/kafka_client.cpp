#include "app/ctl/kafka_client.h"

#include "app/ctl/blocking_session.h"
#include "app/ctl/external/production_guard.h"
#include "app/ctl/output.h"
#include "base/rng.h"
#include "session/contexts/client_options.h"
#include "session/contexts/cluster_identity.h"
#include "session/contexts/context_store.h"

#include <fmt/format.h>

namespace ctl {

namespace {

base::Result<BrokerAccess, int> external_access(const Invocation& call, const api::Context& selected,
                                                const Impacts& impacts) {
    if (const auto allowed = check_impacts(call, selected, impacts); !allowed)
        return report_failure(allowed.error().detail);
    if (!impacts.empty()) announce_context(call);

    // The session names the step that fails, whereas the client would only retry until its timeout.
    const BlockingSession cluster(call);
    if (!cluster) return cluster.exit_code();
    const std::string& cluster_id = cluster.rows().cluster.cluster_id;
    for (const api::Impact& impact : impacts) {
        if (const auto allowed = contexts::check_other_contexts(selected, cluster.rows(), impact.effect);
            !allowed)
            return report_failure(allowed.error().detail);
    }

    auto context = contexts::ContextStore().with_secrets(selected);
    if (!context) return report_failure(context.error().detail);
    return BrokerAccess{{}, std::nullopt, std::move(*context), cluster_id};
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

base::Result<BrokerAccess, int> broker_access_of(const Invocation& call, const Impacts& impacts) {
    if (const auto selection = select_cluster(call); selection && selection->context)
        return external_access(call, *selection->context, impacts);

    const BlockingSession cluster(call, BlockingSession::Rows::with);
    if (!cluster) return cluster.exit_code();

    const api::ClusterRow& row = cluster.rows().cluster;
    auto bootstrap = net::parse_bootstrap(row.bootstrap);
    if (!bootstrap) return report_failure(fmt::format("The cluster on {} is not ready yet.", row.data_dir));

    auto owner = local::load_admin_connection(row.data_dir);
    if (!owner) return report_failure(owner.error().detail);
    return BrokerAccess{std::move(*bootstrap), std::move(*owner), std::nullopt, row.cluster_id, row.data_dir};
}

base::Result<std::unique_ptr<client::WaitingClient>, int> connect_client(const Invocation& call,
                                                                         const Impacts& impacts) {
    const auto access = broker_access_of(call, impacts);
    if (!access) return access.error();

    auto options = client_options_of(*access);
    if (!options) return report_failure(options.error().detail);

    options->operation_timeout = call.timeout.value_or(std::chrono::seconds(20));
    options->metadata_timeout = std::chrono::seconds(5);
    options->missing_topic_timeout = std::chrono::milliseconds(500);
    if (!access->context || !access->context->properties.contains("client.id"))
        options->connection.client_id = command_line_client_id();
    // Otherwise every run would send its first record without a key to the same partition.
    options->first_partition = static_cast<std::uint32_t>(base::Rng::from_system().next());

    return std::make_unique<client::WaitingClient>(std::move(*options));
}

} // namespace ctl
