// ripariumctl run: a temporary cluster for one command. This process is the command's parent. It forwards
// signals, returns the command's exit code and cleans up.

#include "app/ctl/commands/run.h"
#include "api/documents/resource_diff.h"
#include "app/ctl/cluster_runner.h"
#include "app/ctl/cluster_selection.h"
#include "app/ctl/commands/aws/account_client.h"
#include "app/ctl/listeners.h"
#include "app/ctl/output.h"
#include "app/ctl/table.h"
#include "app/ctl/topic_spec.h"
#include "platform/descriptor.h"
#include "platform/files.h"
#include "platform/process.h"
#include "platform/shutdown.h"
#include "platform/signals.h"
#include "platform/sockets.h"
#include "session/local/control/cluster_registry.h"
#include "session/local/security/approval_scan.h"
#include "session/local/snapshots/snapshot_file.h"
#include "session/local/tiered/store_lifecycle.h"
#include "session/local/topology/address_registry.h"
#include "session/local/topology/document.h"
#include "session/local/topology/node_list.h"

#include <array>
#include <boost/json.hpp>
#include <cstdlib>
#include <cstring>
#include <fmt/format.h>
#include <iostream>
#include <optional>

namespace ctl {

namespace fs = std::filesystem;

namespace {

// The exit codes that shells use.
constexpr int exit_cannot_execute = 126, not_found = 127, signal_exit_base = 128;

/// Signals forwarded to the command. The terminal sends stop and continue signals to both processes.
const std::array forwarded_signals{
    SIGINT, SIGTERM, platform::sighup, platform::sigquit, platform::sigusr1, platform::sigusr2};

bool is_termination_signal(int signal) {
    return signal != platform::sigusr1 && signal != platform::sigusr2;
}

/// Fails unless the user has approved `reach` for the document's data folder.
base::Result<> check_reach(const std::string& document, api::ListenerReach reach) {
    if (reach == api::ListenerReach::machine) return {};

    const fs::path data_dir = local::default_data_dir(document);
    // A symbolic link could point to another folder and so borrow that folder's approvals.
    if (const auto safe = local::check_symlinks(data_dir); !safe) return safe;

    if (local::ApprovalStore().contains(local::reach_approval(data_dir, reach))) return {};
    return base::Error(
        base::ErrorCategory::refused,
        fmt::format("{0} opens ports beyond loopback, which is not approved. Choose with --reach, "
                    "or run 'ripariumctl approval grant {0}'.",
                    document));
}

/// Fails unless the user has approved the layout's reach and remote store, or has chosen them with options.
base::Result<> check_declared_layout(const Invocation& call, const std::string& document,
                                     const api::ClusterLayout& layout) {
    if (local::advertised_approval({}, layout.broker_config)) {
        base::Result<> approved = local::check_symlinks(local::default_data_dir(document));
        if (approved) {
            approved =
                local::check_advertised_approved(local::default_data_dir(document), layout.broker_config);
        }
        if (!approved) return approved;
    }

    if (!call.has("--reach"))
        if (auto approved = check_reach(document, layout.listeners.reach); !approved) return approved;

    if (!layout.tiered_storage || layout.tiered_storage->location.empty() || call.has("--remote-store"))
        return {};
    const fs::path data_dir = local::default_data_dir(document);
    if (auto safe = local::check_symlinks(data_dir); !safe) return safe;
    return local::check_remote_store_approved(data_dir, *layout.tiered_storage);
}

/// Fails unless the user has approved the document's connectors, or has passed --connect.
base::Result<> check_declared_connectors(const Invocation& call, const api::ClusterResources& resources) {
    if (!resources.connectors || resources.connectors->empty()) return {};

    const std::string document = *call.value("--file");
    for (const api::ConnectorSpec& connector : *resources.connectors) {
        if (!call.has("--connect") &&
            !local::ApprovalStore().contains(local::declared_connector_approval(document, connector))) {
            return base::Error(
                base::ErrorCategory::refused,
                fmt::format("{0} declares connectors, which can read and write your files. Allow them with "
                            "--connect, or run 'ripariumctl approval grant {0}'.",
                            document));
        }
    }
    return {};
}

base::Result<ClusterAccountOptions> read_account_options(const Invocation& call) {
    const auto document = call.value("--file");
    const auto declared = document ? local::load_iam_section(*document) : local::DeclaredIam();
    if (!declared) return declared.error();

    const std::string identity = call.value("--aws-identity").value_or("root");
    if (identity != "root" && !declared->identities.contains(identity)) {
        return base::Error(
            base::ErrorCategory::invalid_argument,
            fmt::format(
                "--aws-identity: no user or role is named {}. Declare it in the iam section of --file.",
                identity));
    }

    return ClusterAccountOptions{.port = 0,
                                 .declared = *declared,
                                 .identity = identity,
                                 .serves_owner_calls = true,
                                 .placeholders = call.has("--placeholders")};
}

/// `restored` is the layout of --snapshot.
base::Result<TemporaryCluster> read_plan(const Invocation& call,
                                         const std::optional<api::ClusterLayout>& restored = {}) {
    const auto preset = call.value("--preset");
    const auto document = call.value("--file");
    auto declared = document ? local::load_cluster_document(*document) : api::ClusterDocument{restored};
    if (!declared) return declared.error();

    if (preset && declared->layout) {
        return base::Error(base::ErrorCategory::invalid_argument,
                           "run takes --preset or a --file with a layout, not both.");
    }
    auto layout = declared->layout ? *declared->layout : api::preset(preset.value_or("ha"));
    if (!layout) return layout.error();

    if (const std::string ignored = api::drop_foreign_configs(declared->resources); !ignored.empty())
        std::cerr << "Warning: " << ignored << '\n';
    if (declared->resources.users) {
        for (const api::UserSpec& user : *declared->resources.users)
            std::cerr << "Note: The cluster file reads a password from $" << user.password_env << ".\n";
    }
    if (const auto fits = local::check_local_resources(declared->resources, *layout); !fits)
        return fits.error();

    if (document) {
        if (const auto approved = check_declared_layout(call, *document, *layout); !approved)
            return approved.error();
    }
    if (const auto approved = check_declared_connectors(call, declared->resources); !approved)
        return approved.error();

    local::enable_needed_features(declared->resources, *layout);
    layout->address_range = 0; // The document's cluster may be running in that range.
    auto parsed = parse_serve_options(call, std::move(*layout), base::log::Level::error);
    if (!parsed) return parsed.error();

    TemporaryCluster plan;
    plan.serve_options = std::move(*parsed);
    plan.resources = std::move(declared->resources);
    if (restored) plan.master_key = call.value("--master-key").value_or("");

    if (call.has("--aws") || call.has("--aws-identity") || local::declares_iam(plan.resources)) {
        auto account = read_account_options(call);
        if (!account) return account.error();
        plan.aws = std::move(*account);
    } else if (call.has("--placeholders")) {
        return base::Error(base::ErrorCategory::invalid_argument, "--placeholders requires --aws.");
    }

    for (const std::string& text : call.values("--topic")) {
        auto topic = parse_topic_spec(text);
        if (!topic) return topic.error();
        plan.topics.push_back(std::move(*topic));
    }
    return plan;
}

} // namespace

/// The child process that runs the cluster, and our end of the socket pair.
class ClusterProcess {
public:
    explicit ClusterProcess(const TemporaryCluster& plan) : folder_(plan.folder) {
        int ends[2] = {-1, -1};
        if (!platform::open_socket_pair(ends)) return;

        pid_ = platform::fork_process();
        if (pid_ == 0) {
            platform::close_descriptor(ends[0]);
            be_host(plan, ends[1]);
        }

        platform::close_descriptor(ends[1]);
        socket_ = ends[0];
    }
    /// The data is disposable, so kill the child without a clean shutdown and delete its folder.
    ~ClusterProcess() {
        platform::start_shutdown_watchdog({SIGTERM});
        const auto step =
            platform::shutdown_step("the deletion of " + folder_.string() + " and its remote segments");

        if (pid_ > 0 && !exited_) {
            kill_helpers();
            platform::send_signal(pid_, platform::sigkill);
            platform::wait_for_child(pid_);
        }

        if (socket_ >= 0) platform::close_descriptor(socket_);
        if (!keeps_folder_) remove_temporary_cluster(folder_);
    }
    ClusterProcess(const ClusterProcess&) = delete;
    ClusterProcess& operator=(const ClusterProcess&) = delete;

