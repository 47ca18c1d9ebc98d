#include "aws/gateway/upstream/upstream.h"

#include "aws/gateway/account_folder.h"
#include "aws/gateway/aws_gateway.h"
#include "kafka/iam/sigv4.h"
#include "platform/private_files.h"
#include "platform/thread.h"
#include "services/components/aws_emulator.h"
#include "services/components/installer.h"
#include "session/local/topology/address_registry.h"

#include <fmt/format.h>
#include <future>
#include <mutex>
#include <thread>

namespace gateway {
namespace {

using pipelines::UpstreamAddress;

base::Error upstream_error(std::string message) {
    return {base::ErrorCategory::network, std::move(message)};
}

/// The file that holds an account's upstream URL. It is outside the account's folder, so that a folder from a
/// stranger cannot choose where data is sent. Empty if the user has no home folder.
std::filesystem::path upstream_url_file(const std::filesystem::path& account) {
    const std::filesystem::path state = local::AddressRegistry::default_path().parent_path();
    std::error_code error;
    return state.empty() ? state
                         : state / "upstreams" / iam::sha256_hex(weakly_canonical(account, error).native());
}

bool is_emulator_installed(const std::filesystem::path& cache) {
    return components::is_installed(*components::find_component(components::aws_emulator), cache);
}

} // namespace

base::Result<std::string> parse_upstream_url(std::string url) {
    while (url.ends_with('/')) url.pop_back();
    const bool has_scheme = url.starts_with("http://") || url.starts_with("https://");
    if (url.empty() || (has_scheme && url.find_first_of("/?#@ ", url.find("//") + 2) == url.npos &&
                        http::host_and_port(url) != "the URL"))
        return url;
    return base::Error(
        base::ErrorCategory::invalid_config,
        "The upstream must be a URL without a path or a user name, such as http://127.0.0.1:4566.");
}

/// Starts and stops the component. Thread-safe.
class Upstream::Component {
public:
    explicit Component(std::filesystem::path account) : account_(std::move(account)) {}

    const std::filesystem::path cache = components::default_cache_folder();

    std::shared_ptr<const components::Supervisor> supervisor() const { return current().supervisor; }

    /// Returns whether a running component has another URL.
    bool set_gateway_url(const std::string& url) {
        const std::lock_guard lock(mutex_);
        gateway_url_ = url;
        return run_.supervisor && run_.gateway_url != url;
    }

    /// Returns nothing if the component must be started or waited for. Does not block.
    std::optional<base::Result<UpstreamAddress>> address_now() const {
        const Run run = current();
        if (!run.supervisor) return std::nullopt;
        const components::ProcessStatus status = run.supervisor->status();
        if (status.state == components::ProcessState::starting) return std::nullopt;
        if (status.state == components::ProcessState::running) return run.address;
        return upstream_error("The AWS emulator has stopped and will be restarted. " + status.last_error);
    }

    base::Result<UpstreamAddress> wait_for_address(const std::stop_token& stop) {
        if (auto known = address_now()) return std::move(*known);
        if (const auto started = start(); !started) return started.error();

        const Run run = current();
        std::stop_source either;
        const auto end_wait = [&] { either.request_stop(); };
        const std::stop_callback by_caller(stop, end_wait), by_component(run.stopping.get_token(), end_wait);

        if (!run.supervisor) return upstream_error("The AWS emulator was stopped. Try again.");
        // Less than the read timeout of AWS's SDKs, so that the caller gets the reason.
        if (const auto ready = run.supervisor->wait_until_ready(std::chrono::seconds(45), either.get_token());
            !ready)
            return upstream_error("The AWS emulator is not ready. " + ready.error().detail);
        return run.address;
    }

    void stop() {
        const std::lock_guard starting(start_mutex_);
        std::unique_lock lock(mutex_);
        Run run = std::exchange(run_, {});
        lock.unlock();
        if (!run.supervisor) return;
        run.stopping.request_stop();
        run.supervisor.reset();
        run.ended.wait_for(std::chrono::seconds(45)); // Another thread can hold the last reference.
    }

private:
    struct Run {
        std::shared_ptr<const components::Supervisor> supervisor;
        UpstreamAddress address;
        std::string gateway_url;
        std::stop_source stopping{std::nostopstate};
        std::shared_future<void> ended;
    };

    Run current() const {
        const std::lock_guard lock(mutex_);
        return run_;
    }

    base::Result<> approve_state() const {
        const local::ApprovalStore approvals;
        if (std::error_code error; !exists(emulator_folder(account_), error))
            approvals.grant(emulator_approval(account_));
        if (approvals.contains(emulator_approval(account_))) return {};

        return upstream_error(fmt::format(
            "The AWS emulator was not started, because its state was created or changed elsewhere and can "
            "contain code. If "
            "you trust it, run `ripariumctl approval grant {}`. Otherwise delete {}.",
            account_.string(), emulator_folder(account_).string()));
    }

