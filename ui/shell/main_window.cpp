#include "ui/shell/main_window.h"

#include "base/user_files.h"
#include "platform/shutdown.h"
#include "ui/cluster/planner/plan_apply.h"
#include "ui/core/bridge/replay.h"
#include "ui/core/editors/open_editors.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/drafts.h"
#include "ui/core/settings/settings.h"
#include "ui/core/style/icons.h"
#include "ui/learn/labs/lab_dock.h"
#include "ui/learn/scenarios/scenario_dock.h"
#include "ui/learn/side_dock/side_dock.h"
#include "ui/shell/approval_banner.h"
#include "ui/shell/background.h"
#include "ui/shell/closing.h"
#include "ui/shell/external/connection_bar.h"
#include "ui/shell/menus.h"
#include "ui/shell/migration/copy_progress_dialog.h"
#include "ui/shell/migration_support.h"
#include "ui/shell/new_cluster/new_cluster_dialog.h"
#include "ui/shell/notices.h"
#include "ui/shell/page_stack.h"
#include "ui/shell/palette/command_palette.h"
#include "ui/shell/session_restore.h"
#include "ui/shell/sidebar/cluster_switcher.h"
#include "ui/shell/sidebar/page_tabs.h"
#include "ui/shell/sidebar/sidebar.h"
#include "ui/shell/snapshots_dialog.h"
#include "ui/shell/top_bar.h"
#include "ui/shell/window_actions.h"
#include "ui/shell/window_group.h"
#include "ui/shell/window_inspector.h"
#include "ui/topics/workspace/workspace_store.h"

#include <QAbstractButton>
#include <QApplication>
#include <QCheckBox>
#include <QCloseEvent>
#include <QDialog>
#include <QKeyEvent>
#include <QMimeData>
#include <QScreen>
#include <QUrl>
#include <QVBoxLayout>
#include <algorithm>
#include <utility>