    int pid() const { return pid_; }
    int socket() const { return socket_; }
    bool has_started() const { return pid_ > 0; }
    /// Records that the child has been reaped.
    void mark_exited() { exited_ = true; }
    void keep_folder() { keeps_folder_ = true; }

    /// Returns the child's line once it is complete, or an empty string if the child has died.
    std::optional<std::string> read_line() {
        char chunk[4096];
        const std::ptrdiff_t got = platform::read_some(socket_, chunk, sizeof chunk);
        if (got <= 0) return std::string();
        line_.append(chunk, static_cast<std::size_t>(got));
        if (!line_.ends_with('\n')) return {};
        return std::exchange(line_, {});
    }

private:
    /// After the child's death, the AWS emulator would get SIGTERM and save its state into the deleted
    /// folder. Helpers are in the child's session. The leaders of their groups are watchdogs, which must
    /// stay.
    void kill_helpers() const {
        platform::send_signal(pid_, platform::sigstop); // It would restart them.
        platform::kill_session_members(pid_);
    }

    [[noreturn]] static void be_host(const TemporaryCluster& plan, int socket) {
        // Detach from the terminal, whose Ctrl+C is meant for the command, and from our standard streams.
        platform::detach_from_terminal();
        const int code = run_temporary_cluster(plan, socket);
        std::_Exit(code);
    }

