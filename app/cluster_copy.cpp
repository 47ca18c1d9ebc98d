#include "app/cluster_copy.h"

#include "api/commands/schema_commands.h"
#include "app/direct_change.h"
#include "base/base64.h"
#include "base/text.h"
#include "features/schemas/client/schema_copy.h"
#include "io/net/tls/secure_random.h"
#include "kafka/client/waiting_client.h"
#include "platform/private_files.h"
#include "services/copy/copier.h"
#include "services/copy/selection.h"
#include "session/contexts/client_options.h"
#include "session/contexts/context_store.h"
#include "session/external/external_session.h"
#include "session/local/control/attach.h"
#include "session/local/control/cluster_access.h"
#include "session/local/control/cluster_registry.h"

#include <condition_variable>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <mutex>
#include <utility>

namespace app {
namespace {

using CopyCallback = std::function<void(const api::CopyProgress&)>;

/// Sends commands to one side of a copy, and waits for their responses.
class CopySession {
public:
    CopySession(std::unique_ptr<api::Session> session, std::stop_token stop)
        : stop_(std::move(stop)), session_(std::move(session)) {
        session_->set_wake([this] {
            const std::lock_guard lock(mutex_);
            has_updates_ = true;
            updated_.notify_one();
        });
    }

    /// After a stop it still waits for about two seconds, so that the registry's mode can be restored.
    api::ResponseBody operator()(api::Command command) {
        command.confirm(); // The user has confirmed the copy as a whole.
        const api::RequestId id = session_->submit(std::move(command));

        for (int waits_after_stop = 0; waits_after_stop < 20; waits_after_stop += stop_.stop_requested()) {
            api::Batch batch = session_->drain();
            for (api::Response& response : batch.responses)
                if (response.request_id == id) return std::move(response.body);

            std::unique_lock lock(mutex_);
            updated_.wait_for(lock, std::chrono::milliseconds(100),
                              [this] { return std::exchange(has_updates_, false); });
        }

        return api::Failed{base::ErrorCategory::aborted, "Stopped."};
    }

private:
    const std::stop_token stop_;
    std::mutex mutex_;
    std::condition_variable updated_;
    bool has_updates_ = false;
    std::unique_ptr<api::Session> session_; ///< Last, because its thread uses the other members.
};

base::Result<std::unique_ptr<api::Session>> open_for_copy(const api::ClusterRef& cluster) {
    if (cluster.context.empty()) return local::attach_to(cluster.data_dir, false);
    auto context = contexts::ContextStore().load(cluster.context);
    if (!context) return context.error();
    external::SessionOptions options;
    options.local_folder_of = local::data_dir_of_cluster;
    options.context = std::move(*context);
    options.polls = false;
    return external::open_session(std::move(options));
}

/// Sets the final phase of `progress`.
void copy_registry(const api::ClusterRef& from, const api::ClusterRef& to, const std::stop_token& stop,
                   const CopyCallback& on_progress, api::CopyProgress& progress) {
    std::chrono::steady_clock::time_point next_report;

    const auto may_continue = [&]() -> base::Result<> {
        if (stop.stop_requested()) return base::cancelled_error();
        if (std::chrono::steady_clock::now() < next_report) return {};

        next_report = std::chrono::steady_clock::now() + std::chrono::milliseconds(250);
        on_progress(progress);
        return local::check_write_access(to);
    };

    const auto done = [&]() -> base::Result<> {
        auto source = open_for_copy(from), target = open_for_copy(to);
        if (!source || !target) return (source ? target : source).error();

        CopySession reader(std::move(*source), stop), writer(std::move(*target), stop);
        return schema_registry::copy_schemas(std::ref(reader), std::ref(writer), may_continue, progress);
    }();

    using enum api::CopyPhase;
    progress.phase = done ? finished : stop.stop_requested() ? stopped : failed;
    if (progress.phase == failed) progress.failure = done.error().detail;
}

/// The secret must be the same when a copy is resumed, so it is saved beside the contexts.
base::Result<std::string> mask_secret() {
    if (const char* given = std::getenv("RIPARIUM_MASK_SECRET"); given && *given) return std::string(given);

    const std::filesystem::path folder = contexts::ContextStore::default_folder(),
                                file = folder / "mask-secret";
    std::error_code error;
    std::filesystem::create_directories(folder.parent_path(), error);
    if (const auto made = platform::make_private_folder(folder); !made) return made.error();

    const platform::DirectoryLock lock(folder);
    if (!std::filesystem::exists(file, error)) {
        if (const auto saved = platform::write_private_file(file, base::to_base64(net::secure_random(32)));
            !saved)
            return saved.error();
    }

    const auto secret = platform::read_private_file(file);
    if (!secret) return secret.error();
    if (base::trimmed(*secret).empty())
        return base::Error(base::ErrorCategory::corruption, file.string() + " is empty. Delete it.");
    return std::string(base::trimmed(*secret));
}

base::Result<replication::MaskSettings> mask_settings(const api::ClusterRef& from,
                                                      const std::stop_token& stop) {
    auto secret = mask_secret();
    if (!secret) return secret.error();

    auto opened = open_for_copy(from);
    if (!opened) return opened.error();

    const auto session = std::make_shared<CopySession>(std::move(*opened), stop);
    const auto call = [session](api::Command command) { return (*session)(std::move(command)); };
    return replication::MaskSettings{std::move(*secret), schema_registry::UnambiguousLookup(call)};
}

base::Result<> check_clusters(const api::ClusterRef& from, const api::ClusterRef& to,
                              const std::string& source_id, const std::string& target_id) {
    if (const auto usable = local::check_reached_cluster(from, local::AccessMode::read, source_id); !usable)
        return base::Error(usable.error(), "Cannot use the source: " + usable.error().detail);
    if (const auto usable = local::check_reached_cluster(to, local::AccessMode::write, target_id); !usable)
        return base::Error(usable.error(), "Cannot use the target: " + usable.error().detail);
    return {};
}

/// Only a context needs to be asked, because a local cluster's ID is checked on each connection.
base::Result<std::string> cluster_id_of(const api::ClusterRef& cluster, client::ClusterOptions options) {
    if (cluster.context.empty()) return std::string();

    options.operation_timeout = std::chrono::seconds(10);
    client::WaitingClient client(std::move(options));
    const auto metadata = client.wait(client->metadata(std::vector<std::string>()));
    if (!metadata) return metadata.error();
    return metadata->cluster_id;
}

api::CopyProgress failed_copy(std::string message) {
    api::CopyProgress progress;
    progress.phase = api::CopyPhase::failed;
    progress.failure = std::move(message);
    return progress;
}

api::ChangeOutcome outcome_of_copy(const api::CopyProgress& result) {
    if (result.phase == api::CopyPhase::finished) return api::ChangeOutcome::succeeded;

    const bool has_written =
        result.bytes > 0 || result.groups > 0 || result.acls > 0 || !result.created_topics.empty();
    return has_written ? api::ChangeOutcome::partial : api::ChangeOutcome::failed;
}

/// Adds to a failure what the run has left on the target.
api::CopyProgress with_writes_listed(api::CopyProgress result) {
    if (result.phase != api::CopyPhase::failed) return result;

    std::vector<std::string> writes;
    if (result.schemas > 0) writes.push_back(fmt::format("schema versions ({})", result.schemas));
    if (!result.created_topics.empty())
        writes.push_back(fmt::format("new topics ({})", fmt::join(result.created_topics, ", ")));
    if (result.bytes > 0) writes.push_back(fmt::format("records ({} bytes)", result.bytes));
    if (result.groups > 0) writes.push_back(fmt::format("offsets of groups ({})", result.groups));
    if (result.acls > 0) writes.push_back(fmt::format("ACLs ({})", result.acls));
    if (result.wrote_checkpoints) writes.emplace_back("the copy's checkpoints");

    if (!writes.empty())
        result.failure += fmt::format(" Already written to the target: {}.", fmt::join(writes, ", "));
    return result;
}

} // namespace

api::CopyProgress copy_cluster(const api::ClusterRef& from, const api::ClusterRef& to,
                               const api::CopyOptions& options, const std::stop_token& stop,
                               const CopyCallback& on_progress) {
    if (const auto valid = replication::check_patterns(options.topic_patterns); !valid)
        return failed_copy(valid.error().detail);
    auto source = local::client_options_for(from, local::AccessMode::read);
    if (!source) return failed_copy("Cannot use the source: " + source.error().detail);
    auto target = local::client_options_for(to, local::AccessMode::write);
    if (!target) return failed_copy("Cannot use the target: " + target.error().detail);
    contexts::await_credentials(*source, stop);
    contexts::await_credentials(*target, stop);

    auto masking = options.replaces_fields() ? mask_settings(from, stop) : replication::MaskSettings();
    if (!masking) return failed_copy("Cannot mask the records: " + masking.error().detail);

    api::CopyProgress registry;
    if (options.schemas && options.topic_patterns.empty()) {
        const auto source_id = cluster_id_of(from, *source);
        if (!source_id) return failed_copy("Cannot use the source: " + source_id.error().detail);
        const auto target_id = cluster_id_of(to, *target);
        if (!target_id) return failed_copy("Cannot use the target: " + target_id.error().detail);
        if (const auto usable = check_clusters(from, to, *source_id, *target_id); !usable)
            return failed_copy(usable.error().detail);

        copy_registry(from, to, stop, on_progress, registry);
        return with_writes_listed(std::move(registry));
    }

    // The topics are checked, then the schemas are checked and written, and then the topics are written.
    replication::CopyHooks hooks;
    std::optional<DirectChange> change;
    hooks.check_clusters = [&](const std::string& source_id, const std::string& target_id) {
        auto usable = check_clusters(from, to, source_id, target_id);
        if (usable && !change && !options.fills_clone)
            change.emplace(to.data_dir, target_id, "CopyTopics", options.topic_patterns);
        return usable;
    };
    hooks.check_target = [&] { return local::check_write_access(to); };
    if (options.schemas) {
        hooks.before_first_write = [&]() -> base::Result<> {
            copy_registry(from, to, stop, on_progress, registry);
            if (registry.phase == api::CopyPhase::finished) return {};
            return base::Error(base::ErrorCategory::other, registry.failure);
        };
    }

    const auto with_schemas = [&](api::CopyProgress progress) {
        progress.schemas = registry.schemas;
        progress.warnings.insert(progress.warnings.begin(), registry.warnings.begin(),
                                 registry.warnings.end());
        return progress;
    };
    api::CopyProgress result = with_schemas(replication::copy(
        std::move(*source), std::move(*target), options, stop,
        [&](const api::CopyProgress& progress) { on_progress(with_schemas(progress)); }, std::move(hooks),
        std::move(*masking)));
    if (change) change->finish(outcome_of_copy(result));

    if (options.schemas && result.phase == api::CopyPhase::finished) {
        // The copied records may use schemas that were registered meanwhile.
        result.phase = api::CopyPhase::verifying;
        copy_registry(from, to, stop, on_progress, result);
    }
    return with_writes_listed(std::move(result));
}

} // namespace app
