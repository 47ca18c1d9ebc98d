#include "session/local/services/workload_service.h"

#include "base/log.h"
#include "session/router/schema_fetcher.h"

namespace local {

WorkloadService::WorkloadService(ClusterContext& cluster, SecurityService& security)
    : cluster_(cluster), security_(security),
      load_generators_(
          cluster.feed, [&cluster](api::EventBody event) { cluster.state.event(std::move(event)); },
          cluster.options.load_generator_niceness) {}

void WorkloadService::register_commands(router::CommandRouter& router) {
    const router::SchemaFetcher schemas{router, cluster_.responder};
    router.add<api::StartLoadGenerators>(
        cluster_.when_running(),
        [this, schemas](api::RequestId request_id, const api::StartLoadGenerators& command) {
            schemas.start_with_schema(request_id, command.plan,
                                      [this, command](const api::SchemaResponse* schema) {
                                          if (auto running = cluster_.when_running()(); !running)
                                              return running;
                                          return load_generators_.start(command, bootstrap_, schema);
                                      });
        });
    router.add_immediate<api::ControlLoadGenerator>({}, [this](const api::ControlLoadGenerator& command) {
        return load_generators_.apply_control(command, bootstrap_);
    });
}

/// Load generators use the plaintext listener. Without one they use the inter-broker listener, with the
/// owner's certificate.
void WorkloadService::update_client_config() {
    bootstrap_ = cluster_.row.bootstrap;
    load_generators_.set_security({});
    if (cluster_.layout.listeners.plaintext) return;
    auto tls_settings = security_.tls().admin_client_settings();
    if (!tls_settings)
        return base::log::warn("cluster", "load generators cannot connect: {}", tls_settings.error().detail);
    bootstrap_ = bootstrap_of(cluster_.plan.brokers, node::nodes_listener);
    load_generators_.set_security(std::move(*tls_settings));
}

} // namespace local