namespace ui {

using namespace Qt::StringLiterals;

MainWindow::MainWindow(SessionFactory factory, PaneRegistry registry, QWidget* parent)
    : WindowHost(parent), navigator_(*new Navigator), registry_(std::move(registry)),
      openClusters_(new OpenClusters(std::move(factory), navigator_, this)),
      ownedGroup_(std::make_unique<WindowGroup>(*this, registry_, *new SessionRestore(*openClusters_))),
      group_(*ownedGroup_) {
    navigator_.setParent(openClusters_);
    eraseProductionRecords(openClusters_->contexts());
    setUp();
    navigator_.go({QString(), u"welcome"_s, {}});
}

MainWindow::MainWindow(MainWindow& former, PaneRegistry registry)
    : navigator_(former.navigator_), registry_(std::move(registry)), openClusters_(former.openClusters_),
      ownedGroup_(std::make_unique<WindowGroup>(*this, registry_, former.group_.session())),
      group_(*ownedGroup_) {
    takeOver(former);
    group_.rebuildFrom(former.group_);
}

MainWindow::MainWindow(WindowGroup& group, int windowId, PaneRegistry registry)
    : navigator_(*new Navigator), registry_(std::move(registry)),
      openClusters_(new OpenClusters(group.current().openClusters().first(), windowId, navigator_, this)),
      group_(group) {
    navigator_.setParent(openClusters_);
    setUp();
    navigator_.go({QString(), u"welcome"_s, {}});
}

MainWindow::MainWindow(WindowGroup& group, MainWindow& former, PaneRegistry registry)
    : navigator_(former.navigator_), registry_(std::move(registry)), openClusters_(former.openClusters_),
      group_(group) {
    takeOver(former);
}

void MainWindow::takeOver(MainWindow& former) {
    openClusters_->setParent(this);

    former.saveWindowState();
    commitOpenEditor(former);
    for (const auto& cluster : openClusters_->clusters()) Drafts::of(*cluster).saveAll();

    setUp();
    onLocationChanged(navigator_.current());

    moveModelessDialogs(former, *this);
    if (labDockOf(former)) showLabDock(*this);
    if (scenarioDockOf(former)) showScenarioDock(*this);
}

void MainWindow::setUp() {
    setWindowTitle(u"Riparium"_s);
    setWindowIcon(style::applicationIcon());
    setAcceptDrops(true);
    setMinimumSize(900, 500);
    addWindowActions(registry_, *this);
    build();
    connectParts();
    for (const auto& cluster : openClusters_->clusters()) onClusterAdded(cluster.get());

    geometryTimer_.setSingleShot(true);
    geometryTimer_.setInterval(1000);
    connect(&geometryTimer_, &QTimer::timeout, this, &MainWindow::saveWindowState);
    restoreWindowState();
}

MainWindow::~MainWindow() {
    // Pages use their cluster until they are destroyed, so delete them before the clusters.
    disconnect(&navigator_, nullptr, this, nullptr);
    inspector_->setCluster(nullptr);
    for (const auto& cluster : openClusters_->clusters()) {
        pages_->removeCluster(cluster->key());
    }
}

void MainWindow::build() {
    auto* whole = new QWidget(this);
    sidebar_ = new Sidebar(registry_, *openClusters_, navigator_, whole);
    topBar_ = new TopBar(sidebar_->tabs(), whole);
    QWidget* centre = pageArea_ = new QWidget(whole);
    auto* grid = new QGridLayout(whole);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setSpacing(0);
    grid->addWidget(sidebar_, 0, 0, 2, 1);
    grid->addWidget(topBar_, 0, 1);
    grid->addWidget(centre, 1, 1);
    grid->setRowStretch(1, 1);
    setCentralWidget(whole);

    auto* column = new QVBoxLayout(centre);
    column->setContentsMargins(16, 8, 16, 12);
    column->setSpacing(8);
    auto* notice = new Banner(centre);
    notice->setObjectName(u"notice"_s);
    notices_ = new Notices(*notice);
    auto* stopping = new Banner(centre);
    pages_ = new PageStack(registry_, centre);
    inspector_ = new WindowInspector(registry_, centre);
    column->addWidget(new ConnectionBar(*openClusters_, navigator_, registry_, *whole, centre));
    column->addWidget(stopping);
    column->addWidget(notice);
    column->addWidget(approvals_ = new ApprovalBanner(openClusters_->approvals(), centre));
    column->addWidget(withInspector(pages_, inspector_), 1);

    menus_ = new Menus(*this, registry_, openClusters_->recent());
    closing_ = new Closing(*this, *stopping);
}

void MainWindow::connectParts() {
    connect(&navigator_, &Navigator::moved, this, &MainWindow::onLocationChanged);
    connect(openClusters_, &OpenClusters::added, this, &MainWindow::onClusterAdded);

    connect(openClusters_, &OpenClusters::removing, this, [this](ClusterContext* cluster) {
        pages_->removeCluster(cluster->key());
        notices_->clearMessage(cluster->key());

        // The window may have switched to another cluster while this one was stopping.
        if (cluster != currentCluster()) return;
        topBar_->setCluster(nullptr);
        inspector_->setCluster(nullptr);
        menus_->setCluster(nullptr);
    });

    connect(openClusters_, &OpenClusters::removed, this, [this] {
        if (!navigator_.current().page.isEmpty()) return;
        const auto& left = openClusters_->clusters();
        if (left.empty())
            navigator_.go({QString(), u"welcome"_s, {}});
        else
            left.back()->go(u"home"_s);
    });

    connect(openClusters_, &OpenClusters::operationFailed, this,
            [this](const QString& title, const QString& message) { showFailure(title + u": "_s + message); });
    connect(openClusters_, &OpenClusters::operationSucceeded, this, [this] { notices_->clearMessage({}); });

    connect(topBar_, &TopBar::paletteClicked, this, &MainWindow::showPalette);
    connect(&sidebar_->switcher(), &ClusterSwitcher::menuOpening, menus_, &Menus::fillSwitcherMenu);
    connect(inspector_, &Inspector::closed, this, [this] {
        if (!pages_->isAncestorOf(focusWidget())) focusPage();
    });
    connect(closing_, &Closing::aboutToQuit, this, [this] {
        platform::begin_shutdown();
        group_.session().saveAndStopRecording();
    });

    connect(menus_, &Menus::openRecent, this, [this](const QString& path) { openDocument(path, false); });
    connect(approvals_, &ApprovalBanner::reviewed, this, [this] {
        for (MainWindow* other : group_.openWindows()) other->approvals().refresh();
    });
    connect(sidebar_, &Sidebar::problemsClicked, this, &MainWindow::toggleProblems);
}

ClusterContext* MainWindow::openDocument(const QString& path, bool start) {
    if (base::file_ending(path.toStdString()) == api::snapshot_file_ending) {
        openSnapshotFile(*openClusters_, path, this);
        return nullptr;
    }

    const QString shown = navigator().current().cluster;
    ClusterContext* cluster = openClusters_->open(path);
    if (!cluster) return nullptr;

    if (cluster->key() != shown) cluster->go(u"home"_s);
    if (start && !cluster->isActive()) cluster->start();
    return cluster;
}

void MainWindow::restoreSession() {
    group_.restoreSession();
}

Background& MainWindow::background() {
    return group_.background();
}

void MainWindow::newWindow() {
    // A path can select an item or start an action, so only the page is passed on.
    Location start{navigator_.current().cluster, navigator_.current().page, {}};
    if (const PaneInfo* pane = registry_.pane(start.page); pane && pane->area == PaneArea::child_page)
        start.page = pane->parent;

    if (!group_.openWindow(start)) showMessage(tr("No more windows can be opened. Close one first."));
}

void MainWindow::showLocationOrCanvas(const Location& location) {
    ClusterContext* cluster = openClusters_->find(location.cluster);
    const PaneInfo* pane = registry_.pane(location.page);
    const bool exists = pane && (pane->area == PaneArea::page || pane->area == PaneArea::child_page) &&
                        (pane->perApplication || (cluster && pane->appliesTo(*cluster)));
    if (!cluster && !openClusters_->clusters().empty()) cluster = openClusters_->clusters().back().get();

    if (exists)
        navigator_.open(location);
    else if (cluster)
        cluster->go(u"home"_s);
}

void MainWindow::showFailure(const QString& message) {
    notices_->showMessage({}, Banner::Kind::bad, message);
}

void MainWindow::newCluster() {
    auto* dialog = new NewClusterDialog(openClusters_->freeRange(), this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);

    connect(dialog, &NewClusterDialog::createRequested, this, [this, dialog](bool start) {
        ClusterContext* cluster =
            openClusters_->create(dialog->clusterLayout(), dialog->document(), dialog->dataDir());
        if (!cluster) {
            dialog->showError(notices_->message({}));
            notices_->clearMessage({}); // The dialog shows the error instead.
            return;
        }

        dialog->accept();
        cluster->go(u"home"_s);
        if (start) cluster->start();
    });

    // A lab's cluster has an account of its own.
    ClusterContext* shown = sidebar().shownCluster();
    if (shown && &shown->account() != &openClusters_->account() && shown->account().isOpen()) {
        dialog->offerMsk(shown->account(),
                         tr("It is created in the temporary AWS account of %1, and is deleted with it.")
                             .arg(shown->name()));
        return ui::openDialog(*shown, dialog);
    }

    dialog->offerMsk(openClusters_->account());
    dialog->open();
}

void MainWindow::stopCluster(ClusterContext& cluster) {
    Replay::leave(cluster.bridge());

    const QString prompt =
        cluster.isServed() ? tr("Stop %1 and the process that runs it?") : tr("%1 is running. Stop it?");
    closing_->confirmStop({&cluster}, prompt.arg(cluster.name()), tr("Stop cluster"),
                          [this, key = cluster.key()] {
                              if (ClusterContext* open = openClusters_->find(key))
                                  open->bridge().submit(api::StopCluster{});
                          });
}

void MainWindow::closeCluster(ClusterContext& cluster) {
    if (revealDialogOfOtherWindow(*this)) return;

    const QPointer<ClusterContext> open(&cluster);
    const auto close = [this, open] {
        if (open) openClusters_->close(*open);
    };

    const auto stopAndClose = [this, open, close] {
        if (!open) return;

        closing_->setQuitting(false);
        closing_->confirmAndStop({open}, tr("%1 is running. Stop it and close it?").arg(open->name()),
                                 tr("Stop and close"), close);
    };

    confirmLeavingPlans({&cluster}, this, [this, stopAndClose, key = cluster.key()] {
        confirmLosingDrafts(group_.contexts(key), this, stopAndClose);
    });
}

std::vector<WindowHost*> MainWindow::allWindows() const {
    return {std::from_range, group_.allWindows()};
}

ClusterContext* MainWindow::currentCluster() const {
    return openClusters_->find(navigator_.current().cluster);
}

void MainWindow::onClusterAdded(ClusterContext* cluster) {
    connect(cluster, &ClusterContext::actionRequested, this,
            [this, cluster](const QString& id) { runAction(id, cluster); });
    for (const PaneInfo* pane : registry_.panes(PaneArea::page))
        if (pane->onClusterAdded) pane->onClusterAdded(*cluster);
    notices_->watchCluster(cluster);
    if (ownedGroup_) background().notifyAboutAlarms(*cluster);
    group_.updateRefreshRate();
}

void MainWindow::onLocationChanged(const Location& to) {
    ClusterContext* cluster = openClusters_->find(to.cluster);
    const Page* previous = pages_->currentPage();
    Page* page = pages_->show(to, cluster);
    if (!page) return;

    topBar_->setCluster(cluster);
    sidebar_->showLocation(to);

    inspector_->setCluster(cluster);
    menus_->setCluster(cluster);
    notices_->setCurrentCluster(to.cluster);
    approvals_->setCluster(cluster);

    setWindowTitle(cluster ? tr("%1 - Riparium").arg(cluster->name()) : u"Riparium"_s);
    if (!sidebar_->isBrowsing() && (page != previous || !page->isAncestorOf(focusWidget())))
        page->takeFocus();
}

void MainWindow::focusPage() {
    if (Page* page = pages_->currentPage()) page->takeFocus();
}

void MainWindow::toggleProblems() {
    if (inspector_->isVisible()) return inspector_->dismiss();

    if (!currentCluster()) sidebar_->chooseSection(PaneSection::cluster, false);
    inspector_->reveal(u"problems"_s);
}

void MainWindow::focusNextArea() {
    QWidgetList areas{sidebar_, &sidebar_->tabs(), pages_};
    for (Inspector* open : pageArea_->findChildren<Inspector*>())
        if (open->isVisible()) areas << open;
    if (QWidget* card = SideDock::shownIn(*this)) areas << card;

    // An inspector is inside its page, so the last area that contains the focus is the current one.
    QWidget* next = sidebar_;
    for (qsizetype index = 0; index < areas.size(); ++index)
        if (areas[index]->isAncestorOf(focusWidget())) next = areas[(index + 1) % areas.size()];

    if (next == pages_) return focusPage();
    next->setFocus(Qt::TabFocusReason);
}

void MainWindow::fitSidebar() {
    const int cardWidth = SideDock::shownIn(*this) ? SideDock::least_width : 0;
    sidebar_->setCompact(width() - cardWidth < 64 * fontMetrics().height());
}

void MainWindow::runAction(const QString& id, ClusterContext* cluster) {
    const ActionInfo* action = registry_.action(id);
    if (!action || (action->needsCluster && !cluster) || !action->appliesTo(cluster)) return;
    if (const QString reason = action->disabledReason ? action->disabledReason(cluster) : QString();
        !reason.isEmpty())
        return notices_->showMessage(cluster ? cluster->key() : QString(), Banner::Kind::info, reason);
    notices_->onActionRun(cluster ? cluster->key() : QString());
    action->run(cluster, this);
}

void MainWindow::showPalette() {
    auto* palette = new CommandPalette(registry_, *openClusters_, currentCluster(), this);
    palette->show();
}

void MainWindow::showMessage(const QString& message) {
    const ClusterContext* cluster = currentCluster();
    notices_->showMessage(cluster ? cluster->key() : QString(), Banner::Kind::info, message);
}

void MainWindow::find() {
    if (Page* page = pages_->currentPage()) page->find();
}

void MainWindow::changeEvent(QEvent* event) {
    QMainWindow::changeEvent(event);
    const bool activityChanged =
        event->type() == QEvent::ActivationChange || event->type() == QEvent::WindowStateChange;
    if (!activityChanged || !closing_) return;

    group_.onWindowStateChanged(*this);
    // Keep the drain interval unchanged while a cluster is stopping.
    if (!closing_->isInProgress()) group_.updateRefreshRate();
}

void MainWindow::moveEvent(QMoveEvent* event) {
    QMainWindow::moveEvent(event);
    geometryTimer_.start();
}

void MainWindow::resizeEvent(QResizeEvent* event) {
    QMainWindow::resizeEvent(event);
    fitSidebar();
    geometryTimer_.start();
}

// Enter activates the focused button, as Space does, because many buttons look like links.
void MainWindow::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_F5) return runAction(u"context.refresh"_s, currentCluster());
    const bool enter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    auto* button = qobject_cast<QAbstractButton*>(focusWidget());
    if (!enter || !button || qobject_cast<QCheckBox*>(button)) return QMainWindow::keyPressEvent(event);
    if (!event->isAutoRepeat()) button->click();
}

