#include "ui/cluster/canvas_page/canvas_actions.h"

#include "ui/cluster/canvas/az_canvas.h"
#include "ui/cluster/faults/fault_actions.h"
#include "ui/cluster/faults/operations.h"
#include "ui/cluster/faults/what_if_dialog.h"
#include "ui/cluster/partitions/unclean_election.h"
#include "ui/cluster/planner/planned_changes.h"
#include "ui/cluster/planner/planning_actions.h"
#include "ui/core/bridge/replay.h"
#include "ui/core/models/problem_text.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/extension_points.h"
#include "ui/core/panes/page_parts.h"

#include <QCoreApplication>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

class CanvasActions : public QObject {
    Q_DECLARE_TR_FUNCTIONS(ui::CanvasActions)
public:
    CanvasActions(ClusterContext& cluster, AzCanvas& canvas)
        : QObject(&canvas), cluster_(cluster), canvas_(canvas) {
        connect(&canvas, &AzCanvas::azMenu, this, &CanvasActions::showAzMenu);
        connect(&canvas, &AzCanvas::controllerMenu, this, &CanvasActions::showControllerMenu);
        connect(&canvas, &AzCanvas::linkMenu, this, &CanvasActions::showLinkMenu);
        connect(&canvas, &AzCanvas::addBrokerRequested, this, &CanvasActions::addBroker);
        for (const ClientRow* row : {&canvas.producers(), &canvas.consumers()}) {
            connect(row, &ClientRow::menuRequested, this, &CanvasActions::showClientMenu);
            connect(row, &ClientRow::activated, this, [this](const CanvasClient& client) {
                if (client.kind != CanvasClient::Kind::group) openClient(client); // A group opens in place.
            });
            connect(row, &ClientRow::moreRequested, this, [this] { cluster_.go(u"groups"_s); });
        }

        GroupPanel* panel = &canvas.groupPanel();
        connect(panel, &GroupPanel::pageRequested, this,
                [this, panel] { openClient(panel->group().client); });
        connect(panel, &GroupPanel::menuRequested, this, &CanvasActions::showMemberMenu);
        connect(panel, &GroupPanel::actionRequested, this, &CanvasActions::runMemberAction);

        CanvasInput* input = &canvas.input();
        connect(input, &CanvasInput::brokersMenu, this, &CanvasActions::showBrokersMenu);
        connect(input, &CanvasInput::additionRequested, this, &CanvasActions::addBroker);
        connect(input, &CanvasInput::removalRequested, this, &CanvasActions::removeBrokers);

        connect(input, &CanvasInput::replicaMenu, this, &CanvasActions::showReplicaMenu);
        connect(input, &CanvasInput::replicaDropped, this, &CanvasActions::moveReplica);
        connect(input, &CanvasInput::moveRequested, this, &CanvasActions::promptMove);
        connect(input, &CanvasInput::leaderRequested, this, &CanvasActions::makeLeader);
        input->setMoveCheck(std::bind_front(&CanvasActions::moveRefusal, this));
    }

private:
    QWidget* window() const { return canvas_.window(); }
    const PlannedChanges& changes() const { return PlannedChanges::of(cluster_.bridge()); }

    void showMenu(const QPoint& at, const MenuFiller& fill) {
        auto* menu = new QMenu(&canvas_);
        menu->setObjectName(u"canvasMenu"_s);
        menu->setToolTipsVisible(true);

        Replay& replay = Replay::of(cluster_.bridge());
        if (replay.isLive())
            fill(*menu);
        else
            menu->addAction(tr("Go live to make changes"), &replay, &Replay::goLive);
        popUp(menu, at);
    }

    void addFaults(QMenu& menu, const std::vector<ActionInfo>& faults, const api::Loss& loss) {
        menu.addSeparator();
        QAction* ask = menu.addAction(tr("What if %1?").arg(lossText(loss)), this,
                                      [this, loss] { WhatIfDialog::show(cluster_, loss, window()); });
        ask->setEnabled(cluster_.isRunning());

        menu.addSeparator();
        fillMenu(menu, cluster_, faults, window());
    }

    void addNodeFaults(QMenu& menu, const api::NodeRef& node) {
        addFaults(menu, nodeFaults(cluster_, node), {api::LossKind::node, {}, node});
    }

    void showBrokersMenu(const std::vector<std::int32_t>& brokers, const QPoint& at) {
        showMenu(at, [&](QMenu& menu) {
            const bool isOneRealBroker =
                brokers.size() == 1 && cluster_.bridge().brokers().contains({brokers.front()});
            if (!isOneRealBroker) return fillBrokersPlanMenu(menu, cluster_, brokers, window());

            fillBrokerMenu(menu, cluster_, brokers.front(), window());
            addNodeFaults(menu, {api::NodeKind::broker, brokers.front()});
        });
    }

    void showControllerMenu(std::int32_t id, const QPoint& at) {
        showMenu(at, [&](QMenu& menu) { addNodeFaults(menu, {api::NodeKind::controller, id}); });
    }

