// ripariumctl serve: runs a cluster in the foreground.

#include "api/rows/remote_store.h"
#include "app/ctl/cluster_runner.h"
#include "app/ctl/cluster_selection.h"
#include "app/ctl/commands/aws/account_client.h"
#include "app/ctl/commands/aws/cluster_account.h"
#include "app/ctl/commands/run.h"
#include "app/ctl/features/containers/container_mode.h"
#include "app/ctl/layouts.h"
#include "app/ctl/listeners.h"
#include "app/ctl/table.h"
#include "base/enum_names.h"
#include "base/log.h"
#include "features/containers/container_network.h"
#include "platform/descriptor.h"
#include "platform/shutdown.h"
#include "platform/signals.h"
#include "session/local/control/default_port.h"
#include "session/local/security/approval_scan.h"
#include "session/local/snapshots/snapshot_file.h"
#include "session/local/topology/data_format.h"
#include "session/local/topology/document.h"
#include "session/local/topology/node_list.h"
#include "session/local/topology/timings.h"

#include <algorithm>
#include <charconv>
#include <cstring>
#include <fmt/format.h>
#include <iostream>

namespace ctl {

using base::Error;
using base::ErrorCategory;

namespace {

std::optional<int> parse_thread_count(std::string_view text) {
    constexpr int max_loops = 64;
    int loops = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), loops);
    if (error != std::errc{} || end != text.data() + text.size() || loops < 1 || loops > max_loops)
        return std::nullopt;
    return loops;
}

struct Arguments {
    ServeOptions serve_options;
    local::EmbeddedOptions options;
    std::shared_ptr<containers::ContainerStartup> container; ///< Null without --container.
    std::optional<ClusterAccountOptions> aws;
};

void approve_serve_options(const Invocation& call, api::ListenerReach reach,
                           const std::filesystem::path& data_dir) {
    const bool opens_ports = call.has("--reach") && reach != api::ListenerReach::machine;
    const auto store = remote_store_options(call);
    std::optional<api::Approval> advertised;
    for (const std::string& setting : call.values("--config")) {
        if (const std::size_t equals = setting.find('='); !advertised) {
            advertised = local::advertised_approval(
                data_dir, {{setting.substr(0, equals), setting.substr(equals + 1)}});
        }
    }

    if (data_dir.empty() || !(opens_ports || store || advertised || call.has("--connect"))) return;
    // An unapproved symbolic link would pass the approvals to another folder. The start reports the link.
    if (!local::check_safe_to_write(data_dir)) return;

    if (opens_ports) local::ApprovalStore().grant(local::reach_approval(data_dir, reach));
    if (advertised) local::ApprovalStore().grant(*advertised);
    if (store) local::ApprovalStore().grant(local::remote_store_approval(data_dir, *store));
    if (call.has("--connect")) local::ApprovalStore().grant(local::connectors_approval(data_dir));
}

void apply_storage_options(const Invocation& call, api::ClusterLayout& layout) {
    layout.enforce_volume_size |= call.has("--enforce-volume-size");
    if (const auto store = remote_store_options(call)) layout.tiered_storage = store;
    if (call.has("--tiered-storage") && !layout.tiered_storage) layout.tiered_storage.emplace();
    api::follow_remote_storage_switch(layout);
}

/// Applies the options to the layout that the data folder has kept.
void override_layout(const Invocation& call, const containers::ContainerStartup* container,
                     api::ClusterLayout& kept_layout) {
    api::ClusterLayout wanted = kept_layout;
    if (container) container->apply(wanted);
    if (auto amended = parse_serve_options(call, wanted, {})) wanted = std::move(amended->layout);

    if (const auto minimum = wanted.broker_config.find("min.insync.replicas");
        minimum != wanted.broker_config.end() &&
        std::ranges::count(kept_layout.broker_config, *minimum) == 0) {
        base::log::warn(
            "app",
            "{0} applies only at a cluster's first start. Run 'ripariumctl config set cluster {0}={1}'",
            minimum->first, minimum->second);
    }
    kept_layout = std::move(wanted);
}