void MainWindow::mousePressEvent(QMouseEvent* event) {
    if (event->button() == Qt::BackButton) navigator_.back();
    if (event->button() == Qt::ForwardButton) navigator_.forward();
}

void MainWindow::closeEvent(QCloseEvent* event) {
    commitOpenEditor(*this);
    saveWindowState();

    // Do not prompt during a desktop logout. The clusters stop with the windows.
    const bool isQuitting = closeConfirmed_ || qApp->isSavingSession();
    if (!isQuitting && group_.openWindows() != std::vector{this}) return group_.closeWindow(*this);

    const bool needsPrompt = openClusters_->hasActiveCluster() || !allRunningCopies(group_).empty() ||
                             !runningTransfersText(group_).isEmpty() ||
                             !unfinishedPlansText(allClusters()).isEmpty() ||
                             !unsavedDraftsText(group_.contexts()).isEmpty();
    if (isQuitting || !needsPrompt) return group_.session().saveAndStopRecording();

    event->ignore();
    if (openClusters_->hasActiveCluster() && settings::whenClosed.get() == WhenClosed::keep_running)
        return background().hideWindow();

    confirmQuitting(
        [this] { openClusters_->hasActiveCluster() ? closeWithRunningClusters() : forceClose(); });
}

std::vector<ClusterContext*> MainWindow::allClusters() const {
    std::vector<ClusterContext*> all;
    for (const auto& cluster : openClusters_->clusters()) all.push_back(cluster.get());
    return all;
}

