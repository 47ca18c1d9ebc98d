#include "app/contexts.h"

#include "app/background_task.h"
#include "services/aws_sdk/msk_client.h"
#include "session/contexts/cluster_identity.h"
#include "session/contexts/connection_check.h"
#include "session/contexts/context_store.h"
#include "session/contexts/properties_file.h"
#include "session/external/external_session.h"
#include "session/local/control/cluster_registry.h"

namespace app {

namespace {

/// Runs `work(stop)` in the background, and passes its result to `done` on the UI thread.
template <typename Work, typename Done>
void computeInBackground(QObject* owner, Work work, Done done) {
    runInBackground(owner, [work = std::move(work), done = std::move(done)](const std::stop_token& stop,
                                                                            const PostToOwner& post) {
        post([done, result = work(stop)] { done(result); });
    });
}

void testContext(const api::Context& context, QObject* owner, ui::ContextPort::StepCallback onStep) {
    runInBackground(
        owner, [context, onStep = std::move(onStep)](const std::stop_token& stop, const PostToOwner& post) {
            const auto report = [&](const api::ConnectionStepResult& result) {
                post([onStep, result] { onStep(result); });
            };

            const base::Result<api::Context> complete = contexts::ContextStore().with_secrets(context);
            if (complete) {
                contexts::test_connection(*complete, stop, report);
                return;
            }

            report({api::ConnectionStep::settings, api::StepOutcome::failed, complete.error().detail, {}, 0});
            for (int step = int(api::ConnectionStep::dns); step <= int(api::ConnectionStep::authorization);
                 ++step)
                report({api::ConnectionStep(step), api::StepOutcome::skipped, {}, {}, 0});
        });
}

base::Result<std::vector<api::Context>> listContexts(QStringList* errors) {
    contexts::DamagedContexts damaged;
    auto listed = contexts::ContextStore().list(&damaged);

    if (errors)
        for (const auto& [name, error] : damaged) *errors << QString::fromStdString(error.detail);
    return listed;
}

/// Saving the connection settings accepts a changed cluster ID. The read-only switch saves the context too,
/// but must not accept anything.
base::Result<> saveContext(const api::Context& context, const api::Context& original) {
    if (const auto saved = contexts::ContextStore().save(context, original); !saved) return saved;
    if (original.name.empty() || original.read_only != context.read_only) return {};

    if (const auto id = contexts::accept_refused_cluster_id(context); !id) return id.error();
    return {};
}

std::unique_ptr<api::Session> openContextSession(const api::Context& context) {
    external::SessionOptions options;
    options.local_folder_of = local::data_dir_of_cluster;
    options.context = context;
    options.load_secrets = true;
    options.is_long_lived = true;
    options.state_folder = contexts::ContextStore().state_folder(context.name);
    return external::open_session(std::move(options));
}

} // namespace

ui::ContextPort engineContexts() {
    ui::ContextPort port;
    port.list = listContexts;
    port.save = [](const api::Context& context, const api::Context& original, QObject* owner,
                   ui::ResultCallback<void> done) {
        computeInBackground(
            owner, [context, original](const std::stop_token&) { return saveContext(context, original); },
            std::move(done));
    };
    port.remove = [](const QString& name, QObject* owner, ui::ResultCallback<void> done) {
        computeInBackground(
            owner,
            [name](const std::stop_token&) { return contexts::ContextStore().remove(name.toStdString()); },
            std::move(done));
    };
    port.importFile = [](const QString& path) { return contexts::import_properties(path.toStdString()); };
    port.test = testContext;
    port.open = openContextSession;

    port.awsProfiles = [] {
        QStringList names;
        for (const std::string& name : aws_sdk::profile_names()) names << QString::fromStdString(name);
        return names;
    };
    port.awsRegion = [](const QString& profile) {
        return QString::fromStdString(aws_sdk::default_region(profile.toStdString()));
    };
    port.listMskClusters = [](const QString& profile, const QString& region, QObject* owner,
                              ui::ResultCallback<std::vector<api::MskListing>> done) {
        const auto list = [profile, region](const std::stop_token& stop) {
            return aws_sdk::list_msk_clusters(profile.toStdString(), region.toStdString(), stop);
        };
        computeInBackground(owner, list, std::move(done));
    };
    return port;
}

} // namespace app