/// Sets `arguments.aws` if --aws or the document's iam section asks for an account.
void configure_account(const Invocation& call, Arguments& arguments) {
    const std::filesystem::path& file = arguments.options.document;
    const auto declared = unwrap(file.empty() ? local::DeclaredIam() : local::load_iam_section(file));
    if (!call.has("--aws") && !declared.is_present) {
        if (!call.has("--placeholders")) return;
        throw Failure("--placeholders requires --aws.");
    }

    arguments.options.applies_iam_section = true;
    ClusterAccountOptions& account = arguments.aws.emplace();
    if (!file.empty()) account.declared = declared;
    account.placeholders = call.has("--placeholders");
    const auto reach = arguments.container ? api::ListenerReach::network : api::ListenerReach::machine;
    arguments.options.entry_points.push_back(api::aws_entry_point(reach));

    if (!arguments.container) {
        if (call.has("--aws")) arguments.options.adapt_defaults = listener_defaults(call);
        return;
    }
    if (arguments.container->token().empty()) {
        throw Failure(
            "In a container, the AWS endpoint needs RIPARIUM_TOKEN as the root's secret key. Create "
            "one with 'openssl rand -hex 16'.");
    }
    if (file.empty() && !call.has("--preset"))
        throw Failure("In a container, --aws needs a layout. Add --preset single, or a cluster file.");

    account.address = "0.0.0.0";
    account.published = arguments.options.published;
    account.port_blocks = containers::port_blocks_beside(account.published);
    account.port = gateway::AccountOptions::default_port;
    account.root_key = iam::Credentials{"riparium", arguments.container->token(), {}};
}

Arguments parse_serve(const Invocation& call) {
    Arguments arguments;
    const auto preset = call.value("--preset");
    const std::string file = call.arguments.empty() ? "" : call.arguments[0];
    auto& data_dir = arguments.options.data_dir;
    data_dir = call.value("--data-dir").value_or("");
    arguments.options.default_port = local::DefaultPortPolicy::if_unowned;

    auto& container = arguments.container;
    if (call.has("--container")) {
        container = std::make_shared<containers::ContainerStartup>();
        configure_container(call, *container, arguments.options);
        if (container->config().is_controller_only) return arguments;
    }

    if ((preset && !file.empty()) || (!preset && file.empty() && data_dir.empty()))
        throw UsageError("serve requires --preset NAME, a cluster file, or the --data-dir of a cluster.");
    if (!preset && file.empty() && !container) { // Resolve it as the other commands do.
        data_dir = unwrap<UsageError>(named_data_dir_of(call));
    }

    auto layout = unwrap(preset          ? api::preset(*preset)
                         : !file.empty() ? local::load_document(file)
                         : container     ? container->single_broker_layout()
                                         : local::load_stored_layout(data_dir));
    if (container) container->start_from(layout);

    arguments.serve_options =
        unwrap<UsageError>(parse_serve_options(call, std::move(layout), base::log::Level::info));

    arguments.options.loops = arguments.serve_options.loops;
    arguments.options.open_monitoring = call.has("--metrics");
    arguments.options.document = file;
    configure_account(call, arguments);
    arguments.options.override_layout = std::bind_front(override_layout, std::cref(call), container.get());
    arguments.options.master_key = call.value("--master-key").value_or("");

    if (call.has("--connect") && !file.empty()) {
        for (const api::Approval& approval : local::declared_connector_approvals(file))
            local::ApprovalStore().grant(approval);
    }

    if (!file.empty() && data_dir.empty()) data_dir = local::default_data_dir(file);
    unwrap(local::check_folder_format(data_dir));

    approve_serve_options(call, arguments.serve_options.layout.listeners.reach, data_dir);
    return arguments;
}

/// A client with default settings would otherwise reach another cluster's data unnoticed.
void warn_of_default_port_owner(const api::ClusterRow& cluster) {
    if (!cluster.layout->listeners.plaintext) return; // The port needs that listener.

    const auto owner = local::DefaultPortFile().owner();
    if (std::error_code error; cluster.default_port.chosen || !owner || !exists(owner->data_dir, error))
        return;

    base::log::warn("cluster",
                    "localhost:9092 belongs to the cluster in {}. Connect to this one at {}, or run "
                    "'ripariumctl cluster use-default-port --data-dir {}'.",
                    owner->data_dir.string(), cluster.bootstrap, cluster.data_dir);
}