    base::Result<> start() {
        const std::lock_guard starting(start_mutex_);
        if (supervisor()) return {};
        if (!is_emulator_installed(cache))
            return upstream_error(fmt::format("No AWS emulator is available. {}", upstream_next_step));

        const auto folder = emulator_folder(account_);
        const auto use = std::make_shared<std::jthread>(local::ApprovalStore().begin_use(
            emulator_approval(account_), local::files_fingerprint(folder), {folder}));
        if (const auto approved = approve_state(); !approved) return approved;

        Run run;
        std::unique_lock lock(mutex_);
        run.gateway_url = gateway_url_;
        lock.unlock();

        auto launch = components::prepare_aws_emulator({cache, folder, run.gateway_url});
        if (!launch) return launch.error();
        // The launcher signs riparium:GetFunctionCredentials with the root's key.
        launch->program.command.environment["RIPARIUM_CREDENTIALS_FILE"] = account_ / "credentials";

        const auto ended = std::make_shared<std::promise<void>>();
        run.address = {"http://localhost", launch->socket.string()};
        run.stopping = std::stop_source();
        run.ended = ended->get_future();
        run.supervisor.reset(new components::Supervisor(std::move(launch->program)),
                             [ended, use, account = account_](const components::Supervisor* it) {
                                 delete it;
                                 local::ApprovalStore().pin(
                                     emulator_approval(account),
                                     local::files_fingerprint(emulator_folder(account)));
                                 ended->set_value();
                             });

        lock.lock();
        run_ = std::move(run);
        return {};
    }

    const std::filesystem::path account_;
    std::mutex start_mutex_; ///< Held while the component starts or stops, so that two never share its state.
    mutable std::mutex mutex_; ///< Guards the members below, and is held only briefly.
    std::string gateway_url_;
    Run run_;
};

struct Upstream::State {
    explicit State(const std::filesystem::path& account) : component(account) {}

    Component component;
    mutable std::mutex url_mutex;
    std::string url;
    std::vector<AddressCallback> waiting; ///< For the component's start.
    std::uint64_t last_job = 0;
    std::map<std::uint64_t, std::jthread> jobs;
};

Upstream::Upstream(AwsGateway& gateway)
    : gateway_(gateway), state_(std::make_unique<State>(gateway.options().folder)) {
    state_->url = gateway.options().upstream;
    if (!state_->url.empty()) return;
    if (const auto stored = platform::read_private_file(upstream_url_file(gateway.options().folder)))
        if (auto url = parse_upstream_url(*stored)) state_->url = std::move(*url);
}

Upstream::~Upstream() {
    for (auto& [id, thread] : state_->jobs) thread.request_stop();
    state_->jobs.clear();
    stop_component();
}

bool Upstream::is_available() const {
    return !url().empty() || is_emulator_installed(state_->component.cache);
}

bool Upstream::may_have_resources() const {
    std::error_code error;
    return !url().empty() || (exists(emulator_folder(gateway_.options().folder), error) && is_available());
}

pipelines::AwsClient Upstream::client(const std::string& region) {
    return {[this](const std::stop_token& stop) -> base::Result<UpstreamAddress> {
                if (std::string own = url(); !own.empty()) return UpstreamAddress{std::move(own), {}};
                return state_->component.wait_for_address(stop);
            },
            region};
}

std::string Upstream::url() const {
    const std::lock_guard lock(state_->url_mutex);
    return state_->url;
}

base::Result<> Upstream::set_url(const std::string& url) {
    const auto parsed = parse_upstream_url(url);
    if (!parsed) return parsed.error();

    const std::filesystem::path file = upstream_url_file(gateway_.options().folder);
    if (file.empty()) {
        return upstream_error(
            "The upstream cannot be stored, because there is no home folder. Set XDG_STATE_HOME.");
    }
    std::error_code error;
    create_directories(file.parent_path(), error); // The write reports a failure.
    if (const auto written = platform::write_private_file(file, *parsed); !written) return written;

    if (!parsed->empty() && supervisor()) {
        run_in_background([this](const std::stop_token&) {
            stop_component();
            return Continuation();
        });
    }

    const std::lock_guard lock(state_->url_mutex);
    state_->url = *parsed;
    return {};
}

void Upstream::set_gateway_url(const std::string& url) {
    if (!state_->component.set_gateway_url(url)) return;
    run_in_background([this](const std::stop_token& stop) {
        stop_component();
        if (!stop.stop_requested())
            (void)state_->component.wait_for_address(stop); // Its next user gets an error.
        return Continuation();
    });
}

void Upstream::locate(AddressCallback then) {
    if (std::string own = url(); !own.empty()) return then(UpstreamAddress{std::move(own), {}});
    if (const auto known = state_->component.address_now()) return then(*known);

    state_->waiting.push_back(std::move(then));
    if (state_->waiting.size() > 1) return;

    run_in_background([this](const std::stop_token& stop) -> Continuation {
        return [this, address = state_->component.wait_for_address(stop)] {
            for (const AddressCallback& callback : std::exchange(state_->waiting, {})) callback(address);
        };
    });
}

void Upstream::run_in_background(std::function<Continuation(const std::stop_token&)> work) {
    const std::uint64_t id = ++state_->last_job;
    state_->jobs[id] = std::jthread([this, id, work = std::move(work)](const std::stop_token& stop) mutable {
        platform::set_thread_name("upstream");
        Continuation then = work(stop);

        // `work` goes along, so that its captures are destroyed on the gateway's thread.
        gateway_.loop().post([this, id, then = std::move(then), work = std::move(work)] {
            state_->jobs.erase(id);
            if (then) then();
        });
    });
}

std::shared_ptr<const components::Supervisor> Upstream::supervisor() const {
    return state_->component.supervisor();
}

void Upstream::stop_component() {
    state_->component.stop();
}

} // namespace gateway