void MainWindow::forceClose() {
    group_.session().saveAndStopRecording();
    for (MainWindow* open : std::vector(group_.openWindows())) {
        open->closeConfirmed_ = true;
        open->close();
    }
}

void MainWindow::confirmQuitting(const std::function<void()>& then) {
    if (revealDialogOfOtherWindow(*this)) return;

    const auto confirmDrafts = [this, then] { confirmLosingDrafts(group_.contexts(), this, then); };
    const auto confirmPlans = [=, this] { confirmLeavingPlans(allClusters(), this, confirmDrafts); };
    const auto confirmTransfers = [=, this] { confirmStoppingTransfers(*this, confirmPlans); };
    confirmStoppingCopies(this, allRunningCopies(group_), confirmTransfers);
}

void MainWindow::stopClustersAndQuit() {
    confirmQuitting([this] {
        closing_->setQuitting(true);
        closing_->stopNow(allClusters(), [this] { forceClose(); });
    });
}

void MainWindow::closeWithRunningClusters() {
    closing_->setQuitting(true);
    const auto close = [this] { forceClose(); };
    if (settings::whenClosed.get() == WhenClosed::stop) return closing_->stopNow(allClusters(), close);
    closing_->confirmAndStop(allClusters(), tr("%1 is running.").arg(openClusters_->activeClusterNames()),
                             tr("Stop and close"), close,
                             Closing::KeepRunning{background().buttonLabel(), background().explanation(),
                                                  [this] { background().hideWindow(); }});
}

