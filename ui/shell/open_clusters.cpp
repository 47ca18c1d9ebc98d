#include "ui/shell/open_clusters.h"

#include "api/commands/context_commands.h"
#include "api/commands/security_commands.h"
#include "api/rows/remote_store.h"
#include "ui/core/bridge/lab_folder.h"

#include <QApplication>
#include <QDateTime>
#include <QDir>
#include <QFileInfo>
#include <QTimer>
#include <algorithm>
#include <utility>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

constexpr auto context_key_prefix = "context:"_L1;

/// Resolves symbolic links if the folder exists.
QString canonicalFolder(const QString& folder) {
    const QFileInfo info(folder);
    return info.exists() ? info.canonicalFilePath() : QDir::cleanPath(info.absoluteFilePath());
}

/// Writes `layout` to `copy`, together with the resources that the document `original` declares.
base::Result<> saveWithResources(const SessionFactory& factory, const QString& original, const QString& copy,
                                 const api::ClusterLayout& layout) {
    if (!QFileInfo(original).isFile()) return factory.save(copy, layout);

    auto document = factory.migration.loadDocument(original);
    if (!document) return document.error();

    const QString folder = canonicalFolder(QFileInfo(copy).absolutePath());
    for (const api::TopicSpec& topic : document->resources.topics.value_or(std::vector<api::TopicSpec>())) {
        const QString seed = QString::fromStdString(topic.seed);
        if (seed.isEmpty() || !QDir(folder).relativeFilePath(seed).startsWith(u'.')) continue;
        return base::Error(base::ErrorCategory::invalid_argument,
                           OpenClusters::tr("A document in %1 cannot use the seed file %2. Save the copy "
                                            "beside the original.")
                               .arg(folder, seed)
                               .toStdString());
    }

    document->layout = layout;
    return factory.migration.saveDocument(copy, *document);
}

} // namespace

OpenClusters::OpenClusters(SessionFactory factory, Navigator& navigator, QObject* parent)
    : QObject(parent), factory_(std::move(factory)), navigator_(navigator) {
    connect(&account_, &AccountLink::hostRequested, this, &OpenClusters::onHostRequested);
    connect(&account_, &AccountLink::opened, this, [this] {
        for (const auto& cluster : clusters_)
            if (!cluster->isExternal()) account_.adopt(cluster->document(), cluster->dataDir(), this, {});
    });
    connect(&contexts_, &SavedContexts::contextChanged, this, &OpenClusters::onContextChanged);

    auto* clock = new QTimer(this);
    connect(clock, &QTimer::timeout, this, &OpenClusters::attachToExternallyRunCluster);
    if (factory_.isServed) clock->start(1000);
}

ClusterContext* OpenClusters::reopen(ClusterContext& cluster) {
    const Location place = navigator_.current();
    const QString document = cluster.document(), dataDir = cluster.dataDir();
    const auto kept = factory_.load(document);
    api::ClusterLayout layout = kept ? *kept : cluster.layout();
    close(cluster);
    ClusterContext* reopened = addCluster(std::move(layout), document, dataDir);
    navigator_.go(place);
    return reopened;
}

void OpenClusters::attachToExternallyRunCluster() {
    for (const auto& cluster : clusters_) {
        if (!cluster->isExternal() && !cluster->isActive() && !cluster->isServed() &&
            factory_.isServed(cluster->dataDir())) {
            reopen(*cluster);
            return;
        }
    }
}

void OpenClusters::start(ClusterContext& cluster) {
    withOwnSession(cluster, [](ClusterContext& own) { own.start(); });
}

void OpenClusters::withOwnSession(ClusterContext& cluster, const std::function<void(ClusterContext&)>& then) {
    if (!cluster.isServed()) return then(cluster);

    // Deferred, because the button that triggered this is deleted with the context.
    QTimer::singleShot(0, this, [this, then, key = cluster.key()] {
        if (ClusterContext* still = find(key); still && !still->isActive()) then(*reopen(*still));
    });
}