    void showAzMenu(const std::string& name, const QPoint& at) {
        const auto found = canvas_.state().azs.find(name);
        if (found == canvas_.state().azs.end()) return;

        const CanvasAz& az = found->second;
        showMenu(at, [&](QMenu& menu) {
            const std::set<std::int32_t> brokers(az.brokers.begin(), az.brokers.end());
            menu.addAction(tr("Select its brokers"), this,
                           [this, brokers] { canvas_.input().select(brokers); });
            fillAzPlanMenu(menu, cluster_, name, window());
            if (!az.isPlanned) addFaults(menu, azFaults(cluster_, name), {api::LossKind::az, name, {}});
        });
    }

    void showLinkMenu(const std::string& a, const std::string& b, const QPoint& at) {
        showMenu(at, [&](QMenu& menu) { fillMenu(menu, cluster_, linkFaults(cluster_, a, b), window()); });
    }

    void showReplicaMenu(const api::PartitionKey& key, std::int32_t broker, const QPoint& at) {
        showMenu(at, [&](QMenu& menu) {
            fillReplicaPlanMenu(menu, cluster_, key, broker, window());
            if (!uncleanElectionText(cluster_.bridge().rows(), key).isEmpty()) {
                menu.addAction(tr("Unclean election…"), this,
                               [this, key] { promptUncleanElection(cluster_, key, &canvas_); })
                    ->setEnabled(reassignDisabledReason(cluster_).isEmpty());
            }
            menu.addSeparator();
            menu.addAction(tr("Show partition"), this, [this, key] { openPartition(key); });
        });
    }

    void addGeneratorActions(QMenu& menu, std::int32_t id) {
        const auto& generators = cluster_.bridge().applications();
        if (const auto generator = generators.find({id}); generator != generators.end())
            extensions::loadGeneratorMenu(menu, cluster_, generator->second, window());
        menu.addSeparator();
    }

    void showClientMenu(const CanvasClient& client, const QPoint& at) {
        showMenu(at, [&](QMenu& menu) {
            if (client.loadGenerators.size() == 1) addGeneratorActions(menu, client.loadGenerators.front());
            menu.addAction(tr("Show in Applications"), this, [this, client] { openClient(client); });
        });
    }

    void showMemberMenu(const CanvasMember& member, const QPoint& at) {
        showMenu(at, [&](QMenu& menu) {
            if (member.loadGenerator) addGeneratorActions(menu, *member.loadGenerator);
            menu.addAction(tr("Show in Applications"), this,
                           [this, id = qt(member.clientId)] { cluster_.go(u"groups"_s, {u"client"_s, id}); });
        });
    }

    /// A member's buttons are shortcuts to items of its load generator's menu.
    void runMemberAction(MemberAction action, std::int32_t generator) {
        const std::map<MemberAction, QString> names{{MemberAction::add, u"add_member"_s},
                                                    {MemberAction::stop, u"stop"_s},
                                                    {MemberAction::slowDown, u"slow_down"_s},
                                                    {MemberAction::fullSpeed, u"full_speed"_s}};
        QMenu menu;
        addGeneratorActions(menu, generator);

        auto* item = menu.findChild<QAction*>(u"application.%1.%2"_s.arg(names.at(action)).arg(generator));
        if (!item) return; // The load generator has changed since the card was drawn.
        if (!item->isEnabled()) return showMessageBox(window(), item->text(), item->toolTip());
        item->trigger();
    }

    void openClient(const CanvasClient& client) {
        const bool isGroup = client.kind == CanvasClient::Kind::group;
        if (!client.loadGenerators.empty() && !isGroup)
            return cluster_.go(u"applications"_s, {format::id(client.loadGenerators.front())});

        cluster_.go(u"groups"_s, {isGroup ? u"group"_s : u"client"_s, qt(client.name)});
    }

    void openPartition(const api::PartitionKey& key) {
        cluster_.go(u"partitions"_s, {u"partition"_s, qt(key.topic), format::id(key.partition)});
    }

    /// A key cannot be greyed out like a menu item, so its refusal is a message.
    void planUnless(const QString& refusal, api::PlacementChange change) {
        if (!refusal.isEmpty()) return showMessageBox(window(), tr("Planned changes"), refusal);
        planChange(cluster_, std::move(change), window());
    }

    void addBroker(const std::string& az) {
        planUnless(membershipDisabledReason(cluster_), api::change::AddBrokers{{az}});
    }

    void removeBrokers(const std::vector<std::int32_t>& brokers) {
        const bool removes = !cluster_.isExternal();
        planUnless(removes ? membershipDisabledReason(cluster_) : QString(),
                   api::change::Drain{brokers, {}, removes});
    }

    QString moveRefusal(const api::PartitionKey& key, std::int32_t from, std::int32_t to) const {
        const QString general = planningDisabledReason(cluster_);
        return general.isEmpty() ? changes().moveDisabledReason(key, from, to) : general;
    }

    void moveReplica(const api::PartitionKey& key, std::int32_t from, std::int32_t to) {
        planChange(cluster_, api::change::MoveReplica{key, from, to}, window());
    }

    void promptMove(const api::PartitionKey& key, std::int32_t from) {
        promptMoveReplica(cluster_, window(), key, from);
    }

    void makeLeader(const api::PartitionKey& key, std::int32_t broker) {
        planUnless(changes().leaderDisabledReason(key, broker), api::change::MakeLeader{key, broker});
    }

    ClusterContext& cluster_;
    AzCanvas& canvas_;
};

} // namespace

void connectCanvasActions(ClusterContext& cluster, AzCanvas& canvas) {
    new CanvasActions(cluster, canvas);
}

} // namespace ui
