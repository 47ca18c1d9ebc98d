#include "session/local/topology/kafka_export.h"

#include "base/properties.h"
#include "kafka/metadata/configs/configs.h"
#include "kafka/node/identity.h"
#include "platform/posix_disk.h"
#include "platform/private_files.h"
#include "session/local/data_dir.h"
#include "session/local/security/at_rest.h"
#include "session/local/security/secrets.h"
#include "session/local/snapshots/snapshot_store.h"
#include "session/local/topology/metadata_scan.h"
#include "session/local/topology/timings.h"

#include <algorithm>
#include <fmt/ranges.h>

namespace local {

namespace fs = std::filesystem;
using base::Error;
using base::ErrorCategory;
using base::Result;

namespace {

/// The short timings of a local cluster are not exported, because JVM garbage collection pauses would fence
/// brokers. Tiered storage is turned off, because Apache Kafka includes no remote store.
bool is_local_only(std::string_view key) {
    return key == "metadata.log.max.record.bytes.between.snapshots" || key == "replica.fetch.wait.max.ms" ||
           key == "remote.log.storage.system.enable" || key == metadata::custom_listeners_key ||
           std::ranges::count(fast_timings(), key, &TimingSetting::key) > 0;
}

using Properties = std::map<std::string, std::string, std::less<>>;

bool is_secured(const NodeList& list) {
    return list.layout && is_in_cluster_tls(*list.layout);
}

/// The configuration with which Riparium ran the node.
node::Config config_of(const NodeList& list, const NodeList::Node& node, const fs::path& data_dir) {
    node::Config config;
    config.id = base::BrokerId(node.ref.id);
    config.rack = node.az;
    config.endpoint = node.endpoint;
    config.folder = data_dir / node.name;

    for (const NodeList::Node& entry : list.nodes) {
        if (entry.ref.kind == api::NodeKind::controller)
            config.controllers.push_back({base::BrokerId(entry.ref.id), entry.endpoint});
    }
    if (is_secured(list)) configure_listeners(config, *list.layout);
    return config;
}

/// Makes Riparium's defaults, which are MSK's, explicit where Apache Kafka's differ.
Properties settings_of(const NodeList& list) {
    const auto brokers = std::ranges::count(list.nodes, api::NodeKind::broker,
                                            [](const NodeList::Node& node) { return node.ref.kind; });
    const std::string replicas = std::to_string(std::min<std::ptrdiff_t>(3, brokers));
    const std::string in_sync = brokers >= 3 ? "2" : "1";

    Properties settings{
        {"auto.create.topics.enable", "false"},
        {"num.io.threads", "8"},
        {"num.network.threads", "5"},
        {"num.replica.fetchers", "2"},
        {"offsets.topic.replication.factor", replicas},
        {"transaction.state.log.replication.factor", replicas},
        {"transaction.state.log.min.isr", in_sync},
        {"share.coordinator.state.topic.replication.factor", replicas},
        {"share.coordinator.state.topic.min.isr", in_sync},
    };
    for (const auto& [key, value] : list.settings)
        if (!is_local_only(key)) settings[key] = value;
    return settings;
}

void add_scram_login_configs(Properties& settings) {
    constexpr std::pair<const char*, const char*> modules[] = {{"SCRAM-SHA-512", "scram-sha-512"},
                                                               {"SCRAM-SHA-256", "scram-sha-256"}};

    // Kafka's other mechanisms need classes and passwords in its configuration, as the README explains.
    const std::string wanted = settings["sasl.enabled.mechanisms"];
    const bool named = wanted.find("SCRAM") != std::string::npos;

    std::vector<std::string> enabled;
    for (const auto& [mechanism, key] : modules) {
        if (named && wanted.find(mechanism) == std::string::npos) continue;
        enabled.emplace_back(mechanism);
        for (const char* listener : {"sasl_ssl", "sasl_plaintext"}) {
            settings[fmt::format("listener.name.{}.{}.sasl.jaas.config", listener, key)] =
                "org.apache.kafka.common.security.scram.ScramLoginModule required;";
        }
    }

    settings["sasl.enabled.mechanisms"] = fmt::format("{}", fmt::join(enabled, ","));
}

/// Kafka identifies nodes by their certificate subjects, which are listed as super users.
void add_security(Properties& settings, const NodeList& list, const NodeList::Node& node,
                  const fs::path& data_dir) {
    constexpr const char* client_auth[] = {"none", "requested", "required"};
    const api::ListenerPlan& plan = list.layout->listeners;
    const fs::path folder = fs::absolute(data_dir);

    settings["authorizer.class.name"] = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
    settings.try_emplace("allow.everyone.if.no.acl.found", "true");
    std::string& admins = settings["super.users"];
    for (const NodeList::Node& entry : list.nodes)
        admins += (admins.empty() ? "User:CN=" : ";User:CN=") + entry.name;

    settings["ssl.keystore.type"] = settings["ssl.truststore.type"] = "PEM";
    settings["ssl.keystore.location"] = folder / kafka_export_folder / (node.name + ".served.pem");
    settings["ssl.truststore.location"] = folder / "security/ca.pem";

    const base::SystemClock clock;
    if (const Secrets secrets(folder, clock); secrets.client_authorities() != secrets.authority())
        settings["listener.name.ssl.ssl.truststore.location"] = secrets.client_authorities();
    settings["listener.name.ssl.ssl.client.auth"] = client_auth[static_cast<std::size_t>(plan.certificate)];

    for (const std::string inner : {"listener.name.controller.", "listener.name.replication_secure."}) {
        settings[inner + "ssl.keystore.location"] = folder / kafka_export_folder / (node.name + ".pem");
        settings[inner + "ssl.client.auth"] = "required";
        settings[inner + "ssl.principal.mapping.rules"] = "DEFAULT";
    }

    if (plan.scram || plan.sasl_plaintext) add_scram_login_configs(settings);
}

/// Kafka needs a key and its certificate in one file.
Result<> write_key_stores(const NodeList& list, const fs::path& data_dir) {
    const base::SystemClock clock;
    Secrets secrets(data_dir, clock);
    if (const auto ready = secrets.prepare(); !ready) return ready;

    for (const NodeList::Node& node : list.nodes) {
        const std::vector<std::string> names{node.endpoint.host, "localhost"};
        for (const auto& [end, files] :
             {std::pair{".pem", secrets.node(node.name, names)},
              std::pair{".served.pem", secrets.server_certificate(node.name, names)}}) {
            if (!files) return files.error();
            const auto key = platform::read_private_file(files->key),
                       certificates = platform::read_private_file(files->certificates);
            if (!key || !certificates) return key ? certificates.error() : key.error();
            if (auto done = platform::write_private_file(data_dir / kafka_export_folder / (node.name + end),
                                                         crypto::extract_private_key(*key) + *certificates);
                !done)
                return done;
        }
    }

    return {};
}

std::string readme(const NodeList& list, const fs::path& folder) {
    std::string text = fmt::format(
        "# {} on Apache Kafka\n\nEach file here starts one node of the cluster as Apache Kafka 4.x, on the "
        "folders, addresses and ids that it\nhad in Riparium. Topics, configurations and records are where "
        "they are: nothing is copied.\n\nKeep the Riparium cluster stopped. Controllers first, each in a "
        "terminal or service of its own:\n\n",
        list.cluster);
    for (const api::NodeKind kind : {api::NodeKind::controller, api::NodeKind::broker}) {
        for (const NodeList::Node& node : list.nodes) {
            if (node.ref.kind == kind) {
                text += fmt::format("    bin/kafka-server-start.sh {}\n",
                                    (folder / (node.name + ".properties")).string());
            }
        }
    }

    text += "\nThe folders need no formatting: kafka-storage.sh is not to be run on them. Timeouts that "
            "Riparium shortens to show\nfaults at once are left to Kafka's defaults. Take a copy of the "
            "data folder first if you may want to come back.\n";

    if (is_secured(list)) {
        text += "\nListeners, users, certificates and ACLs still apply. Nodes use TLS with each other and "
                "are super users.\nApache Kafka does not check revoked certificates: deny those principals "
                "with ACLs. Authentication mechanisms\nother than SCRAM must be configured manually.\n";
    }
    if (list.layout &&
        (list.layout->network_rules || list.layout->listeners.reach != api::ListenerReach::machine)) {
        text += "\nNetwork rules and the addresses for containers or the network are not exported: every "
                "program on this machine\ncan connect, and no other.\n";
    }
    return text;
}

std::string tiered_storage_readme(const NodeList& list, const std::vector<std::string>& topics) {
    if (topics.empty() || list.nodes.empty()) return {};

    std::string text = "\n## Tiered topics\n\nTheir remote segments were copied back to every replica. "
                       "Apache Kafka runs without tiered storage "
                       "and ignores\nlocal retention. If you start the cluster in Riparium again, it "
                       "offloads them again, so repeat the export.\n\n"
                       "Kafka serves these topics, but logs an error for each and refuses changes to its "
                       "configuration until you run:\n\n";
    const net::Endpoint& broker = list.nodes.front().endpoint;
    for (const std::string& topic : topics) {
        text +=
            fmt::format("    bin/kafka-configs.sh --bootstrap-server {}:{} --alter --topic {} --add-config "
                        "remote.storage.enable=false,remote.log.delete.on.disable=true\n",
                        broker.host, broker.port, topic);
    }

    return text + "\nThat deletes no records. Delete the remote store yourself when you no longer need it.\n";
}

/// nodes.json is untrusted (decision 0053): its name and settings must pass the checks of a document.
Result<> check_exported_values(const NodeList& list, const fs::path& data_dir) {
    const auto invalid = [&](std::string_view why) {
        return Error(
            ErrorCategory::invalid_config,
            fmt::format("{} cannot be exported ({}). Correct the cluster's configuration and start it once.",
                        (data_dir / node_list_name).string(), why));
    };

    if (std::ranges::count(api::problems_of(api::ClusterLayout{.name = list.cluster}), "name",
                           &api::LayoutProblem::path) > 0)
        return invalid(fmt::format("invalid cluster name {:?}", list.cluster));
    if (const auto valid = metadata::validate_static_broker_configs(settings_of(list)); !valid)
        return invalid(valid.error().detail);
    return {};
}

Result<> check_node_folders(platform::Disk& disk, const NodeList& list, const fs::path& data_dir) {
    for (const NodeList::Node& node : list.nodes) {
        if (!disk.exists(data_dir / node.name / "meta.properties")) {
            return Error(
                ErrorCategory::io,
                fmt::format("{} is missing: the cluster never started completely, or the folder was removed.",
                            (data_dir / node.name).string()));
        }
    }
    return {};
}

Result<> check_kafka_can_start(platform::Disk& disk, const NodeList& list, const fs::path& data_dir) {
    if (const auto complete = check_node_folders(disk, list, data_dir); !complete) return complete.error();

    if (disk.exists(data_dir / keyring_file)) {
        return Error(ErrorCategory::invalid_argument,
                     fmt::format("{} is encrypted, and Apache Kafka cannot read it. Pass --master-key FILE "
                                 "to decrypt it first, as `ripariumctl cluster decrypt` does.",
                                 data_dir.string()));
    }
    if (list.layout && list.layout->listeners.iam) {
        return Error(ErrorCategory::invalid_argument,
                     "Apache Kafka does not support IAM authentication. Disable that listener first, and "
                     "move its clients to SCRAM or mTLS.");
    }

    for (const std::string& user : scram_users(disk, data_dir)) {
        if (is_node_principal(user)) {
            return Error(ErrorCategory::invalid_argument,
                         fmt::format("Apache Kafka would treat the user {} as a node, which is a super user. "
                                     "Remove that user first.",
                                     user));
        }
    }
    return {};
}

} // namespace

std::string server_properties(const NodeList& list, const NodeList::Node& node, const fs::path& data_dir) {
    std::string text =
        fmt::format("# {} of {}, written by Riparium for Apache Kafka 4.x.\n", node.name, list.cluster);

    const auto add = [&text](std::string_view key, const std::string& value) {
        text += fmt::format("{}={}\n", key, base::property_value(value));
    };

    const bool is_broker = node.ref.kind == api::NodeKind::broker;
    for (const auto& [key, value] : node::identity_settings(config_of(list, node, data_dir), is_broker))
        add(key, value);
    text += "\n";

    Properties settings = settings_of(list);
    if (is_secured(list)) add_security(settings, list, node, data_dir);
    for (const auto& [key, value] : settings) add(key, value);
    return text;
}

Result<api::ExportKafkaResponse> write_kafka_export(platform::Disk& disk, const fs::path& data_dir,
                                                    const RestoreOptions& options) {
    auto list = load_node_list(disk, data_dir);
    if (!list) return list.error();
    if (const auto valid = check_exported_values(*list, data_dir); !valid) return valid.error();

    const auto lock = DataDir(disk, data_dir).lock();
    if (!lock) {
        return Error(ErrorCategory::invalid_argument,
                     fmt::format("The cluster on {} is running or being changed. Stop it first. Cause: {}",
                                 data_dir.string(), lock.error().detail));
    }
    if (const auto supported = check_kafka_can_start(disk, *list, data_dir); !supported)
        return supported.error();

    if (!SnapshotStore(data_dir).list().empty()) {
        return Error(ErrorCategory::refused,
                     "Apache Kafka would append to the segments that this cluster shares "
                     "with its snapshots. Delete the snapshots first.");
    }

    const auto tiered_topics = restore_remote_segments(disk, data_dir, options);
    if (!tiered_topics) return tiered_topics.error();

    const fs::path folder = fs::absolute(data_dir / kafka_export_folder);
    if (const auto made = disk.make_folder(folder); !made) return made.error();

    if (list->layout) {
        // With an authorizer, Kafka's nodes must authenticate to each other.
        api::ListenerPlan& plan = list->layout->listeners;
        plan.in_cluster_tls = plan.in_cluster_tls || plan.tls || plan.scram || plan.sasl_plaintext ||
                              list->settings.contains("allow.everyone.if.no.acl.found") ||
                              has_acls(disk, data_dir);
    }
    if (is_secured(*list))
        if (const auto written = write_key_stores(*list, data_dir); !written) return written.error();

    api::ExportKafkaResponse response;
    response.folder = folder.string();
    const auto write = [&](const std::string& name, const std::string& content) {
        response.files.push_back((folder / name).string());
        return platform::write_private_file(folder / name, content); // settings may be secret
    };

    for (const NodeList::Node& node : list->nodes) {
        if (const auto done = write(node.name + ".properties", server_properties(*list, node, data_dir));
            !done)
            return done.error();
    }
    if (const auto done =
            write("README.md", readme(*list, folder) + tiered_storage_readme(*list, *tiered_topics));
        !done)
        return done.error();
    return response;
}

Result<api::ExportKafkaResponse> write_kafka_export(const fs::path& data_dir, const RestoreOptions& options) {
    platform::PosixDisk disk;
    return write_kafka_export(disk, data_dir, options);
}

} // namespace local