    fs::path folder_;
    int pid_ = -1;
    int socket_ = -1;
    bool exited_ = false, keeps_folder_ = false;
    std::string line_;
};

namespace {

class CommandSupervisor {
public:
    CommandSupervisor(ClusterProcess& host, int signals, const platform::Signals& before)
        : cluster_process_(host), signal_fd_(signals), original_mask_(before) {}

    /// Returns the exit code.
    int run(const std::vector<std::string>& command) {
        while (!exit_code_ && line_.empty()) poll_once(platform::standard_input, false);
        if (exit_code_) return *exit_code_;

        boost::system::error_code error;
        const auto response = boost::json::parse(line_, error);
        if (error || !response.is_object()) throw Failure("The cluster process sent an invalid response.");
        const auto& info = response.as_object();
        if (info.contains("failure")) throw Failure(base::text_at(info, "failure"));

        if (command.empty()) {
            std::cout << line_ << std::flush;
            while (!exit_code_) poll_once(platform::standard_input, true);
            return *exit_code_;
        }

        export_cluster_variables(info);
        command_pid_ = spawn_command(command, original_mask_);
        while (!exit_code_) poll_once(platform::standard_input, false);
        return *exit_code_;
    }

private:
    void poll_once(int input, bool reads_input) {
        platform::Watch waits[] = {{signal_fd_},
                                   {cluster_process_died_ ? -1 : cluster_process_.socket()},
                                   {reads_input ? input : -1}};

        if (terminating_ && platform::has_shutdown_reached(platform::ShutdownStage::kill_helpers) &&
            command_pid_ > 0) {
            terminating_ = false;
            platform::send_signal(command_pid_, platform::sigkill);
            print_error("The command did not end after SIGTERM, and was killed.");
        }

        if (platform::wait_readable(waits, terminating_ ? 50 : platform::no_timeout) < 0) return;
        if (waits[0].is_ready) on_signal();
        if (waits[1].is_ready) read_from_host();

        if (!waits[2].is_ready) return;
        char chunk[4096];
        if (platform::read_some(input, chunk, sizeof chunk) <= 0) exit_code_ = 0;
    }

    void read_from_host() {
        const auto line = cluster_process_.read_line();
        if (!line) return;
        line_ = *line;
        if (!line_.empty()) return;
        cluster_process_died_ = true;
        print_error("The cluster process has died. See its output above.");
        if (command_pid_ < 0) exit_code_ = exit_failed; // Otherwise wait for the command's exit code.
    }

    void on_signal() {
        const auto received = platform::read_signal(signal_fd_);
        if (!received) return;

        const int signal = received->number;
        if (signal == platform::sigchld) return reap_children();

        if (signal == SIGTERM) { // An interactive command may survive the other signals on purpose.
            terminating_ = true;
            platform::start_shutdown_watchdog();
            platform::begin_shutdown();
        }

        if (command_pid_ < 0) {
            if (is_termination_signal(signal)) exit_code_ = signal_exit_base + signal;
        } else if (!received->is_from_terminal) { // The terminal signals the command directly.
            platform::send_signal(command_pid_, signal);
        }
    }

    void reap_children() {
        while (const auto ended = platform::poll_child(platform::any_child)) {
            if (ended->pid == cluster_process_.pid()) cluster_process_.mark_exited();
            if (ended->pid == command_pid_) exit_code_ = ended->code;
        }
    }

