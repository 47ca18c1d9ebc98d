#include "ui/shell/menus.h"

#include <QMenu>
#include <QMenuBar>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype max_entries = 12;

/// Divides a menu with too many entries into submenus such as "Broker 1 – Broker 10".
void divideLongMenu(QMenu& menu) {
    constexpr qsizetype per_submenu = 10;
    const QList<QAction*> entries = menu.actions();
    if (entries.size() <= max_entries) return;

    for (qsizetype first = 0; first < entries.size(); first += per_submenu) {
        const QList<QAction*> range = entries.mid(first, per_submenu);
        for (QAction* entry : range) menu.removeAction(entry);

        QString title = range.front()->text();
        if (range.size() > 1) title += u" – "_s + range.back()->text();
        menu.addMenu(title)->addActions(range);
    }
}

} // namespace

Menus::Menus(QMainWindow& window, const PaneRegistry& registry, RecentClusters& recent)
    : QObject(&window), window_(window), registry_(registry), recent_(recent) {
    QMenuBar* bar = window_.menuBar();
    fill(bar->addMenu(tr("&File")), u"file"_s);
    fill(bar->addMenu(tr("&Edit")), u"edit"_s);
    fill(bar->addMenu(tr("&View")), u"view"_s);

    QMenu* cluster = bar->addMenu(tr("&Cluster"));
    fill(cluster->addMenu(tr("C&hange")), u"change"_s);
    fill(cluster->addMenu(tr("F&aults")), u"faults"_s);
    fill(cluster->addMenu(tr("&Data")), u"data"_s);
    fill(cluster->addMenu(tr("&Migration")), u"migration"_s);
    cluster->addSeparator();
    fill(cluster, u"cluster"_s);

    fill(bar->addMenu(tr("&Help")), u"help"_s);
    addPageShortcuts();

    // Actions without a menu still have their shortcut.
    for (const ActionInfo& info : registry_.actions()) {
        if (actions_.contains(info.id)) continue;
        auto* action = new QAction(info.title, &window_);
        action->setShortcut(info.shortcut);
        connect(action, &QAction::triggered, this, [this, &info] { info.run(cluster_, &window_); });

        window_.addAction(action);
        actions_.emplace(info.id, action);
    }

    refresh();
}

void Menus::fill(QMenu* made, const QString& id) {
    made->setToolTipsVisible(true);
    made->setObjectName(u"menu."_s + id);

    int group = 0;
    std::map<QString, QMenu*> submenus{{QString(), made}};
    for (const ActionInfo* listed : registry_.actionsByGroup()) {
        const ActionInfo& info = *listed;
        if (info.menu != id) continue;

        if (info.group != group && !made->isEmpty()) made->addSeparator();
        group = info.group;

        QMenu*& owner = submenus[info.submenu];
        if (!owner) owner = made->addMenu(info.submenu);
        owner->setToolTipsVisible(true);

        QAction* action = owner->addAction(info.title);
        action->setShortcut(info.shortcut);
        action->setCheckable(info.isChecked != nullptr);

        // Show the cluster's setting, which a click only asks to change.
        if (info.isChecked) connect(action, &QAction::triggered, this, &Menus::refresh);
        action->setObjectName(info.id);
        connect(action, &QAction::triggered, this, [this, &info] { info.run(cluster_, &window_); });
        actions_.emplace(info.id, action);

        if (info.id == "cluster.open"_L1) {
            QMenu* sub = made->addMenu(tr("Open &recent"));
            connect(sub, &QMenu::aboutToShow, this, [this, sub] { fillRecent(sub); });
        }
    }

    connect(made, &QMenu::aboutToShow, this, &Menus::refresh);
    connect(made, &QMenu::aboutToShow, this, [this, made, id] { fillDynamicActions(made, id); });
}