void OpenClusters::onHostRequested(const AccountHostRequest& request) {
    if (!request.start) {
        if (ClusterContext* deleted = find(request.document)) close(*deleted);
        return recent_.forget(request.document);
    }

    ClusterContext* cluster = open(request.document);
    if (!cluster || cluster->isActive()) return;

    // Switch to a cluster created by a script only if that does not interrupt the user.
    const QString page = navigator_.current().page;
    if (account_.takeClusterExpected() || clusters_.size() == 1 ||
        (!QApplication::activeModalWidget() && (page == "home"_L1 || page == "welcome"_L1)))
        cluster->go(u"home"_s);

    if (request.masterKey.isEmpty()) return cluster->start();
    cluster->bridge().submit(api::UseMasterKey{{request.masterKey.toStdString(), {}}, {}}, this,
                             [this, cluster](const api::ResponseBody& response) {
                                 if (const auto* failed = response.get_if<api::Failed>()) {
                                     emit operationFailed(tr("%1 was not created").arg(cluster->name()),
                                                          QString::fromStdString(failed->detail));
                                 } else {
                                     cluster->start();
                                 }
                             });
}

OpenClusters::~OpenClusters() = default;

QString OpenClusters::contextKey(const QString& name) {
    return context_key_prefix + name;
}

bool OpenClusters::isRemovedContext(const QString& key) const {
    return key.startsWith(context_key_prefix) && contexts_.failure().isEmpty() &&
           !contexts_.find(key.mid(context_key_prefix.size()));
}

ClusterContext* OpenClusters::openContext(const QString& name) {
    if (ClusterContext* already = find(contextKey(name))) return already;

    const api::Context* context = contexts_.find(name);
    if (!context) {
        emit operationFailed(tr("Could not open %1").arg(name),
                             contexts_.failure().isEmpty() ? tr("There is no saved context with this name.")
                                                           : contexts_.failure());
        return nullptr;
    }

    api::ClusterLayout unknownLayout;
    unknownLayout.name = context->name;
    clusters_.push_back(std::make_unique<ClusterContext>(
        contextKey(name), std::move(unknownLayout), QString(), factory_.contexts.open(*context), navigator_));
    ClusterContext* cluster = clusters_.back().get();
    cluster->bridge().drainNow();

    emit added(cluster);
    emit operationSucceeded();
    return cluster;
}

void OpenClusters::onContextChanged(const QString& name, bool needsNewSession) {
    ClusterContext* cluster = find(contextKey(name));
    if (!cluster) return;

    const api::Context* context = contexts_.find(name);
    if (!context) return close(*cluster);
    if (!needsNewSession) {
        cluster->bridge().submit(api::SetSafety{context->read_only, context->production});
        return;
    }

    const Location place = navigator_.current();
    close(*cluster);
    openContext(name);
    navigator_.go(place);
}

void OpenClusters::show(const QString& document) {
    if (ClusterContext* cluster = open(document)) cluster->go(u"home"_s);
}

ClusterContext* OpenClusters::open(const QString& document) {
    if (document.startsWith(context_key_prefix)) return openContext(document.mid(context_key_prefix.size()));

    const QString path = QFileInfo(document).absoluteFilePath();
    const RecentCluster* known = recent_.find(path);
    const QString dataDir = known && !known->dataDir.isEmpty() ? known->dataDir : defaultDataDir(path);

    ClusterContext* already = find(path);
    for (const auto& cluster : clusters_) {
        if (!already && !cluster->isExternal() &&
            canonicalFolder(cluster->dataDir()) == canonicalFolder(dataDir))
            already = cluster.get();
    }
    if (already) {
        emit operationSucceeded();
        return already;
    }

    auto layout = factory_.load(path);
    if (!layout) {
        emit operationFailed(tr("Could not open %1").arg(QFileInfo(path).fileName()),
                             QString::fromStdString(layout.error().detail));
        return nullptr;
    }
    return addCluster(std::move(*layout), path, dataDir);
}

