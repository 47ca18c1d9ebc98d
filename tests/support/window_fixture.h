#pragma once
// A main window over scripted sessions, with temporary settings and documents, and a stopped clock.
// UI thread.

#include "support/scripted_account.h"
#include "support/scripted_contexts.h"
#include "support/scripted_migration.h"
#include "support/scripted_session.h"
#include "support/stopped_clock.h"
#include "ui/core/style/theme.h"
#include "ui/shell/main_window.h"
#include "ui/shell/standard_panes.h"
#include "ui/shell/window_group.h"

#include <QApplication>
#include <QSettings>
#include <QTemporaryDir>
#include <functional>
#include <map>
#include <memory>
#include <utility>
#include <vector>

namespace support {

class WindowFixture {
public:
    /// `more` registers additional panes and actions. `family` is the font family, or empty for the default.
    explicit WindowFixture(const std::function<void(ui::PaneRegistry&)>& more = {},
                           const QString& family = {}) {
        QApplication::setOrganizationName(QStringLiteral("Riparium"));
        QApplication::setApplicationName(QStringLiteral("window-test"));

        QSettings::setDefaultFormat(QSettings::IniFormat);
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, dir_.path());
        QSettings().clear();
        ui::style::Theme::instance().start(*static_cast<QApplication*>(QCoreApplication::instance()), family);

        ui::PaneRegistry registry;
        ui::addStandardPanes(registry);
        if (more) more(registry);

        window_ = std::make_unique<ui::MainWindow>(factory(), std::move(registry));
        window_->resize(1280, 800);
        window_->show();
    }

    ui::MainWindow& window() { return *window_; }
    /// Rebuilds the window, as a language change does.
    void renewWindow() {
        ui::PaneRegistry registry;
        ui::addStandardPanes(registry);
        window_ = std::make_unique<ui::MainWindow>(*window_, std::move(registry));
        window_->windows().showOpenWindows();
    }
    /// Destroys the window with its clusters, and creates a new one with the same settings.
    void relaunch() {
        window_.reset();
        ui::PaneRegistry registry;
        ui::addStandardPanes(registry);
        window_ = std::make_unique<ui::MainWindow>(factory(), std::move(registry));
        window_->show();
    }
    /// The most recently created session that still exists.
    ScriptedSession& session() { return *sessions_.back(); }
    const std::vector<ScriptedSession*>& sessions() const { return sessions_; }
    StoppedClock clock;
    ScriptedMigration migration;
    /// The documents that can be opened, by path. Other paths fail with `refusal`.
    std::map<QString, api::ClusterLayout> documents;
    std::string refusal = "azs[0].brokers: a list is expected, not a number.";
    ScriptedContexts contexts;
    const std::shared_ptr<AccountScript> account = std::make_shared<AccountScript>();
    ui::ApprovalPort::Statuses approvals;            ///< The actions that each cluster's files request.
    std::function<void(const QString& path)> onLoad; ///< Called before a document is loaded.
    bool served = false;                             ///< Simulates another process serving every folder.

    /// Opens "orders-lab" of the preset, stopped.
    ui::ClusterContext& open(const char* preset = "ha", const QString& name = QStringLiteral("orders-lab")) {
        auto layout = *api::preset(preset);
        layout.name = name.toStdString();
        const QString path = dir_.filePath(name + QStringLiteral("/") + name + QStringLiteral(".riparium"));
        documents[path] = layout;
        ui::ClusterContext* cluster = window_->openDocument(path, false);
        Q_ASSERT(cluster);
        return *cluster;
    }
    ui::ClusterContext& openRunning(const char* preset = "ha") {
        ui::ClusterContext& cluster = open(preset);
        cluster.bridge().submit(api::StartCluster{});
        cluster.bridge().drainNow();
        return cluster;
    }
    /// Saves the context and opens its cluster, which is still connecting.
    ui::ClusterContext& openExternal(const api::Context& context = sample_context("payments")) {
        contexts.saved[context.name] = context;
        window_->openClusters().contexts().reload();
        return *window_->openDocument(ui::OpenClusters::contextKey(QString::fromStdString(context.name)),
                                      false);
    }

    template <class T>
    T* find(const char* name) {
        for (QWidget* top : QApplication::topLevelWidgets()) {
            if (top->objectName() == QLatin1StringView(name))
                if (T* self = qobject_cast<T*>(top)) return self;
            if (T* found = top->findChild<T*>(QLatin1StringView(name))) return found;
        }
        return nullptr;
    }
    const QTemporaryDir& dir() const { return dir_; }

private:
    /// Removes itself from the list when destroyed.
    struct Listed : ScriptedSession {
        Listed(api::ClusterLayout layout, std::string dataDir, std::vector<ScriptedSession*>& all)
            : ScriptedSession(std::move(layout), std::move(dataDir)), all_(all) {
            all_.push_back(this);
        }
        ~Listed() override { std::erase(all_, this); }
        std::vector<ScriptedSession*>& all_;
    };

    ui::SessionFactory factory() {
        ui::SessionFactory port;
        port.load = [this](const QString& path) -> base::Result<api::ClusterLayout> {
            if (onLoad) onLoad(path);
            const auto found = documents.find(path);
            if (found == documents.end()) return base::Error{kafka::ErrorCode::invalid_request, refusal};
            return found->second;
        };

        port.save = [this](const QString& path, const api::ClusterLayout& layout) -> base::Result<void> {
            documents[path] = layout;
            return {};
        };

        port.remove = [this](const QString& document, const QString&, QObject*, const auto& done) {
            documents.erase(document);
            done(std::vector<std::string>());
        };

        port.account = scriptedAccount(account);
        port.contexts = contexts.port();

        port.approvals.list = [this](const QString&, const QString&, QObject*, const auto& done) {
            done(approvals);
        };
        port.approvals.set = [this](const api::Approval& approval, bool approved) -> base::Result<> {
            for (api::ApprovalStatus& status : approvals)
                if (status.approval == approval) status.approved = approved;
            return {};
        };

        port.isServed = [this](const QString&) { return served; };
        port.migration = migration.port();
        port.freeRange = [] { return 14; };

        port.make = [this](const api::ClusterLayout& layout, const QString&,
                           const QString& dataDir) -> std::unique_ptr<api::Session> {
            auto session = std::make_unique<Listed>(layout, dataDir.toStdString(), sessions_);
            if (served) {
                session->feed().put(api::ClusterRow{.capabilities = {.local_cluster = true, .served = true},
                                                    .layout = layout});
            }
            return session;
        };

        return port;
    }

    QTemporaryDir dir_;
    std::vector<ScriptedSession*> sessions_;
    std::unique_ptr<ui::MainWindow> window_;
};

} // namespace support
