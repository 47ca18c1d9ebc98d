#include "app/ctl/features/containers/container_mode.h"

#include "api/commands/lifecycle_commands.h"
#include "api/commands/security_commands.h"
#include "api/commands/topic_commands.h"
#include "app/ctl/input_file.h"
#include "app/ctl/listeners.h"
#include "base/json/members.h"
#include "base/log.h"
#include "base/rng.h"
#include "base/text.h"
#include "features/containers/container_files.h"
#include "features/containers/container_folders.h"
#include "features/containers/container_network.h"
#include "platform/files.h"
#include "platform/private_files.h"
#include "platform/process.h"
#include "platform/signals.h"
#include "platform/thread.h"
#include "session/local/control/remote_access.h"
#include "session/local/security/approval_scan.h"
#include "session/local/topology/document.h"
#include "session/local/topology/node_list.h"

#include <fmt/format.h>
#include <fstream>
#include <iostream>

namespace ctl {

namespace {

constexpr const char* environment_names_file = "environment.json";

base::Error container_error(std::string message) {
    return {base::ErrorCategory::invalid_config, std::move(message)};
}

} // namespace

base::Result<std::string> read_token() {
    const char* const value = std::getenv("RIPARIUM_TOKEN");
    std::string text = value ? value : "";
    if (const char* const file = std::getenv("RIPARIUM_TOKEN_FILE"); file && text.empty())
        if (const auto read = containers::read_mounted_file(file, text); !read) return read.error();

    const std::string token(base::trimmed(text));
    if (token.empty() || token.size() >= net::min_token_length) return token;
    return container_error(
        fmt::format("RIPARIUM_TOKEN needs at least {} characters. Create one with 'openssl rand -hex 16'.",
                    net::min_token_length));
}

Invocation with_preset_variable(Invocation call) {
    const char* const preset = std::getenv("RIPARIUM_PRESET");
    if (preset && *preset && call.has("--container") && !call.has("--preset") && call.arguments.empty())
        call.options.emplace_back("--preset", preset);
    return call;
}

base::Result<> ContainerMode::configure(const Invocation& call, local::EmbeddedOptions& options) {
    if (call.has("--reach"))
        return container_error("--container publishes its own listeners. Remove --reach.");
    auto config = containers::read_container_environment(call.has("--preset") || !call.arguments.empty());
    auto token = config ? read_token() : config.error();
    if (!token) return token.error();

    config_ = std::move(*config);
    token_ = std::move(*token);
    if (config_.is_controller_only) return {};

    if (call.has("--listeners") && (config_.plan || config_.certificate)) {
        return container_error(
            "--listeners needs --preset or a cluster file, and replaces KAFKA_LISTENERS, "
            "KAFKA_ADVERTISED_LISTENERS and KAFKA_SSL_CLIENT_AUTH. Use either it or the variables.");
    }
    platform::unset_variable("RIPARIUM_TOKEN"); // Keeps it out of what helpers log about their environment.

    if (options.data_dir.empty()) containers::select_data_volume(config_);
    if (!config_.membership.evidence.empty())
        return container_error(containers::several_brokers_error(config_));

    if (auto bound = containers::bind_to_container_network(config_.listeners, config_.broker_id); !bound)
        return bound;

    // A volume can hold other files, such as lost+found.
    if (options.data_dir.empty()) options.data_dir = std::filesystem::path(config_.log_dir) / "riparium";
    data_dir_ = options.data_dir;
    containers::restore_private_modes(data_dir_);

    options.published = config_.listeners;
    options.adapt_defaults = listener_defaults(call, config_.certificate);
    if (!token_.empty()) {
        options.entry_points.push_back(
            {"attach", api::ListenerReach::network, api::Authentication::token, api::Rights::owner});
    }
    if (std::error_code error; !config_.keeps_stored_id || !exists(data_dir_ / local::node_list_name, error))
        options.cluster_id = config_.cluster_id;
    options.default_port = local::DefaultPortPolicy::never;

    if (auto usable = prepare_volume(); !usable) return usable;
    if (const auto approval = local::advertised_approval(data_dir_, config_.broker_config))
        local::ApprovalStore().grant(*approval);

    for (const std::string& warning : config_.warnings) std::cerr << "Warning: " << warning << '\n';
    return {};
}

void ContainerMode::idle_as_controller() {
    const platform::Descriptor signals(platform::open_signal_queue(platform::termination_signals()));
    if (config_.controller_listener) controller_port_.emplace(config_.controller_listener->port);
    platform::set_thread_name("idle-controller"); // The image's health check looks for this name.

    std::cerr
        << "Warning: This container is idle, because Riparium runs the controller in the broker's container. "
           "You can remove this service.\n";
    std::cout << base::json_text(base::JsonObject{{"state", "idle"}}) << '\n'
              << started_lines() << std::flush;
    while (signals && platform::wait_readable(signals.get(), platform::no_timeout) <= 0) continue;
}

base::Result<> ContainerMode::prepare_volume() {
    const std::filesystem::path volume = data_dir_.parent_path();
    std::error_code error;
    create_directories(data_dir_, error);
    if (!error && !platform::can_access(data_dir_, platform::Access::all))
        error.assign(errno, std::generic_category());
    if (error == std::errc::read_only_file_system) {
        return container_error(
            fmt::format("{} is read-only. Mount a writable volume there.", volume.string()));
    }
    if (error) {
        return container_error(
            fmt::format("The user {0} cannot write to {1}: {2}. Run 'chown -R {0}' on the volume, or add "
                        "'user: root' to the service. In Kubernetes, set fsGroup.",
                        platform::user_id(), data_dir_.string(), error.message()));
    }

    if (auto safe = local::check_safe_to_write(data_dir_); !safe) return safe;
    remove(data_dir_ / containers::ready_marker, error);

    // `cluster attach` listens on the same addresses, so avoid the low ranges that the host's own clusters
    // take.
    if (!exists(data_dir_ / local::node_list_name, error))
        first_range_ = 100 + static_cast<std::int32_t>(base::Rng::from_system().below(150));

    const auto text = read_input_file(data_dir_ / environment_names_file, 1);
    const base::JsonObject names = base::parse_object(text ? *text : "").value_or(base::JsonObject());
    removed_keys_ = base::texts_at(names, "broker_config");
    removed_users_ = base::texts_at(names, "users");
    std::erase_if(removed_keys_,
                  [this](const std::string& key) { return config_.broker_config.contains(key); });
    std::erase_if(removed_users_,
                  [this](const std::string& user) { return config_.passwords.contains(user); });

    return save_names();
}

base::Result<> ContainerMode::save_names() const {
    const auto with_keys = [](std::vector<std::string> names,
                              const std::map<std::string, std::string>& values) {
        for (const auto& [name, value] : values) names.push_back(name);
        return base::array_of(names);
    };

    const std::string text =
        base::json_text(base::JsonObject{{"broker_config", with_keys(removed_keys_, config_.broker_config)},
                                         {"users", with_keys(removed_users_, config_.passwords)}});

    // An unchanged container must also start on a full volume.
    if (const auto stored = read_input_file(data_dir_ / environment_names_file, 1); stored && *stored == text)
        return {};
    return platform::write_private_file(data_dir_ / environment_names_file, text);
}

api::ClusterLayout ContainerMode::single_broker_layout() const {
    api::ClusterLayout layout = *api::preset("single");
    layout.name = "kafka";
    layout.azs.front().brokers.front().id = config_.broker_id;
    return layout;
}

void ContainerMode::start_from(api::ClusterLayout& declared) {
    declared_ = declared;
    apply(declared);
}

void ContainerMode::apply(api::ClusterLayout& layout) const {
    for (const std::string& key : removed_keys_) {
        layout.broker_config.erase(key);
        if (declared_.broker_config.contains(key))
            layout.broker_config[key] = declared_.broker_config.at(key);
    }
    for (const auto& [key, value] : config_.broker_config) layout.broker_config[key] = value;

    api::ListenerPlan& plan = layout.listeners;
    const api::ClientCertificate certificate = config_.certificate.value_or(plan.certificate);
    plan = config_.plan.value_or(plan);
    if (plan.tls) plan.certificate = certificate;
    plan.in_cluster_tls |= declared_.listeners.in_cluster_tls;
    plan.reach = api::ListenerReach::machine;

    if (layout.address_range == 0) layout.address_range = first_range_;
}

base::Result<> ContainerMode::provision(const api::ClusterLayout& layout, local::EmbeddedOptions options) {
    if (removed_users_.empty() && config_.passwords.empty() && config_.topics.empty()) return {};

    options.published.clear();
    options.entry_points.clear();
    ClusterRunner runner(layout, options);
    if (auto started = runner.execute(api::StartCluster{}); !started) return started;

    for (const std::string& user : std::exchange(removed_users_, {})) {
        if (auto removed = runner.execute(api::RemoveUser{user});
            !removed && !removed.error().is(base::ErrorCategory::not_found))
            return removed;
    }
    for (const auto& [user, password] : config_.passwords) {
        for (const auto mechanism : {api::ScramMechanism::sha_256, api::ScramMechanism::sha_512}) {
            if (const auto created = runner.execute(api::SetUser{user, password, mechanism}); !created) {
                return container_error(
                    fmt::format("Cannot create the user {}: {}", user, created.error().detail));
            }
        }
    }

    for (const auto& [name, partitions, replicas, configs] : config_.topics) {
        const auto created =
            runner.execute(api::CreateTopics{{api::NewTopic{name, partitions, replicas, configs}}});
        if (!created && created.error().code != kafka::ErrorCode::topic_already_exists)
            base::log::warn("app", "Cannot create the topic {}: {}", name, created.error().detail);
    }
    return {};
}

base::Result<> ContainerMode::on_ready(const ClusterRunner& runner) {
    removed_keys_.clear();
    if (auto saved = save_names(); !saved) return saved;

    if (!token_.empty()) {
        auto opened = local::open_remote_access(data_dir_, token_, RIPARIUM_VERSION);
        if (!opened) return opened.error();
        remote_access_ = std::move(*opened);
    }

    const std::int32_t broker = runner.first_broker_id();
    for (const local::PublishedListener& listener : config_.listeners) {
        const metadata::ListenerAddress &bound = listener.bound, &advertised = listener.advertised;
        if (runner.cluster().security.plan.is_open(listener.kind)) {
            base::log::info("app", "{} listens on port {}, and advertises {}:{}", bound.name,
                            bound.port_of(broker), advertised.host_of(broker), advertised.port_of(broker));
        }
    }

    if (config_.controller_listener) controller_port_.emplace(config_.controller_listener->port);
    if (!containers::is_in_volume(data_dir_)) {
        base::log::info("app", "To keep the data beyond this container, mount a volume at {}",
                        data_dir_.parent_path().string());
    }

    const std::ofstream marker(data_dir_ / containers::ready_marker);
    return {};
}

std::string ContainerMode::started_lines() const {
    return fmt::format("[KafkaServer id={0}] started (kafka.server.KafkaServer)\n"
                       "Transitioning from RECOVERY to RUNNING\n"
                       "[KafkaRaftServer nodeId={0}] Kafka Server started (kafka.server.KafkaRaftServer)\n",
                       config_.node_id);
}

} // namespace ctl