void Menus::fillDynamicActions(QMenu* menu, const QString& id) {
    for (QAction* old : menu->actions()) {
        if (!old->property("fromSource").toBool()) continue;
        if (QMenu* sub = old->menu())
            delete sub;
        else
            delete old;
    }

    if (!cluster_) return;

    std::map<QString, QMenu*> subs;
    const auto submenu = [&subs](QMenu* parent, const QString& title) {
        if (title.isEmpty()) return parent;

        QMenu*& sub = subs[title];
        if (!sub) sub = parent->addMenu(title);
        sub->setToolTipsVisible(true);
        sub->menuAction()->setProperty("fromSource", true);
        return sub;
    };

    int group = 0;
    bool isFirst = true;
    for (const ActionInfo& info : registry_.actionsFor(*cluster_)) {
        if (info.menu != id) continue;

        if (std::exchange(isFirst, false)) menu->addSeparator()->setProperty("fromSource", true);
        QMenu* sub = submenu(submenu(menu, info.category), info.submenu);
        if (info.group != group && !sub->isEmpty()) sub->addSeparator()->setProperty("fromSource", true);
        group = info.group;

        QAction* action = sub->addAction(info.shortTitle);
        action->setProperty("fromSource", true);
        action->setObjectName(info.id);

        const QString disabledReason = info.disabledReason ? info.disabledReason(cluster_) : QString();
        action->setEnabled(disabledReason.isEmpty());
        action->setToolTip(disabledReason.isEmpty() ? info.title : disabledReason);

        connect(action, &QAction::triggered, this, [this, run = info.run] {
            if (cluster_) run(cluster_, &window_);
        });
    }

    for (const auto& [title, sub] : subs) divideLongMenu(*sub);
}

void Menus::fillRecent(QMenu* menu) {
    menu->clear();
    for (const RecentCluster& recent : recent_.all()) {
        QAction* action = menu->addAction(recent.name);
        action->setToolTip(recent.document);
        connect(action, &QAction::triggered, this,
                [this, document = recent.document] { emit openRecent(document); });
    }
    if (menu->isEmpty()) menu->addAction(tr("No recent clusters"))->setEnabled(false);
}

void Menus::addPageShortcuts() {
    for (const PaneArea area : {PaneArea::page, PaneArea::inspector}) {
        for (const PaneInfo* pane : registry_.panes(area)) {
            if (pane->shortcut.isEmpty()) continue;
            QAction* go = window_.addAction(pane->title);
            go->setShortcut(pane->shortcut);
            connect(go, &QAction::triggered, this, [this, pane] {
                if (!cluster_ || !pane->appliesTo(*cluster_)) return;
                pane->area == PaneArea::inspector ? showInInspector(&window_, pane->id)
                                                  : cluster_->go(pane->id);
            });
        }
    }
}

void Menus::setCluster(ClusterContext* cluster) {
    if (cluster_ == cluster) return;

    if (cluster_) cluster_->bridge().disconnect(this);
    cluster_ = cluster;
    if (cluster_) {
        connect(&cluster_->bridge(), &SessionBridge::clusterChanged, this, &Menus::refresh);
        // "Undo all faults" has a shortcut, which must work even if the menu was never opened.
        connect(&cluster_->bridge(), &SessionBridge::faultsChanged, this, &Menus::refresh);
    }

    refresh();
}

void Menus::refresh() {
    for (const ActionInfo& info : registry_.actions()) {
        const auto found = actions_.find(info.id);
        if (found == actions_.end()) continue;

        found->second->setVisible(info.appliesTo(cluster_));
        if (!info.appliesTo(cluster_)) continue;
        if (info.isChecked) found->second->setChecked(info.isChecked(cluster_));

        QString disabledReason;
        if (info.needsCluster && !cluster_)
            disabledReason = tr("Open a cluster first.");
        else if (info.disabledReason)
            disabledReason = info.disabledReason(cluster_);
        found->second->setEnabled(disabledReason.isEmpty());
        found->second->setToolTip(disabledReason.isEmpty() ? info.title : disabledReason);
    }
}

void Menus::fillSwitcherMenu(QMenu* switcher) {
    refresh();
    switcher->addSeparator();
    for (const auto& id : {u"cluster.new"_s, u"cluster.open"_s, u"context.add"_s})
        switcher->addAction(action(id));

    if (!cluster_) return;
    QList<QAction*> offered;
    for (const auto& id :
         {u"cluster.start"_s, u"cluster.stop"_s, u"cluster.default_port"_s, u"cluster.reveal"_s,
          u"context.edit"_s, u"cluster.close"_s, u"cluster.delete"_s, u"context.remove"_s})
        if (action(id)->isVisible()) offered << action(id);
    const auto listed = std::ranges::count(switcher->actions(), false, &QAction::isSeparator);

    switcher->addSeparator();
    QMenu* into = listed + offered.size() > max_entries ? switcher->addMenu(tr("This cluster")) : switcher;
    into->setToolTipsVisible(true);
    into->addActions(offered);
}

QAction* Menus::action(const QString& id) const {
    const auto found = actions_.find(id);
    return found == actions_.end() ? nullptr : found->second;
}

} // namespace ui