    ClusterProcess& cluster_process_;
    int signal_fd_;
    const platform::Signals& original_mask_;
    std::string line_;
    int command_pid_ = -1;
    bool cluster_process_died_ = false; ///< The cluster process has died.
    bool terminating_ = false;          ///< SIGTERM has arrived, and the command has not been killed yet.
    std::optional<int> exit_code_;
};

/// Unpacks the file into `folder`, which is removed if that fails.
TemporaryCluster plan_from_snapshot(const Invocation& call, const fs::path& folder) {
    const auto imported = local::import_snapshot(*call.value("--snapshot"), folder);
    const auto layout = imported ? local::load_stored_layout(folder) : imported.error();
    auto plan = layout ? read_plan(call, *layout) : layout.error();
    if (!plan) remove_temporary_cluster(folder);
    return unwrap(std::move(plan));
}

void run(const Invocation& call) {
    if (call.has("--snapshot") && (call.has("--preset") || call.has("--file")))
        throw UsageError("run takes --snapshot instead of --preset and --file.");
    if (call.has("--master-key") && !call.has("--snapshot"))
        throw UsageError("--master-key requires --snapshot.");
    auto plan = unwrap<UsageError>(read_plan(call));
    // Block signals before creating anything that would need cleanup.
    platform::Signals handled{platform::sigchld};
    for (const int signal : forwarded_signals)
        if (!platform::is_signal_ignored(signal)) handled.push_back(signal);
    const platform::Signals before = platform::block_signals(handled);

    const fs::path folder = unwrap(make_temporary_folder());
    if (call.has("--snapshot")) plan = plan_from_snapshot(call, folder);
    plan.folder = folder;
    ClusterProcess host(plan);
    const int signals = platform::open_signal_queue(handled);
    if (signals < 0 || !host.has_started())
        throw Failure("no process or file descriptor is left for a cluster; see 'ulimit -a'.");
    exit_if_failed(CommandSupervisor(host, signals, before).run(call.arguments));
}

} // namespace

Commands run_commands() {
    return {
        {"run", "[-- COMMAND...]", "Run a command against a temporary cluster", Target::no_cluster, run,
         with_feature_options(
             {{"--preset", "single|dev|ha|ha6",
               "Cluster layout: 1 broker, 3 brokers in 1 AZ, 3 brokers in 3 AZs, "
               "or 6 brokers in 3 AZs (default: ha)"},
              {"--file", "FILE",
               "Create the layout, topics, seeds, users, ACLs and quotas of a cluster file"},
              {"--snapshot", "FILE", "Start with the layout and the data of an exported snapshot"},
              {"--master-key", "FILE", "The master key of an encrypted snapshot"},
              {"--aws", "",
               "Start an AWS endpoint that enforces IAM, and open the IAM listener. "
               "A cluster file with an iam section implies it"},
              placeholders_option,
              {"--aws-identity", "NAME",
               "Give COMMAND the credentials of this user or role of the cluster file (default: root)"},
              {"--topic", "NAME:PARTITIONS",
               "Create a topic at startup, e.g. orders:6, or orders:6:3 with a replication factor", true}},
             &Feature::layout_options,
             {listeners_option,
              inter_broker_option,
              reach_option,
              broker_config_option,
              timings_option,
              threads_option,
              tiered_storage_option,
              remote_store_option,
              s3_endpoint_option,
              s3_region_option,
              s3_profile_option,
              enforce_volume_size_option,
              {"--log-level", log_levels, "Log level for standard error (default: error)"}}),
         "COMMAND receives the broker addresses in KAFKA_BOOTSTRAP_SERVERS and the data folder in "
         "RIPARIUM_DATA_DIR. "
         "ripariumctl reads both variables. "
         "With --schema-registry, SCHEMA_REGISTRY_URL is set too; with --connect, KAFKA_CONNECT_URL; "
         "and with --sql, KSQL_URL. "
         "`run` exits with COMMAND's exit code, with 128 plus the signal number if COMMAND was killed, "
         "or with 127 if it was not found. "
         "The cluster is deleted afterwards. Any number of runs can proceed in parallel.\n"
         "With --listeners, RIPARIUM_CLIENTS names a folder of client configurations, such as "
         "scram/client.properties or mtls/kcat.conf, for the user app and the certificate CN=app.\n"
         "With --aws, the AWS variables point to the local account instead of yours. "
         "MSK_CLUSTER_ARN and KAFKA_BOOTSTRAP_SERVERS_IAM name the cluster. "
         "Its CA is in RIPARIUM_CA, and is trusted through SSL_CERT_FILE, "
         "NODE_EXTRA_CA_CERTS and JAVA_TOOL_OPTIONS.\n"
         "Without COMMAND, `run` prints the addresses as one line of JSON and keeps the cluster until "
         "standard input closes. "
         "Use this to give each test a cluster that cannot outlive it.\n"
         "  ripariumctl run --topic orders:6 -- pytest\n"
         "  ripariumctl run -- sh -c 'ripariumctl fault az cut b && ./test-failover'"},
    };
}

void export_cluster_variables(const base::JsonObject& info) {
    const auto text = [&](const char* key) { return base::text_at(info, key); };

    platform::unset_variable(context_variable);
    platform::set_variable(bootstrap_variable, text("bootstrap").c_str());
    platform::set_variable(data_dir_variable, text("data_dir").c_str());

    for (const auto& [key, variable] : from_features(&Feature::run_variables)) {
        platform::unset_variable(variable); // It belongs to another cluster.
        if (info.contains(key)) platform::set_variable(variable, text(key).c_str());
    }

    if (info.contains("listeners")) {
        platform::set_variable("RIPARIUM_CLIENTS",
                               (fs::path(text("data_dir")) / client_configs_folder).c_str());
    }

    for (const auto& [name, value] : base::object_at(info, "environment")) {
        if (value.is_null())
            platform::unset_variable(std::string(name).c_str());
        else
            platform::set_variable(std::string(name).c_str(), value.as_string().c_str());
    }
}

base::Result<fs::path> make_temporary_folder() {
    std::error_code error;
    std::string folder = fs::absolute(fs::temp_directory_path(error) / "riparium-run-XXXXXX");
    if (error || !platform::create_unique_folder(folder)) {
        return base::Error(
            base::ErrorCategory::io,
            fmt::format("Cannot create the temporary folder {}. Set TMPDIR to a writable folder.", folder));
    }
    return fs::path(folder);
}

void StartedCluster::keep_folder() const {
    process->keep_folder();
}

base::Result<StartedCluster> start_temporary_cluster(const Invocation& call, bool (*is_cancelled)(),
                                                     const std::function<void(TemporaryCluster&)>& adjust) {
    auto plan = read_plan(call);
    if (plan && adjust) adjust(*plan);
    const auto folder = plan ? make_temporary_folder() : plan.error();
    if (!folder) return folder.error();
    plan->folder = *folder;

    const auto process = std::make_shared<ClusterProcess>(*plan);
    std::optional<std::string> line;
    while (!line && process->has_started() && !is_cancelled())
        if (platform::wait_readable(process->socket(), 100) > 0) line = process->read_line();

    const base::JsonObject info = base::parse_object(line.value_or("")).value_or(base::JsonObject());
    if (!info.contains("data_dir")) {
        return base::Error(base::ErrorCategory::aborted,
                           base::text_at(info, "failure", "The cluster did not start."));
    }

    export_cluster_variables(info);
    return StartedCluster{base::text_at(info, "data_dir"), process};
}

int spawn_command(const std::vector<std::string>& words, const platform::Signals& mask) {
    using Cause = platform::ForegroundChild::Failure;
    const auto [pid, cause, reason] = platform::spawn_in_foreground(words, mask);
    if (cause == Cause::none) return pid;

    if (cause == Cause::no_descriptor) throw Failure("no file descriptors left; raise 'ulimit -n'.");
    if (cause == Cause::no_process)
        throw Failure(fmt::format("cannot start a process: {}.", std::strerror(reason)));
    if (reason == ENOENT) throw Failure(fmt::format("{}: command not found.", words[0]), not_found);
    throw Failure(fmt::format("{} cannot be run: {}.", words[0], std::strerror(reason)), exit_cannot_execute);
}

void remove_temporary_cluster(const fs::path& folder) {
    std::error_code error;
    if (const auto deleted = local::delete_remote_segments_of(folder); !deleted)
        std::cerr << "Warning: " << printable(deleted.error().detail) << '\n';

    local::ApprovalStore().revoke_all(folder);
    local::ApprovalStore().revoke_all(folder / cluster_account_folder);
    fs::remove_all(folder, error);

    // Drop the reservations of deleted folders.
    local::AddressRegistry(local::AddressRegistry::default_path()).reserve_range({}, [](const auto&) {
        return 0;
    });
    local::ClusterRegistry().prune();
}

} // namespace ctl