/// Runs until the cluster has stopped.
void serve_until_stopped(ClusterRunner& runner, containers::ContainerStartup* container,
                         std::optional<ClusterAccount>& account, int signals) {
    bool printed = false;
    bool stopping = false;
    platform::Watch waits[] = {{signals}, {runner.update_fd()}};
    for (;;) {
        if (platform::wait_readable(waits, platform::no_timeout) < 0) continue;
        if (waits[0].is_ready) {
            if (const auto signal = platform::read_signal(signals); signal && !stopping) {
                stopping = true;
                platform::begin_shutdown();
                base::log::info("app", "SIG{}: stopping the cluster", platform::signal_name(signal->number));
                runner.stop();
            }
        }
        if (!waits[1].is_ready) continue;
        runner.drain_updates();
        const api::ClusterRow& cluster = runner.cluster();

        if (runner.is_ready() && !printed) {
            printed = true;
            if (account) unwrap(account->open());
            if (container) unwrap(container->on_ready(cluster, runner.first_broker_id(), RIPARIUM_VERSION));
            if (!container) warn_of_default_port_owner(cluster);
            std::cout << (account ? base::json_text(account->ready_line()) : runner.ready_line()) << '\n'
                      << (container ? container->started_lines() : "") << std::flush;
        }

        if (cluster.state == api::ClusterState::failed) {
            throw Failure(cluster.failure +
                          (cluster.addresses_taken ? " To do so, pass --new-addresses." : ""));
        }
        // A signal, the window or `ripariumctl cluster stop` may have stopped it, even during the start.
        if (runner.has_stopped()) return;
    }
}

/// Unpacks --snapshot, and makes `call` start that folder. Releasing the result deletes a temporary one.
std::shared_ptr<void> unpack_snapshot(Invocation& call) {
    if (call.has("--preset") || !call.arguments.empty() || call.has("--container"))
        throw UsageError("serve takes --snapshot instead of --preset, a cluster file and --container.");

    std::shared_ptr<void> cleanup;
    if (!call.has("--data-dir")) {
        const std::filesystem::path folder = unwrap(make_temporary_folder());
        cleanup = {nullptr, [folder](void*) { remove_temporary_cluster(folder); }};
        call.options.emplace_back("--data-dir", folder);
    }
    unwrap(local::import_snapshot(*call.value("--snapshot"), *call.value("--data-dir")));
    return cleanup;
}

void serve(const Invocation& given) {
    Invocation call = with_preset_variable(given);
    const auto temporary_folder = call.has("--snapshot") ? unpack_snapshot(call) : nullptr;
    auto arguments = parse_serve(call);
    base::log::start(arguments.serve_options.level);
    if (arguments.container && arguments.container->config().is_controller_only) {
        idle_as_controller(*arguments.container);
        return;
    }

    // Block the signals before any thread starts, so that they arrive only through the queue.
    const int signals = platform::open_signal_queue(platform::termination_signals());
    if (signals < 0) throw Failure("no file descriptors left; raise 'ulimit -n'.");

    platform::start_shutdown_watchdog({SIGINT, SIGTERM});
    if (arguments.container)
        unwrap(arguments.container->provision(arguments.serve_options.layout, arguments.options));
    ClusterRunner runner(arguments.serve_options.layout, arguments.options);
    std::optional<ClusterAccount> account;
    if (arguments.aws) account.emplace(runner, arguments.options.data_dir, *arguments.aws);
    runner.start(call.has("--new-addresses"));
    const auto step = platform::shutdown_step("the cluster");
    // A failure is printed before the cluster stops.
    const int code =
        exit_code_of([&] { serve_until_stopped(runner, arguments.container.get(), account, signals); });
    platform::begin_shutdown();
    exit_if_failed(code);
}

} // namespace

