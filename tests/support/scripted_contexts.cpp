#include "support/scripted_contexts.h"

#include "ui/core/bridge/clock.h"

namespace support {

ScriptedExternalSession::ScriptedExternalSession(const api::Context& context,
                                                 const api::ClusterLayout& layout)
    : cluster(layout, ""), bootstrap_(context.bootstrap_servers) {
    external.context = context.name;
    external.read_only = context.read_only;
    external.production = context.production;
    external.security_protocol = "SASL_SSL";
    external.sasl_mechanism = "SCRAM-SHA-512";

    cluster.set_epoch(ui::wallMs() - 60'000);
    cluster.replicate();
}

void ScriptedExternalSession::connect() {
    using enum api::DataKind;
    external.kafka_version = external.uses_zookeeper ? "2.8" : "3.9";
    for (const api::DataKind kind :
         {metadata, offsets, log_sizes, topic_configs, groups, reassignments, quorum}) {
        external.data[kind] = {api::Availability::available, {}, ui::wallMs() - 2000, 60'000};
    }
    cluster.submit(api::StartCluster{});
}

api::RequestId ScriptedExternalSession::submit(api::Command command) {
    if (const auto* safety = command.get_if<api::SetSafety>()) {
        external.read_only = safety->read_only;
        external.production = safety->production;
        publish();
    }
    if (const auto* wanted = command.get_if<api::SetPollingFocus>()) focus = *wanted;
    return cluster.submit(std::move(command));
}

api::Batch ScriptedExternalSession::drain() {
    api::Batch batch = cluster.drain();
    if (batch.cluster) {
        row_ = *batch.cluster;

        api::ClusterRow& row = *batch.cluster;
        row.name = external.context;
        row.bootstrap = bootstrap_;
        row.external = external;
        row.layout = {};
        row.security = {};
        row.capabilities.local_cluster = false;
        if (row.state == api::ClusterState::stopped) row.state = api::ClusterState::starting;
    }

    batch.links.clear();
    if (external.uses_zookeeper || row_.state != api::ClusterState::running) batch.controllers.clear();
    if (row_.state != api::ClusterState::running) {
        batch.brokers.clear();
        batch.azs.clear();
    }

    for (api::AzRow& az : batch.azs) az.subnet.clear();
    for (api::BrokerRow& broker : batch.brokers) {
        broker.address = "b-" + std::to_string(broker.id) + ".kafka.example.com:9096";
        broker.clients.clear();
        broker.bytes_out_rate = 0;
        broker.disk_size = 0;
    }

    for (api::ControllerRow& controller : batch.controllers) {
        controller.address.clear();
        if (combined_controllers)
            controller.id -= 100;
        else
            controller.az.clear(); // Kafka reports no rack for a dedicated controller.
    }
    return batch;
}

ScriptedContexts::ScriptedContexts() : layout(*api::preset("ha")) {
    for (api::AzLayout& az : layout.azs) az.name = "eu-west-1" + az.name;
}

bool ScriptedContexts::report(const api::ConnectionStepResult& result) {
    if (!test_owner_) return false;
    on_step_(result);
    return true;
}

ui::ContextPort ScriptedContexts::port() {
    ui::ContextPort port;
    port.list = [this](QStringList* errors) -> base::Result<std::vector<api::Context>> {
        if (errors) *errors << damaged;

        std::vector<api::Context> all;
        for (const auto& [name, context] : saved) {
            api::Context& listed = all.emplace_back(context);
            for (const char* key : {"sasl.jaas.config", "sasl.password"})
                if (listed.properties.erase(key) > 0) listed.secret_keys.emplace_back(key);
        }
        return all;
    };

    port.save = [this](api::Context context, const api::Context&, QObject*,
                       const ui::ResultCallback<void>& done) {
        if (!save_failure.empty()) return done(base::Error{kafka::ErrorCode::invalid_request, save_failure});
        for (const std::string& key : std::exchange(context.secret_keys, {}))
            context.properties.emplace(key, saved.at(context.name).properties.at(key));
        saved[context.name] = context;
        done({});
    };

    port.remove = [this](const QString& name, QObject*, const ui::ResultCallback<void>& done) {
        saved.erase(name.toStdString());
        done({});
    };
    port.importFile = [this](const QString&) -> base::Result<api::Context> { return importable; };

    port.test = [this](const api::Context& context, QObject* owner, ui::ContextPort::StepCallback on_step) {
        tested = context;
        test_owner_ = owner;
        on_step_ = std::move(on_step);
    };

    port.open = [this](const api::Context& context) -> std::unique_ptr<api::Session> {
        auto opened = std::make_unique<ScriptedExternalSession>(context, layout);
        session_ = opened.get();
        ++sessions_opened;
        return opened;
    };

    port.awsProfiles = [] { return QStringList{QStringLiteral("default"), QStringLiteral("payments")}; };
    port.awsRegion = [](const QString&) { return QStringLiteral("eu-west-1"); };
    port.listMskClusters = [this](const QString&, const QString&, QObject*, const auto& done) {
        done(msk_clusters);
    };

    return port;
}

api::Context sample_context(const std::string& name) {
    api::Context context;
    context.name = name;
    context.bootstrap_servers = "b-1.kafka.example.com:9096,b-2.kafka.example.com:9096";
    context.properties = {{"security.protocol", "SASL_SSL"},
                          {"sasl.mechanism", "SCRAM-SHA-512"},
                          {"sasl.jaas.config",
                           "org.apache.kafka.common.security.scram.ScramLoginModule required "
                           "username=\"alice\" password=\"hunter2\";"},
                          {"client.id", "operations"}};

    return context;
}

} // namespace support
