#include "ui/shell/window_actions.h"

#include "ui/aws/msk/msk_cluster_options.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/components/components_page.h"
#include "ui/core/help/help_actions.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/style/language.h"
#include "ui/core/style/state_labels.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/data_table.h"
#include "ui/learn/labs/labs_page.h"
#include "ui/learn/scenarios/scenarios_page.h"
#include "ui/monitoring/logs/logs_page.h"
#include "ui/shell/approval_banner.h"
#include "ui/shell/delete_cluster_dialog.h"
#include "ui/shell/dialogs/export_format_dialog.h"
#include "ui/shell/dialogs/preferences_dialog.h"
#include "ui/shell/external/context_actions.h"
#include "ui/shell/external/context_list.h"
#include "ui/shell/help/about.h"
#include "ui/shell/help/fidelity_page.h"
#include "ui/shell/help/welcome_page.h"
#include "ui/shell/main_window.h"
#include "ui/shell/migration/migration_actions.h"
#include "ui/shell/migration_support.h"
#include "ui/shell/new_cluster/edit_layout_dialog.h"
#include "ui/shell/new_cluster/new_cluster_dialog.h"
#include "ui/shell/sidebar/cluster_switcher.h"
#include "ui/shell/sidebar/page_tabs.h"
#include "ui/shell/sidebar/section_list.h"
#include "ui/shell/sidebar/sidebar.h"
#include "ui/shell/snapshots_dialog.h"
#include "ui/shell/window_group.h"
#include "ui/shell/window_inspector.h"

#include <QApplication>
#include <QClipboard>
#include <QCoreApplication>
#include <QDesktopServices>
#include <QFileDialog>
#include <QFileInfo>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QUrl>
#include <utility>