ClusterContext* OpenClusters::create(const api::ClusterLayout& layout, const QString& document,
                                     const QString& dataDir) {
    const QString path = QFileInfo(document).absoluteFilePath();
    const QString title = tr("%1 was not created").arg(QString::fromStdString(layout.name));
    if (QFileInfo::exists(path)) {
        emit operationFailed(title,
                             tr("%1 already exists. Choose another name or folder, or open it.").arg(path));
        return nullptr;
    }

    const QString folder = QFileInfo(path).absolutePath();
    const bool isNew = !QFileInfo::exists(dataDir);
    if (!QDir().mkpath(folder) || !QDir().mkpath(dataDir)) {
        emit operationFailed(title,
                             tr("Could not create the folder %1. Choose a writable location.").arg(folder));
        return nullptr;
    }
    // ACLs do not protect the files, so restrict the folder to its owner.
    if (isNew) QFile::setPermissions(dataDir, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);

    if (const auto saved = factory_.save(path, layout); !saved) {
        emit operationFailed(title, QString::fromStdString(saved.error().detail));
        return nullptr;
    }

    // The user has just chosen the store. If the approval cannot be saved, the start asks for it.
    if (const auto& store = layout.tiered_storage;
        store && !store->location.empty() && factory_.approvals.set) {
        (void)factory_.approvals.set({api::ApprovalKind::remote_store,
                                      QFile::encodeName(dataDir).toStdString(),
                                      api::remote_store_text(*store)},
                                     true);
    }

    return addCluster(layout, path, dataDir);
}

bool OpenClusters::saveCopy(const ClusterContext& cluster, const QString& document) {
    api::ClusterLayout copy = cluster.layout();
    const bool isOriginal = canonicalFolder(document) == canonicalFolder(cluster.document());
    if (!isOriginal) copy.address_range = 0;

    const auto saved = isOriginal ? factory_.save(document, copy)
                                  : saveWithResources(factory_, cluster.document(), document, copy);
    if (saved) {
        emit operationSucceeded();
    } else {
        emit operationFailed(tr("Could not save %1").arg(cluster.name()),
                             QString::fromStdString(saved.error().detail));
    }
    return saved.has_value();
}

void OpenClusters::close(ClusterContext& cluster) {
    const auto found = std::ranges::find(clusters_, &cluster, &std::unique_ptr<ClusterContext>::get);
    if (found == clusters_.end()) return;
    emit removing(&cluster);
    // Remove it from the list first, so that receivers of `removed` do not find it.
    const std::unique_ptr<ClusterContext> closing = std::move(*found);
    clusters_.erase(found);
    navigator_.forget(closing->key());
    emit removed();
}

ClusterContext* OpenClusters::find(const QString& key) const {
    const auto found = std::ranges::find(clusters_, key, [](const auto& c) { return c->key(); });
    return found == clusters_.end() ? nullptr : found->get();
}

bool OpenClusters::hasActiveCluster() const {
    return std::ranges::any_of(clusters_, [](const auto& c) { return c->stopsWithWindow(); });
}

QString OpenClusters::activeClusterNames() const {
    QStringList names;
    for (const auto& cluster : clusters_)
        if (cluster->stopsWithWindow()) names << cluster->name();
    return names.join(u", "_s);
}

QString OpenClusters::defaultDataDir(const QString& document) {
    const QFileInfo file(document);
    if (file.isDir()) return document;
    return file.absoluteDir().filePath(file.completeBaseName() + u".data"_s);
}

ClusterContext* OpenClusters::addCluster(api::ClusterLayout layout, const QString& document,
                                         const QString& dataDir) {
    auto session = factory_.make(layout, document, dataDir);
    if (!isLabFolder(dataDir)) {
        recent_.remember({document, QString::fromStdString(layout.name), dataDir,
                          static_cast<int>(layout.azs.size()), static_cast<int>(layout.broker_count()),
                          QDateTime::currentMSecsSinceEpoch()});
    }

    clusters_.push_back(std::make_unique<ClusterContext>(document, std::move(layout), dataDir,
                                                         std::move(session), navigator_));
    ClusterContext* cluster = clusters_.back().get();
    cluster->setDocument(document);
    cluster->setKeyring(factory_.keyring);
    cluster->setAccount(account_);

    if (account_.isOpen()) account_.adopt(document, dataDir, this, {});
    connect(&cluster->bridge(), &SessionBridge::clusterChanged, this, [this, cluster] {
        const api::ClusterLayout& now = cluster->layout();
        recent_.setAzAndBrokerCounts(cluster->document(), static_cast<int>(now.azs.size()),
                                     static_cast<int>(now.broker_count()));
    });

    cluster->bridge().drainNow();
    emit added(cluster);
    emit operationSucceeded();
    return cluster;
}

} // namespace ui