void MainWindow::quit() {
    confirmQuitting([this] {
        const QString prompt =
            tr("Still running: %1. Stop and quit?").arg(openClusters_->activeClusterNames());
        closing_->setQuitting(true);
        closing_->confirmAndStop(allClusters(), prompt, tr("Stop and quit"), [this] { forceClose(); });
    });
}

void MainWindow::saveWindowState() {
    settings::windowGeometry.of(windowSettingName(windowId())).set(saveGeometry());
}

void MainWindow::restoreWindowState() {
    if (restoreGeometry(settings::windowGeometry.of(windowSettingName(windowId())).get())) return;

    // Leave space for the window frame, whose size is not known yet.
    constexpr QSize wanted(1440, 900), frame(16, 48);
    if (ownedGroup_) return resize(wanted.boundedTo(screen()->availableSize() - frame));

    const QWidget& previous = group_.current();
    const QRect available = previous.screen()->availableGeometry();
    resize(previous.size().boundedTo(available.size() - frame));

    const QRect cascaded(previous.pos() + QPoint(32, 32), size() + frame);
    move(available.contains(cascaded) ? cascaded.topLeft() : available.topLeft());
}

void MainWindow::dragEnterEvent(QDragEnterEvent* event) {
    for (const QUrl& url : event->mimeData()->urls())
        if (url.isLocalFile() && hasDocumentSuffix(url.path())) event->acceptProposedAction();
}

void MainWindow::dropEvent(QDropEvent* event) {
    for (const QUrl& url : event->mimeData()->urls())
        if (url.isLocalFile()) openDocument(url.toLocalFile(), false);
}

} // namespace ui