namespace ui {
namespace {

using namespace Qt::StringLiterals;

struct WindowActions {
    Q_DECLARE_TR_FUNCTIONS(ui::WindowActions)
};

void openDialog(MainWindow& window) {
    auto* dialog = new QFileDialog(
        &window, WindowActions::tr("Open a cluster"), QString(),
        WindowActions::tr(
            "Cluster documents and snapshots (*.riparium *.yaml *.yml *.json *.riparium-snapshot)"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    QObject::connect(dialog, &QFileDialog::fileSelected, &window,
                     [&window](const QString& path) { window.openDocument(path, false); });
    dialog->open();
}

void promptSaveDocument(MainWindow& window, ClusterContext* cluster) {
    auto* dialog =
        new QFileDialog(&window, WindowActions::tr("Save a copy of the cluster file"), cluster->document(),
                        WindowActions::tr("Cluster documents (*.riparium *.yaml *.yml *.json)"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDefaultSuffix(u"riparium"_s);

    QObject::connect(dialog, &QFileDialog::fileSelected, &window,
                     [&window, key = cluster->key()](const QString& path) {
                         if (ClusterContext* open = window.openClusters().find(key))
                             window.openClusters().saveCopy(*open, path);
                     });
    dialog->open();
}

void copyFromFocus() {
    QWidget* focus = QApplication::focusWidget();
    if (auto* line = qobject_cast<QLineEdit*>(focus))
        line->copy();
    else if (auto* text = qobject_cast<QPlainTextEdit*>(focus))
        text->copy();
    else if (focus && focus->metaObject()->indexOfMethod("copy()") >= 0)
        QMetaObject::invokeMethod(focus, "copy", Qt::DirectConnection);
}

/// Exports the focused table, or else the page's first visible one.
void exportTable(MainWindow& window) {
    auto tables = window.centralWidget()->findChildren<DataTable*>();
    tables.prepend(qobject_cast<DataTable*>(window.focusWidget()));
    for (const DataTable* table : std::as_const(tables)) {
        if (table && table->isVisible())
            return saveAs(&window, table->accessibleName() + u".csv"_s, table->csv());
    }
    window.showMessage(WindowActions::tr("This page shows no table."));
}

void setAwsEndpoint(MainWindow& window, bool enabled) {
    const auto report = [&window, enabled](const QString& url) {
        window.showMessage(
            enabled ? WindowActions::tr("The AWS endpoint is on. Point the AWS CLI and SDKs at it with "
                                        "AWS_ENDPOINT_URL=%1")
                          .arg(url)
                    : WindowActions::tr("The AWS endpoint is off."));
    };
    window.openClusters().account().setEndpointEnabled(
        enabled, &window, report, [&window](const QString& why) { window.showMessage(why); });
}

void addAccessActions(PaneRegistry& registry, MainWindow& window) {
    const auto isEnabled = [&window] { return window.openClusters().account().isEndpointEnabled(); };
    registry.add(
        ActionInfo{.id = u"aws.endpoint"_s,
                   .title = WindowActions::tr("Enable the AWS endpoint"),
                   .menu = u"cluster"_s,
                   .group = 4,
                   .needsCluster = false,
                   .run = [=, &window](ClusterContext*, QWidget*) { setAwsEndpoint(window, !isEnabled()); },
                   .keywords = u"disable"_s,
                   .isChecked = [=](const ClusterContext*) { return isEnabled(); }});

    registry.add(ActionInfo{
        .id = u"cluster.approvals"_s,
        .title = WindowActions::tr("Review approvals…"),
        .menu = u"cluster"_s,
        .group = 5,
        .run = [&window](ClusterContext* cluster, QWidget*) { window.approvals().review(*cluster); },
        .offeredFor = OfferedFor::local});
}

void newMskCluster(MainWindow& window) {
    window.newCluster();
    window.findChildren<NewClusterDialog*>().last()->setType(NewClusterDialog::Type::provisioned);
}

void addClusterFileActions(PaneRegistry& registry, MainWindow& window) {
    registry.add(ActionInfo{.id = u"cluster.new"_s,
                            .title = WindowActions::tr("New cluster…"),
                            .menu = u"file"_s,
                            .shortcut = QKeySequence::New,
                            .needsCluster = false,
                            .run = [&window](ClusterContext*, QWidget*) { window.newCluster(); }});

    registry.add(ActionInfo{.id = u"cluster.new_msk"_s,
                            .title = WindowActions::tr("New MSK-style cluster…"),
                            .needsCluster = false,
                            .run = [&window](ClusterContext*, QWidget*) { newMskCluster(window); }});

    registry.add(ActionInfo{.id = u"cluster.import"_s,
                            .title = WindowActions::tr("Import CloudFormation or Terraform…"),
                            .menu = u"file"_s,
                            .needsCluster = false,
                            .run = [&window](ClusterContext*, QWidget*) {
                                importCluster(window.openClusters().account(), &window);
                            }});

    registry.add(ActionInfo{.id = u"cluster.open"_s,
                            .title = WindowActions::tr("Open…"),
                            .menu = u"file"_s,
                            .shortcut = QKeySequence::Open,
                            .needsCluster = false,
                            .run = [&window](ClusterContext*, QWidget*) { openDialog(window); }});

    addContextActions(registry, window.openClusters());
    registry.add(ActionInfo{
        .id = u"cluster.save_as"_s,
        .title = WindowActions::tr("Save a copy as…"),
        .group = 1,
        .shortTitle = WindowActions::tr("Cluster file"),
        .shortcut = QKeySequence::SaveAs,
        .run = [&window](ClusterContext* cluster, QWidget*) { promptSaveDocument(window, cluster); },
        .offeredFor = OfferedFor::local,
        .exportNote =
            WindowActions::tr("A copy of the cluster file, with the resources that it declares. Leaves out "
                              "records, and resources that were created in other ways.")});
}

QString startDisabledReason(const ClusterContext* cluster) {
    if (!cluster->bridge().cluster().capabilities.local_cluster)
        return WindowActions::tr("This cluster is not managed by this window.");
    return cluster->isActive() ? WindowActions::tr("The cluster is already running.") : QString();
}

QString stopDisabledReason(const ClusterContext* cluster) {
    if (cluster->state() == api::ClusterState::stopping)
        return WindowActions::tr("The cluster is already stopping.");
    return cluster->isActive() ? QString() : WindowActions::tr("The cluster is not running.");
}

void addLifecycleActions(PaneRegistry& registry, MainWindow& window) {
    registry.add(ActionInfo{
        .id = u"cluster.start"_s,
        .title = WindowActions::tr("Start cluster"),
        .menu = u"cluster"_s,
        .shortcut = QKeySequence(u"Ctrl+R"_s),
        .disabledReason = startDisabledReason,
        .run = [&window](ClusterContext* cluster, QWidget*) { window.openClusters().start(*cluster); },
        .offeredFor = OfferedFor::local});

    registry.add(
        ActionInfo{.id = u"cluster.stop"_s,
                   .title = WindowActions::tr("Stop cluster…"),
                   .menu = u"cluster"_s,
                   .disabledReason = stopDisabledReason,
                   .run = [&window](ClusterContext* cluster, QWidget*) { window.stopCluster(*cluster); },
                   .offeredFor = OfferedFor::local});

    addEditLayoutAction(registry, window.openClusters());
    registry.add(ActionInfo{.id = u"cluster.reveal"_s,
                            .title = WindowActions::tr("Show data folder"),
                            .menu = u"data"_s,
                            .group = 5,
                            .run =
                                [](ClusterContext* cluster, QWidget*) {
                                    const std::string& reported = cluster->bridge().cluster().data_dir;
                                    const QString dir = reported.empty() ? cluster->dataDir()
                                                                         : QString::fromStdString(reported);
                                    QDesktopServices::openUrl(QUrl::fromLocalFile(dir));
                                },
                            .offeredFor = OfferedFor::local});

    registry.add(ActionInfo{
        .id = u"cluster.close"_s,
        .title = WindowActions::tr("Close cluster"),
        .menu = u"file"_s,
        .group = 2,
        .shortcut = QKeySequence(u"Ctrl+F4"_s),
        .run = [&window](ClusterContext* cluster, QWidget*) { closeClusterAfterCopies(window, *cluster); }});

    addDeleteClusterAction(registry, window.openClusters());
    addSnapshotActions(registry);
}

void addProgramActions(PaneRegistry& registry, MainWindow& window) {
    registry.add(ActionInfo{.id = u"window.new"_s,
                            .title = WindowActions::tr("New window"),
                            .menu = u"file"_s,
                            .group = 3,
                            .shortcut = QKeySequence(u"Ctrl+Alt+N"_s),
                            .needsCluster = false,
                            .run = [&window](ClusterContext*, QWidget*) { window.newWindow(); }});

    registry.add(ActionInfo{.id = u"app.quit"_s,
                            .title = WindowActions::tr("Quit"),
                            .menu = u"file"_s,
                            .group = 3,
                            .shortcut = QKeySequence(u"Ctrl+Q"_s),
                            .needsCluster = false,
                            .run = [&window](ClusterContext*, QWidget*) { window.quit(); }});
}

void addEditAndNavigationActions(PaneRegistry& registry, MainWindow& window) {
    registry.add(ActionInfo{.id = u"edit.copy"_s,
                            .title = WindowActions::tr("Copy"),
                            .menu = u"edit"_s,
                            .shortcut = QKeySequence::Copy,
                            .needsCluster = false,
                            .run = [](ClusterContext*, QWidget*) { copyFromFocus(); }});

    registry.add(ActionInfo{.id = u"edit.find"_s,
                            .title = WindowActions::tr("Find"),
                            .menu = u"edit"_s,
                            .shortcut = QKeySequence::Find,
                            .needsCluster = false,
                            .run = [&window](ClusterContext*, QWidget*) { window.find(); }});

    registry.add(ActionInfo{.id = u"edit.export"_s,
                            .title = WindowActions::tr("Export the table as CSV…"),
                            .menu = u"edit"_s,
                            .shortcut = QKeySequence(u"Ctrl+Shift+E"_s),
                            .needsCluster = false,
                            .run = [&window](ClusterContext*, QWidget*) { exportTable(window); }});

    registry.add(ActionInfo{.id = u"go.to"_s,
                            .title = WindowActions::tr("Go to…"),
                            .menu = u"view"_s,
                            .shortcut = QKeySequence(u"Ctrl+K"_s),
                            .needsCluster = false,
                            .run = [&window](ClusterContext*, QWidget*) { window.showPalette(); }});

    registry.add(ActionInfo{.id = u"go.back"_s,
                            .title = WindowActions::tr("Back"),
                            .menu = u"view"_s,
                            .shortcut = QKeySequence(u"Alt+Left"_s),
                            .needsCluster = false,
                            .run = [&window](ClusterContext*, QWidget*) { window.navigator().back(); }});

    registry.add(ActionInfo{.id = u"go.forward"_s,
                            .title = WindowActions::tr("Forward"),
                            .menu = u"view"_s,
                            .shortcut = QKeySequence(u"Alt+Right"_s),
                            .needsCluster = false,
                            .run = [&window](ClusterContext*, QWidget*) { window.navigator().forward(); }});

    registry.add(ActionInfo{.id = u"go.welcome"_s,
                            .title = WindowActions::tr("Welcome page"),
                            .menu = u"view"_s,
                            .needsCluster = false,
                            .run = [&window](ClusterContext*, QWidget*) {
                                window.navigator().go({QString(), u"welcome"_s, {}});
                            }});
}

void addSectionActions(PaneRegistry& registry, MainWindow& window) {
    for (int number = 1; const SectionInfo& info : sidebarSections()) {
        const auto show = [&window, section = info.section](ClusterContext*, QWidget*) {
            window.sidebar().chooseSection(section, false);
        };
        registry.add(ActionInfo{.id = u"section.%1"_s.arg(number),
                                .title = WindowActions::tr("Go to %1").arg(info.title),
                                .menu = u"view"_s,
                                .submenu = WindowActions::tr("Section"),
                                .icon = info.icon,
                                .shortcut = QKeySequence(u"Ctrl+%1"_s.arg(number)),
                                .needsCluster = false,
                                .run = show});
        ++number;
    }
}

void addLayoutActions(PaneRegistry& registry, MainWindow& window) {
    const auto add = [&](const QString& id, const QString& title, const QString& keys,
                         std::function<void()> run) {
        registry.add(ActionInfo{.id = id,
                                .title = title,
                                .menu = u"view"_s,
                                .group = 1,
                                .shortcut = QKeySequence(keys),
                                .needsCluster = false,
                                .run = [run](ClusterContext*, QWidget*) { run(); }});
    };

    add(u"cluster.switch"_s, WindowActions::tr("Switch cluster…"), u"Ctrl+Shift+K"_s,
        [&window] { window.sidebar().switcher().click(); });
    add(u"focus.next"_s, WindowActions::tr("Focus the next area"), u"F6"_s,
        [&window] { window.focusNextArea(); });
    add(u"tab.next"_s, WindowActions::tr("Next tab"), u"Ctrl+F6"_s, [&window] {
        PageTabs& tabs = window.sidebar().tabs();
        if (tabs.isVisible()) tabs.setCurrentIndex((tabs.currentIndex() + 1) % tabs.count());
    });

    InternalItems& internal = InternalItems::instance();
    registry.add(
        ActionInfo{.id = u"internal.show"_s,
                   .title = WindowActions::tr("Show internal topics, groups and clients"),
                   .menu = u"view"_s,
                   .group = 1,
                   .shortcut = QKeySequence(u"Ctrl+Shift+H"_s),
                   .run = [&](ClusterContext*, QWidget*) { internal.setShown(!internal.areShown()); },
                   .keywords = u"hidden, system, __consumer_offsets"_s,
                   .isChecked = [&](const ClusterContext*) { return internal.areShown(); }});
}

/// Creates one of several exclusive options, shown in Preferences and in the command palette.
ActionInfo makeOptionAction(const QString& id, const QString& title, const QString& submenu,
                            const QString& shortTitle, std::function<bool()> isChosen,
                            std::function<void()> choose) {
    ActionInfo info;
    info.id = id;
    info.title = title;
    info.submenu = submenu;
    info.shortTitle = shortTitle;
    info.needsCluster = false;

    info.isChosen = std::move(isChosen);
    info.disabledReason = [chosen = info.isChosen](const ClusterContext*) {
        return chosen() ? WindowActions::tr("This is already selected.") : QString();
    };
    info.run = [choose = std::move(choose)](ClusterContext*, QWidget*) { choose(); };
    return info;
}

void addThemes(PaneRegistry& registry) {
    using Mode = style::Theme::Mode;
    const auto add = [&](const QString& id, const QString& title, const QString& shortTitle, Mode mode) {
        registry.add(makeOptionAction(
            id, title, WindowActions::tr("Theme"), shortTitle,
            [mode] { return style::Theme::instance().mode() == mode; },
            [mode] { style::Theme::instance().setMode(mode); }));
    };

    add(u"theme.light"_s, WindowActions::tr("Light theme"), WindowActions::tr("Light"), Mode::light);
    add(u"theme.dark"_s, WindowActions::tr("Dark theme"), WindowActions::tr("Dark"), Mode::dark);
    add(u"theme.system"_s, WindowActions::tr("System theme"), WindowActions::tr("System default"),
        Mode::system);
}

void addLanguages(PaneRegistry& registry, MainWindow& window) {
    const auto add = [&](const QString& id, const QString& code, const QString& title, const QString& name) {
        registry.add(makeOptionAction(
            id, title, WindowActions::tr("Language"), name,
            [code] { return style::chosenLanguage() == code; },
            [code, &window] {
                if (revealDialogOfOtherWindow(window)) return; // Every window is rebuilt.

                style::chooseLanguage(code);
                if (style::languageChangePending()) emit window.languageChangeRequested();
            }));
    };

    for (const style::Language& language : style::languages()) {
        add(u"language."_s + language.code, language.code,
            WindowActions::tr("Language: %1").arg(language.name), language.name);
    }
    add(u"language.system"_s, {}, WindowActions::tr("System language"), WindowActions::tr("System default"));
}

void addWelcome(PaneRegistry& registry, MainWindow& window) {
    registry.add(PaneInfo{
        .id = u"welcome"_s,
        .title = WindowActions::tr("Welcome"),
        .help = "getting-started.md",
        .area = PaneArea::page,
        .order = -1,
        .perApplication = true,
        .create = [&window](ClusterContext*, QWidget* parent) -> Page* {
            const auto stateOf = [&window](const QString& document) {
                const ClusterContext* open = window.openClusters().find(document);
                return open ? displayName(open->state()) : QString();
            };

            auto* page = new WelcomePage(window.openClusters().recent(), stateOf, parent);
            page->addSection(new ContextList(window.openClusters(), page));

            QObject::connect(page, &WelcomePage::addExternalClicked, &window,
                             [&window] { addContext(window.openClusters(), &window); });
            QObject::connect(page, &WelcomePage::labsClicked, &window,
                             [&window] { window.navigator().go({QString(), u"labs"_s, {}}); });
            QObject::connect(page, &WelcomePage::scenariosClicked, &window,
                             [&window] { window.navigator().go({QString(), u"scenarios"_s, {}}); });
            QObject::connect(page, &WelcomePage::newClicked, &window, &MainWindow::newCluster);
            QObject::connect(page, &WelcomePage::openClicked, &window, [&window] { openDialog(window); });
            QObject::connect(page, &WelcomePage::recentClusterClicked, &window,
                             [&window](const QString& document) { window.openDocument(document, false); });
            return page;
        }});
}

/// Without a cluster there is no Logs entry in the sidebar, so the same page is shown on its own.
void addProgramLog(PaneRegistry& registry, MainWindow& window) {
    registry.add(PaneInfo{
        .id = u"program_log"_s,
        .title = WindowActions::tr("Logs"),
        .help = "monitoring.md#read-broker-logs",
        .perApplication = true,
        .create = [](ClusterContext*, QWidget* parent) -> Page* { return new LogsPage(nullptr, parent); }});
    registry.add(ActionInfo{.id = u"log.show"_s,
                            .title = WindowActions::tr("Show the program's log"),
                            .menu = u"help"_s,
                            .group = 1,
                            .icon = u"log"_s,
                            .shortcut = QKeySequence(u"Ctrl+Shift+L"_s),
                            .needsCluster = false,
                            .run = [&window](ClusterContext* cluster, QWidget*) {
                                if (cluster) return cluster->go(u"logs"_s, {u"program"_s});
                                window.navigator().go({QString(), u"program_log"_s, {}});
                            }});
}

void addHelp(PaneRegistry& registry, MainWindow& window) {
    registry.add(PaneInfo{
        .id = u"fidelity"_s,
        .title = WindowActions::tr("Compatibility with Kafka"),
        .help = "../../engine/FIDELITY.md",
        .perApplication = true,
        .create = [](ClusterContext*, QWidget* parent) -> Page* { return new FidelityPage(parent); }});

    addLabPanes(registry, window);
    registry.add(ActionInfo{.id = u"help.fidelity"_s,
                            .title = WindowActions::tr("Compatibility with Kafka"),
                            .menu = u"help"_s,
                            .needsCluster = false,
                            .run = [&window](ClusterContext*, QWidget*) {
                                window.navigator().go({QString(), u"fidelity"_s, {}});
                            }});

    registry.add(
        ActionInfo{.id = u"help.shortcuts"_s,
                   .title = WindowActions::tr("Keyboard shortcuts"),
                   .menu = u"help"_s,
                   .shortcut = QKeySequence(u"?"_s),
                   .needsCluster = false,
                   .run = [&registry](ClusterContext*, QWidget* over) { showShortcuts(registry, over); }});

    registry.add(ActionInfo{.id = u"help.about"_s,
                            .title = WindowActions::tr("About Riparium"),
                            .menu = u"help"_s,
                            .needsCluster = false,
                            .run = [](ClusterContext*, QWidget* over) { showAbout(over); }});
}

} // namespace

void addWindowActions(PaneRegistry& registry, MainWindow& window) {
    addClusterFileActions(registry, window);
    addExportAction(registry);
    addAccessActions(registry, window);
    addLifecycleActions(registry, window);
    addProgramActions(registry, window);
    addEditAndNavigationActions(registry, window);
    addSectionActions(registry, window);
    addLayoutActions(registry, window);

    addComponentPanes(registry, window.openClusters().account());
    addPreferencesActions(registry);
    addThemes(registry);
    addLanguages(registry, window);

    addWelcome(registry, window);
    addScenarioPanes(registry, window);
    addGuideActions(registry, [&window] {
        const WindowInspector& inspector = window.inspector();
        if (inspector.isAncestorOf(window.focusWidget())) return inspector.currentPane();

        const QString page = window.navigator().current().page;
        const ClusterContext* cluster = window.currentCluster();
        return cluster && cluster->isExternal() && page == "home"_L1 ? u"external-clusters"_s : page;
    });

    addProgramLog(registry, window);
    addHelp(registry, window);
    addMigrationActions(registry, migrationHostOf(window.openClusters()));
    superviseCopies(window);
}

} // namespace ui
