#include "soak/supervisor.h"

#include "api/commands/fault_commands.h"
#include "api/commands/security_commands.h"
#include "api/commands/topic_commands.h"
#include "app/account.h"
#include "app/contexts.h"
#include "app/migration.h"
#include "app/sessions.h"
#include "ui/core/style/theme.h"
#include "ui/shell/standard_panes.h"

#include <QApplication>
#include <QDir>
#include <QFile>
#include <cstdio>
#include <iterator>

namespace soak {

using namespace Qt::StringLiterals;

namespace {

constexpr std::size_t max_topics = 20;
constexpr std::size_t max_brokers = 6;
constexpr std::size_t max_clusters = 2;
constexpr int stop_timeout_ms = 30'000;

} // namespace

Supervisor::Supervisor(support::Monkey& monkey, QString folder)
    : monkey_(monkey), folder_(std::move(folder)) {
    createDocument();
    ui::style::Theme::instance().start(*static_cast<QApplication*>(QCoreApplication::instance()));
    openWindow();
    clock_.start();
}

Supervisor::~Supervisor() {
    endLoad();
}

void Supervisor::createDocument() {
    document_ = folder_ + u"/soak-%1.riparium"_s.arg(++documents_);
    auto layout = *api::preset("ha");
    layout.name = "soak";
    if (const auto saved = app::engineSessions().save(document_, layout); !saved)
        qFatal("%s", saved.error().detail.c_str());
}

void Supervisor::openWindow() {
    window_.reset(); // Stops its clusters cleanly.

    ui::PaneRegistry registry;
    ui::addStandardPanes(registry);

    // Random input reaches every feature. Only the keyring is left out, because it is the developer's own.
    ui::SessionFactory sessions = app::engineSessions();
    sessions.migration = app::engineMigration();
    sessions.contexts = app::engineContexts();
    sessions.account = app::engineAccount(QString());

    window_ = std::make_unique<ui::MainWindow>(std::move(sessions), std::move(registry));
    window_->resize(1280, 800);
    window_->show();
    window_->openDocument(document_, true);
    ++windows_;
}

void Supervisor::poll() {
    previousSeconds_ = std::exchange(seconds_, clock_.elapsed() / 1000);
    if (!isDue(1)) return;

    if (!window_->isVisible()) return openWindow();
    if (window_->isMinimized()) window_->showNormal();
    keepOpen();

    ui::ClusterContext* cluster = window_->openClusters().find(document_);
    if (!cluster || !cluster->isRunning()) return;

    keepLoad(*cluster);
    deleteSurplus(*cluster);
    if (isDue(20)) injectOrLiftFaults(*cluster);
}

/// Keeps the soak cluster open and running, and periodically closes other clusters.
void Supervisor::keepOpen() {
    auto& openClusters = window_->openClusters();
    if (!openClusters.find(document_)) {
        if (!QFile::exists(document_)) createDocument(); // Random input has deleted the cluster.
        window_->openDocument(document_, true);
    }

    ui::ClusterContext* own = openClusters.find(document_);
    if (own && !own->isActive()) {
        const std::string& failure = own->bridge().cluster().failure;
        if (own->state() == api::ClusterState::failed && failure != failure_) {
            failure_ = failure;
            std::printf("the cluster did not start: %s\n", failure.c_str());
        }

        if (const auto& atRest = own->bridge().cluster().security.at_rest) {
            for (const api::KeyRow& key : atRest->keys)
                own->bridge().submit(api::ChangeKey{api::KeyAction::enable, key.id});
        }
        own->start();
        ++starts_;
    }

    if (!isDue(10)) return;

    for (const auto& cluster : openClusters.clusters()) {
        const bool ours = cluster.get() == own;
        if (!ours && cluster->isRunning()) cluster->bridge().submit(api::StopCluster{});
        if (ours || cluster->isActive() || openClusters.clusters().size() <= max_clusters) continue;
        return openClusters.close(*cluster); // This invalidates the list.
    }
}

void Supervisor::deleteSurplus(ui::ClusterContext& cluster) {
    if (!isDue(5)) return;

    const auto& topics = cluster.bridge().topics();
    std::size_t tooMany = topics.size() > max_topics ? topics.size() - max_topics : 0;
    for (const auto& [key, row] : topics) {
        if (tooMany == 0) break;
        if (row.internal || key.name.starts_with("soak")) continue;
        cluster.bridge().submit(api::DeleteTopics{{key.name}});
        --tooMany;
    }

    const auto& brokers = cluster.bridge().brokers();
    if (brokers.size() > max_brokers)
        cluster.bridge().submit(api::RemoveBroker{std::prev(brokers.end())->first.id, 0});
}

/// Alternates between injecting a fault and lifting all faults.
void Supervisor::injectOrLiftFaults(ui::ClusterContext& cluster) {
    if (isDue(40)) {
        cluster.bridge().submit(api::LiftAllFaults{});

        // Random input may have locked out the load generator.
        const api::SecurityRow& security = cluster.bridge().cluster().security;
        if (security.network_rules) cluster.bridge().submit(api::SetNetworkRules{});
        if (!security.plan.plaintext) cluster.bridge().submit(api::SwitchListeners{});

        cluster.bridge().submit(api::DescribeAcls{}, &cluster, [&cluster](const api::ResponseBody& answer) {
            if (const auto* response = answer.get_if<api::AclsResponse>())
                cluster.bridge().submit(api::RemoveAcls{response->acls});
        });
        return;
    }

    const api::NodeRef broker{api::NodeKind::broker, 1 + monkey_.randomBelow(3)};
    const api::NodeRef controller{api::NodeKind::controller, 101 + monkey_.randomBelow(3)};
    const std::string az(1, static_cast<char>('a' + monkey_.randomBelow(3)));
    const std::vector<api::Command> faults{
        api::KillNode{broker}, api::KillNode{controller}, api::FreezeNode{broker},
        api::CutAz{az},        api::LosePower{az},        api::SetDisk{broker, api::DiskState::full}};

    cluster.bridge().submit(
        faults[static_cast<std::size_t>(monkey_.randomBelow(static_cast<int>(faults.size())))]);
    ++faults_;
}

void Supervisor::keepLoad(ui::ClusterContext& cluster) {
    const QString bootstrap = QString::fromStdString(cluster.bridge().cluster().bootstrap);
    // Random input may have deleted the load's topic. A new load process creates it again.
    const bool stalls = isDue(30) && std::exchange(seen_, acknowledged()) == acknowledged();

    if (!stalls && load_ && load_->state() != QProcess::NotRunning && bootstrap == bootstrap_) {
        // The last output line holds the acknowledged and consumed counts.
        const QList<QByteArray> lines = load_->readAllStandardOutput().trimmed().split('\n');
        if (!lines.last().isEmpty()) now_ = lines.last().split(' ').first().toLongLong();
        return;
    }

    endLoad();
    bootstrap_ = bootstrap;
    load_ = std::make_unique<QProcess>();
    load_->setProcessChannelMode(QProcess::ForwardedErrorChannel);
    load_->start(QCoreApplication::applicationFilePath(), {u"--load"_s, bootstrap});
}

void Supervisor::endLoad() {
    if (!load_) return;
    acknowledged_ += std::exchange(now_, 0);
    load_->closeWriteChannel();
    if (!load_->waitForFinished(stop_timeout_ms)) load_->kill();
    load_->waitForFinished();
    load_.reset();
}

void Supervisor::end() {
    endLoad();
    monkey_.closeAll(*window_);
    window_.reset();
}

QString Supervisor::summary() const {
    return u"%1 records acknowledged, %2 clusters, %3 windows, %4 starts, %5 faults"_s.arg(acknowledged())
        .arg(documents_)
        .arg(windows_)
        .arg(starts_)
        .arg(faults_);
}

} // namespace soak
