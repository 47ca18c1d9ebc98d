// Consumer groups on the canvas: their members, the buttons that cause a rebalance, and their replay.

#include "support/canvas_scenes.h"
#include "support/test_program.h"
#include "ui/cluster/canvas/group_panel.h"
#include "ui/cluster/replay/replay_text.h"
#include "ui/core/bridge/clock.h"
#include "ui/core/bridge/history/recorded_clients.h"
#include "ui/core/bridge/replay.h"
#include "ui/core/widgets/search_popup.h"

#include <QLineEdit>
#include <QPushButton>
#include <algorithm>
#include <set>
#include <string>
#include <vector>

using namespace Qt::StringLiterals;

namespace {

/// Its members are worker-1, worker-2 and so on, and they get the partitions in turn.
api::GroupRow roundRobinGroup(const std::string& id, int members, const std::string& topic, int partitions) {
    api::GroupRow group{.id = id, .state = "Stable", .members = members};
    for (int index = 0; index < members; ++index) {
        const std::string name = "worker-" + std::to_string(index + 1);
        api::GroupMember member{.id = name + "-id", .client_id = name};
        for (int partition = index; partition < partitions; partition += members)
            member.partitions.push_back({topic, partition});
        group.assignments.push_back(member);
    }
    return group;
}

api::GroupRebalanced rebalanceEndingIn(const api::GroupRow& group) {
    api::GroupRebalanced event{.group = group.id, .generation = 1, .assignor = "roundrobin"};
    for (const api::GroupMember& member : group.assignments) {
        api::RebalanceParticipant part{.member = member.id, .client_id = member.client_id};
        for (const api::GroupMember::Partition& it : member.partitions)
            part.after[it.topic].push_back(it.partition);
        event.members.push_back(part);
    }
    event.members.back().cause = api::GroupCause::joined;
    return event;
}

/// Three brokers, and the topic "invoices", whose partition N is led by broker N + 1.
struct CanvasGroupFixture : support::WindowFixture {
    CanvasGroupFixture() {
        window().resize(1440, 900);
        session().add_topic("invoices", 3, 0);
    }

    void show(const QStringList& path) {
        support::settle(*this);
        cluster.navigator().open({cluster.key(), u"home"_s, QStringList{u"topic"_s} + path});
        support::settle(*this);
    }

    void openGroup(const api::GroupRow& group, const QString& topic = u"invoices"_s) {
        session().feed().put(group);
        show({topic, u"group"_s, QString::fromStdString(group.id)});
    }

    const ui::CanvasMember& member(std::size_t card) const { return panel.cards().at(card)->member(); }

    template <class Command>
    Command lastSent() {
        Command last;
        for (const api::Command& command : session().commands())
            if (const auto* sent = command.get_if<Command>()) last = *sent;
        return last;
    }

    ui::ClusterContext& cluster = support::showLargeCluster(*this, 3, 3);
    ui::AzCanvas& canvas = *window().findChild<ui::AzCanvas*>();
    ui::GroupPanel& panel = canvas.groupPanel();
};

} // namespace

class CanvasGroupsTest : public QObject {
    Q_OBJECT
    using Partitions = std::vector<std::int32_t>;

private slots:
    void a_click_opens_a_group_into_its_members_and_escape_closes_it() {
        CanvasGroupFixture f;
        f.session().feed().put(roundRobinGroup("billing", 2, "invoices", 3));
        f.show({u"invoices"_s});
        QVERIFY(!f.panel.isVisible());

        QTest::mouseClick(f.canvas.consumers().cards().at(0), Qt::LeftButton);
        QVERIFY(f.panel.isVisible());
        QCOMPARE(f.member(0).partitions, (Partitions{0, 2}));
        QCOMPARE(f.member(1).partitions, Partitions{1});
        QCOMPARE(f.canvas.routes().routes().size(), 3U);

        QTest::keyClick(f.window().focusWidget(), Qt::Key_Escape);
        QVERIFY(!f.panel.isVisible());
        QCOMPARE(f.window().focusWidget(), f.canvas.consumers().cards().at(0));
    }