Commands serve_commands() {
    const Option master_key_option{
        "--master-key", "FILE", "Encrypt data at rest with the master key in this file (created if missing)"};
    return {
        {"serve", "[FILE]", "Run a cluster in the foreground", Target::no_cluster, serve,
         with_feature_options(
             {{"--preset", "single|dev|ha|ha6",
               "Cluster layout: 1 broker, 3 brokers in 1 AZ, 3 brokers in 3 AZs, or 6 brokers in 3 AZs"},
              {"--data-dir", "DIR",
               "Persist the cluster's data, configs, brokers and addresses in DIR. "
               "Without FILE or --preset, restart the cluster stored there"},
              {"--snapshot", "FILE", "Create the cluster from an exported snapshot"},
              {"--container", "",
               "Listen on all addresses, and read KAFKA_* variables like the image apache/kafka. "
               "With authentication, open plaintext only if it is named. "
               "With RIPARIUM_TOKEN, accept `cluster attach` on port 9099"},
              {"--aws", "",
               "Start an AWS endpoint that enforces IAM, and open the IAM listener instead of plaintext. "
               "A cluster file with an iam section implies it"},
              placeholders_option,
              {"--metrics", "",
               "Open Prometheus ports 11001 and 11002 on every broker for this run; "
               "`metrics open` makes it permanent"},
              {"--new-addresses", "",
               "Move the cluster to new addresses permanently; use it if another program has taken one"}},
             &Feature::layout_options,
             {listeners_option,
              inter_broker_option,
              reach_option,
              master_key_option,
              broker_config_option,
              timings_option,
              threads_option,
              tiered_storage_option,
              remote_store_option,
              s3_endpoint_option,
              s3_region_option,
              s3_profile_option,
              enforce_volume_size_option,
              {"--log-level", log_levels, "Log level for standard error (default: info)"}}),
         "FILE is a cluster file in JSON or YAML. "
         "Its topics, seeds, users, ACLs and quotas are created before the cluster is ready. "
         "Without --data-dir, the data is stored next to that file, "
         "and a preset uses a temporary folder that is deleted on exit. "
         "One line of JSON is printed when the cluster is ready. SIGTERM or SIGINT stops it cleanly.\n"
         "  ripariumctl serve --preset ha --data-dir shop.data"},
    };
}

std::optional<api::RemoteStoreConfig> remote_store_options(const Invocation& call) {
    api::RemoteStoreConfig store{
        call.value("--remote-store").value_or(""), call.value("--s3-endpoint").value_or(""),
        call.value("--s3-region").value_or(""), call.value("--s3-profile").value_or("")};
    if (store == api::RemoteStoreConfig() && !call.has("--remote-store")) return std::nullopt;

    // A mistyped URL and a "~" that the shell did not expand stay as they are, so that validation rejects
    // them.
    const bool is_path = store.location.find(":/") == std::string::npos && !store.location.starts_with('~');
    if (std::error_code error; !store.location.empty() && is_path) {
        store.location =
            (std::filesystem::absolute(store.location, error) / "").lexically_normal().parent_path();
    }
    return store;
}

base::Result<ServeOptions> parse_serve_options(const Invocation& call, api::ClusterLayout layout,
                                               base::log::Level level) {
    ServeOptions serve_options;
    serve_options.layout = std::move(layout);
    serve_options.level = level;
    for (const Feature& feature : all_features())
        if (feature.adapt_settings) feature.adapt_settings(call, serve_options.layout.features);

    if (const auto text = call.value("--threads")) {
        const auto loops = parse_thread_count(*text);
        if (!loops) return Error(ErrorCategory::invalid_argument, "--threads must be a number from 1 to 64.");
        serve_options.loops = *loops;
    }

    if (const auto text = call.value("--log-level")) {
        serve_options.level =
            base::parse_enum<base::log::Level>(base::log::log_level_names, *text).value_or(level);
    }
    if (const auto timings = call.value("--timings")) {
        local::use_timings(*timings == "kafka" ? local::Timings::kafka : local::Timings::fast,
                           serve_options.layout);
    }

    for (const std::string& setting : call.values("--config")) {
        const auto equals = setting.find('=');
        if (equals == std::string::npos || equals == 0) {
            return Error(
                ErrorCategory::invalid_argument,
                fmt::format("--config must be a broker config, e.g. num.partitions=6, not {}.", setting));
        }
        serve_options.layout.broker_config[setting.substr(0, equals)] = setting.substr(equals + 1);
    }

    apply_storage_options(call, serve_options.layout);

    // Validate the layout as a document, because it may be saved as one.
    if (const auto sound = local::parse_document(local::print_document(serve_options.layout)); !sound)
        return sound.error();
    if (const auto listeners = apply_listener_options(call, serve_options.layout.listeners); !listeners)
        return listeners.error();
    return serve_options;
}

} // namespace ctl