    void a_member_with_the_focus_marks_its_replicas_and_its_routes() {
        CanvasGroupFixture f;
        f.openGroup(roundRobinGroup("billing", 2, "invoices", 3));

        f.panel.cards().at(0)->setFocus();
        QTRY_VERIFY(f.canvas.card(2)->marks().isMarked(2));
        QVERIFY(!f.canvas.card(2)->marks().isMarked(1));
        QCOMPARE(std::ranges::count(f.canvas.routes().routes(), true, &ui::RouteLayer::Route::isDimmed), 1);
    }

    void a_member_is_idle_only_without_any_partition_and_outside_a_rebalance() {
        CanvasGroupFixture f;
        api::GroupRow group = roundRobinGroup("billing", 5, "invoices", 3);
        group.assignments[4].partitions = {{"orders", 0}};
        f.openGroup(group);
        QCOMPARE(f.panel.cards().at(3)->accessibleDescription(), u"Idle"_s);
        QCOMPARE(f.panel.cards().at(4)->accessibleDescription(), u"Reads other topics"_s);

        group.state = "PreparingRebalance";
        f.openGroup(group);
        QVERIFY(!f.member(3).isIdle);
    }

    void a_large_group_shows_its_readers_first_and_counts_the_idle_members_that_do_not_fit() {
        CanvasGroupFixture f;
        api::GroupRow group = roundRobinGroup("billing", 30, "invoices", 3);
        std::swap(group.assignments.front().partitions, group.assignments.back().partitions);
        f.openGroup(group);
        QCOMPARE(f.member(2).name, u"worker-30"_s);

        const std::size_t hidden = 30 - f.panel.cards().size();
        QCOMPARE(f.find<QPushButton>("moreMembers")->text(), u"%1 more, %1 idle"_s.arg(hidden));
    }

    void the_members_of_an_external_group_have_no_route_to_a_missing_leader() {
        api::RowStore rows;
        rows.cluster.external.emplace();
        rows.brokers[{1}] = {.id = 1, .state = api::NodeState::online};
        rows.partitions[{"orders", 0}] = {.key = {"orders", 0}, .leader = 1};
        rows.partitions[{"orders", 1}] = {.key = {"orders", 1}, .leader = -1};
        rows.groups[{"billing"}] = roundRobinGroup("billing", 1, "orders", 2);

        const ui::ClientActivity none;
        const ui::ClientSources sources{.rows = rows, .activity = none, .topic = "orders"};
        const ui::CanvasGroup group = ui::canvasGroupOf(sources, ui::canvasClientsOf(sources).at(0));
        QCOMPARE(group.members.at(0).partitions, (Partitions{0, 1}));
        QCOMPARE(group.members.at(0).leaders, std::set<std::int32_t>{1});
    }

    void one_click_adds_slows_down_or_stops_a_load_generators_member() {
        CanvasGroupFixture f;
        f.cluster.bridge().submit(
            api::StartLoadGenerators{"worker-1", api::ConsumerPlan{"billing", {"invoices"}}});
        f.openGroup(roundRobinGroup("billing", 2, "invoices", 3));
        const auto button = [&](std::size_t card, const QString& name) {
            return f.panel.cards().at(card)->findChild<QPushButton*>(name);
        };
        QVERIFY(!button(1, u"stopMember"_s)->isVisible());

        f.find<QPushButton>("addMember")->click();
        QCOMPARE(f.session().count<api::StartLoadGenerators>(), 2);
        QCOMPARE(std::get<api::ConsumerPlan>(f.lastSent<api::StartLoadGenerators>().plan).group, "billing");

        button(0, u"memberSpeed"_s)->click();
        QCOMPARE_GT(f.lastSent<api::ControlLoadGenerator>().delay_ms, 0);

        button(0, u"stopMember"_s)->click();
        QCOMPARE(f.lastSent<api::ControlLoadGenerator>().action, api::LoadGeneratorAction::stop);
    }

    void each_of_two_hundred_members_can_be_reached_among_a_thousand_groups() {
        CanvasGroupFixture f;
        f.session().add_topic("wide", 1000, 0);
        for (int index = 0; index < 1000; ++index)
            f.session().feed().put(roundRobinGroup("group-" + std::to_string(index), 1, "wide", 3));
        f.openGroup(roundRobinGroup("billing", 200, "wide", 1000), u"wide"_s);
        QCOMPARE_LT(f.panel.cards().size(), 12U);
        QCOMPARE(f.member(1).name, u"worker-2"_s);

        f.find<QPushButton>("moreMembers")->click();
        auto* field = f.window().findChild<ui::SearchPopup*>()->findChild<QLineEdit*>();
        QTest::keyClicks(field, u"worker-200"_s);
        QTest::keyClick(field, Qt::Key_Return);
        QCOMPARE(f.panel.cards().back()->member().partitions, (Partitions{199, 399, 599, 799, 999}));
    }

    void a_replay_shows_the_assignment_of_each_rebalance_within_one_drain() {
        CanvasGroupFixture f;
        ui::Replay& replay = ui::Replay::of(f.cluster.bridge());
        support::settle(f);
        const quint64 first = replay.history().firstNumber() + replay.history().events().size();

        for (const int members : {1, 2, 4}) {
            const api::GroupRow group = roundRobinGroup("billing", members, "invoices", 3);
            f.session().feed().event(rebalanceEndingIn(group), ui::wallMs());
        }
        f.openGroup(roundRobinGroup("billing", 4, "invoices", 3));
        QCOMPARE(replay.history().steps().back().kind, ui::ReplayStep::Kind::rebalance);

        replay.showEvent(first + 1);
        QTRY_COMPARE(f.panel.cards().size(), 2U);
        QCOMPARE(f.member(0).partitions, (Partitions{0, 2}));
        VERIFY_CONTAINS(ui::replaySentence(*replay.step(), false), u"worker-2 joined");

        replay.goLive();
        QCOMPARE(f.panel.cards().size(), 4U);
    }

    void a_producer_is_recorded_with_its_rate_its_route_and_its_problem() {
        ui::RecordedClients recorded;
        ui::ClientActivity activity{
            .traffic = {{.client_id = "shop", .topic = "orders", .produced = true, .records_rate = 50}},
            .routes = {{{"shop", true, 1}, 0}}};
        recorded.sample({}, activity, 10);
        activity.problems[{"shop"}] = {api::ClientState::failing, api::ClientCause::no_response};
        recorded.sample({}, activity, 20);
        recorded.sample({}, {}, 30);

        QVERIFY(!recorded.activityAt(5));
        QCOMPARE(recorded.activityAt(15).value().traffic.at(0).records_rate, 50);
        QCOMPARE(recorded.activityAt(15).value().brokersOf("shop", true), std::set<std::int32_t>{1});
        QCOMPARE(recorded.activityAt(15).value().problems.size(), 0U);
        QCOMPARE(recorded.activityAt(25).value().problems.size(), 1U);
        QCOMPARE(recorded.activityAt(35).value().traffic.size(), 0U);
    }

    void a_group_that_keeps_rebalancing_stays_within_the_budget() {
        const api::GroupRebalanced event = rebalanceEndingIn(roundRobinGroup("billing", 200, "wide", 1000));
        const auto rebalances = static_cast<ui::Moment>(2 * ui::RecordedClients::max_entries / 1200);
        ui::RecordedClients recorded;
        for (ui::Moment moment = 1; moment <= rebalances; ++moment) recorded.recordRebalance(event, moment);

        api::RowStore past;
        recorded.seek(past, rebalances / 3);
        QCOMPARE(past.groups.size(), 0U);
        recorded.seek(past, rebalances - 1);
        QCOMPARE(past.groups.at({"billing"}).members, 200);
    }
};

RIPARIUM_TEST(CanvasGroupsTest)
#include "canvas_groups_test.moc"
