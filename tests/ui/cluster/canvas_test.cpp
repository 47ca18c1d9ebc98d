#include "analysis/summary.h"
#include "api/commands/topic_commands.h"
#include "support/canvas_scenes.h"
#include "support/test_program.h"
#include "ui/cluster/canvas_page/health_sentence.h"
#include "ui/cluster/partitions/partition_inspector.h"
#include "ui/cluster/partitions/unclean_election.h"
#include "ui/cluster/planner/plan_panel.h"
#include "ui/cluster/planner/planned_changes.h"
#include "ui/cluster/replay/replay_axis.h"
#include "ui/core/bridge/health.h"
#include "ui/core/bridge/replay.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/style/format.h"
#include "ui/core/widgets/banner.h"
#include "ui/core/widgets/choice.h"
#include "ui/core/widgets/search_popup.h"

#include <QDialog>
#include <QLineEdit>
#include <QMenu>
#include <QWheelEvent>

using namespace Qt::StringLiterals;

namespace {

struct CanvasFixture : support::WindowFixture {
    using Move = ui::CanvasReplica::Move;

    explicit CanvasFixture(int brokers = 9, int azs = 3, bool isExternal = false)
        : cluster(isExternal ? support::showLargeExternalCluster(*this, brokers, azs)
                             : support::showLargeCluster(*this, brokers, azs)) {
        window().resize(1440, 900);
        choose(u"orders"_s);
    }

    void choose(const QString& topic) {
        support::settle(*this);
        cluster.go(u"home"_s, {u"topic"_s, topic});
        support::settle(*this);
    }

    ui::BrokerCard* card(int broker) const { return canvas.card(broker); }

    std::optional<Move> moveOf(int partition, int broker) const {
        const ui::CanvasReplica* replica = card(broker)->broker().findReplica(partition);
        return replica ? std::optional(replica->move) : std::nullopt;
    }

    void drag(int partition, int from, int to) const {
        QTest::mousePress(card(from), Qt::LeftButton, {}, card(from)->chipRect(partition).center());
        support::dragPointer(*card(from), *card(to), card(to)->rect().center());
    }

    void drop(int from, int to) const {
        const QPoint global = card(to)->mapToGlobal(card(to)->rect().center());
        QTest::mouseRelease(card(from), Qt::LeftButton, {}, card(from)->mapFromGlobal(global));
    }

    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) {
        QTest::keyClick(window().focusWidget(), key, modifiers);
    }

    void search(const QString& text) {
        auto* field = window().findChild<ui::SearchPopup*>()->findChild<QLineEdit*>();
        QTest::keyClicks(field, text);
        QTest::keyClick(field, Qt::Key_Return);
    }

    void kill(int broker) {
        cluster.bridge().submit(api::KillNode{{api::NodeKind::broker, broker}});
        cluster.bridge().drainNow();
    }

    /// The cards and their chips, on the screen.
    std::vector<QRect> places() const {
        std::vector<QRect> all;
        for (const auto& [id, it] : canvas.cards()) {
            all.emplace_back(it->mapToGlobal(QPoint()), it->size());
            for (const ui::CanvasReplica& replica : it->broker().replicas)
                all.push_back(it->chipRect(replica.partition));
        }
        return all;
    }

    std::ptrdiff_t onlineBrokers() const {
        return std::ranges::count_if(canvas.state().brokers,
                                     [](const auto& it) { return it.second.isOnline; });
    }

    /// Reports that the log of orders-0 ends at 1000, and the position of its follower on broker 2.
    void reportFollower(std::int64_t end, std::int64_t lag) {
        api::PartitionRow row = cluster.bridge().partitions().at({"orders", 0});
        row.log_start_offset = 0;
        row.high_watermark = row.log_end_offset = 1000;
        row.progress = {{2, end, lag}, {3, 1000, 0}};
        session().feed().put(row);
        choose({});
        choose(u"orders"_s);
    }

    std::optional<ui::ReplicaLog> logOn(int broker) const {
        return card(broker)->broker().findReplica(0)->log;
    }

    QStringList clippedCards() const {
        QStringList names;
        for (const ui::NodeCard* it : canvas.findChildren<ui::NodeCard*>())
            if (it->visibleRegion().boundingRect() != it->rect()) names << it->objectName();
        return names;
    }

    ui::ClusterContext& cluster;
    ui::AzCanvas& canvas = *window().findChild<ui::AzCanvas*>();
    ui::PlannedChanges& changes = ui::PlannedChanges::of(cluster.bridge());
};

/// Shows the start of a recording that is long enough to zoom into.
struct ReplayAxisFixture : CanvasFixture {
    ReplayAxisFixture() {
        clock.advance(std::chrono::seconds(1));
        axis.refresh();
        replay.seek(0);
    }

    void dragTo(int x) const { support::dragPointer(axis, axis, {x, 10}); }
    int cursorX() const { return qRound(axis.xOf(replay.moment())); }

    void turnWheel(int x, int notches, Qt::KeyboardModifiers modifiers = {}) const {
        const QPointF at(x, 10);
        QWheelEvent event(at, axis.mapToGlobal(at), {}, {0, 120 * notches}, {}, modifiers, Qt::NoScrollPhase,
                          false);
        QCoreApplication::sendEvent(&axis, &event);
    }

    ui::Replay& replay = ui::Replay::of(cluster.bridge());
    ui::ReplayAxis& axis = *window().findChild<ui::ReplayAxis*>();
};

} // namespace

class CanvasTest : public QObject {
    Q_OBJECT
    using Move = CanvasFixture::Move;
    using Membership = ui::CanvasBroker::Membership;
    using Brokers = std::set<std::int32_t>;

private slots:
    void a_cluster_that_lists_no_replicas_has_neither_zero_replicas_nor_any_in_sync() {
        api::RowStore rows;
        rows.cluster.state = api::ClusterState::running;
        rows.cluster.external.emplace().data[api::DataKind::replica_lists].availability =
            api::Availability::unsupported;
        rows.cluster.external->data[api::DataKind::metadata].availability = api::Availability::available;
        rows.brokers[{0}] = {.id = 0, .state = api::NodeState::online};
        rows.partitions[{"orders", 0}] = {.key = {"orders", 0}, .leader = 0};

        const ui::BrokerBar bar = ui::canvasStateOf(rows, {}).brokers.at(0).bar;
        QCOMPARE(bar.text.first(), QString(ui::format::none));

        api::Summary summary = api::summary_of(rows, {});
        summary.verdict = api::Verdict::healthy;
        QCOMPARE(ui::healthSentence(rows, {}, summary, 0).text, u"1 broker online."_s);
    }

    void thirty_brokers_fit_beside_the_plan_panel() {
        for (const int azs : {1, 2, 3, 6}) {
            CanvasFixture f(30, azs);
            f.changes.add(api::change::MakeLeader{{"orders", 0}, 2});
            QTRY_VERIFY(f.window().findChild<ui::PlanPanel*>()->isVisible());
            support::settle(f);

            QCOMPARE(f.window().size(), QSize(1440, 900));
            QCOMPARE(f.canvas.cards().size(), 30U);
            VERIFY_EMPTY(f.clippedCards());
        }
    }

    void a_small_window_shows_every_az_beside_the_plan_panel() {
        CanvasFixture f;
        f.window().resize(1100, 700);
        f.changes.add(api::change::MakeLeader{{"orders", 0}, 2});
        QTRY_VERIFY(f.window().findChild<ui::PlanPanel*>()->isVisible());
        support::settle(f);
        VERIFY_EMPTY(f.clippedCards());
    }

    void a_hundred_external_brokers_fit_with_and_without_racks() {
        for (const int racks : {6, 0}) {
            const CanvasFixture f(100, racks, true);
            QCOMPARE(f.canvas.cards().size(), 100U);
            VERIFY_EMPTY(f.clippedCards());
        }
    }

    void replicas_are_logs_where_there_is_room_and_otherwise_chips() {
        CanvasFixture f(3);
        QCOMPARE(f.card(1)->density(), ui::CardDensity::logs);
        f.choose(u"clicks"_s);
        QCOMPARE(f.card(1)->density(), ui::CardDensity::rich);
    }

    void a_commit_beyond_the_log_is_not_drawn_at_its_end() {
        CanvasFixture f(3);
        f.session().feed().put(
            api::GroupRow{.id = "billing", .members = 1, .offsets = {{"orders", 0, 90'000}}});
        f.reportFollower(903, 100);
        QVERIFY(!f.logOn(1).value().committed);
    }

    void a_log_shows_its_lag_its_tail_and_the_commit_but_no_guess() {
        CanvasFixture f(3);
        f.session().feed().put(api::GroupRow{.id = "billing", .members = 1, .offsets = {{"orders", 0, 950}}});
        f.reportFollower(903, 100);
        QCOMPARE(f.logOn(2).value().behind, 100);
        QCOMPARE(f.logOn(2).value().divergent, 3);
        QCOMPARE(f.logOn(1).value().committed, 950);

        QTest::mouseClick(f.card(2), Qt::LeftButton, {}, f.card(2)->chipRect(0).center());
        VERIFY_CONTAINS(f.card(2)->accessibleDescription(), u"3 to be truncated");
        VERIFY_STARTS_WITH(f.find<QLabel>("divergentTails")->text(), u"Broker 2 has at least 3 record");
        VERIFY_CONTAINS(f.card(2)->broker().notes.at(0).text.first(), u"3 to truncate");

        f.reportFollower(-1, -1);
        QVERIFY(!f.logOn(2));
    }

    void a_leader_names_its_high_watermark_and_the_records_beyond_it() {
        const ui::ReplicaLog log{.end = 1030, .highWatermark = 1000};
        VERIFY_CONTAINS(ui::logDescription(log), u"high watermark 1000, 30 beyond it");
    }

    void an_offline_partition_offers_an_unclean_election_with_its_loss() {
        CanvasFixture f(3);
        f.kill(1);
        f.kill(3);
        api::PartitionRow row = f.cluster.bridge().partitions().at({"orders", 0});
        row.leader = -1;
        row.isr = {1};
        row.progress = {{2, row.log_end_offset - 264, 264}, {3, row.log_end_offset, 0}};
        f.session().feed().put(row);
        f.choose({});
        f.choose(u"orders"_s);
        VERIFY_NOT_CONTAINS(f.card(2)->accessibleDescription(), u"catching up");

        QTest::mouseClick(f.card(2), Qt::LeftButton, {}, f.card(2)->chipRect(0).center());
        VERIFY_CONTAINS(f.find<QLabel>("uncleanLoss")->text(), u"makes broker 2 the leader. It lacked 264");

        f.find<QPushButton>("uncleanElection")->click();
        QCOMPARE(f.session().count<api::ElectLeaders>(), 0);
        for (QPushButton* button : f.find<QDialog>("confirmDeletion")->findChildren<QPushButton*>())
            if (button->text().startsWith(u"Elect")) button->click();
        QCOMPARE(f.session().count<api::ElectLeaders>(), 1);
    }

    void an_unclean_election_needs_a_candidate_and_claims_no_unmeasured_loss() {
        api::RowStore rows;
        rows.brokers[{1}] = {.id = 1, .state = api::NodeState::offline};
        rows.brokers[{2}] = {.id = 2, .state = api::NodeState::offline};
        rows.partitions[{"orders", 0}] = {.key = {"orders", 0}, .leader = -1, .replicas = {1, 2}, .isr = {1}};
        VERIFY_EMPTY(ui::uncleanElectionText(rows, {"orders", 0}));

        rows.brokers.at({2}).state = api::NodeState::online;
        VERIFY_CONTAINS(ui::uncleanElectionText(rows, {"orders", 0}), u"not known");
    }

    void the_sentence_names_a_producer_that_waits_although_the_brokers_accept_writes() {
        api::RowStore rows;
        rows.cluster.state = api::ClusterState::running;
        rows.load_generators[{1}] = {.name = "shop", .state = api::LoadGeneratorState::running, .sent = 5};

        const api::Problem cut{.kind = api::ProblemKind::az_cut, .az = "a"};
        const QString text = ui::healthSentence(rows, {cut}, {.verdict = api::Verdict::at_risk}, 0).text;
        VERIFY_CONTAINS(text, u"The brokers accept writes. shop gets no response.");
    }

    void only_a_link_with_a_fault_has_a_label_but_each_has_its_menu() {
        CanvasFixture f(3);
        ui::LinkPill* link = f.canvas.findChild<ui::LinkBand*>()->pills().at(0);
        QCOMPARE(link->width(), link->height());

        QTest::keyClick(link, Qt::Key_Space);
        QVERIFY(f.find<QMenu>("canvasMenu")->isVisible());
        f.find<QMenu>("canvasMenu")->close();

        f.cluster.bridge().submit(api::SetLink{link->a(), link->b(), {.cut = true}, false});
        QTRY_COMPARE_GT(link->width(), 2 * link->height());
    }

    void each_az_has_its_own_color_which_is_that_of_the_charts() {
        std::set<QRgb> colors;
        for (int az = 0; az < ui::style::seriesColorCount; ++az) {
            QCOMPARE(ui::style::azColors(az).line, ui::style::seriesColor(az));
            colors.insert(ui::style::azColors(az).line.rgb());
        }
        QCOMPARE(std::ssize(colors), ui::style::seriesColorCount);
    }

    void a_replay_shows_the_logs_of_its_time() {
        CanvasFixture f(3);
        ui::Replay& replay = ui::Replay::of(f.cluster.bridge());
        f.reportFollower(900, 100);
        const qint64 reportedMs = replay.timeMs();
        const auto& samples = replay.history().throughput();
        f.reportFollower(900, 100);
        QTRY_VERIFY(!samples.empty() && samples.back().timeMs >= reportedMs);
        const ui::Moment behind = replay.moment();

        f.reportFollower(1000, 0);
        QCOMPARE(f.logOn(2).value().behind, 0);
        replay.seek(behind);
        QCOMPARE(f.logOn(2).value().behind, 100);
    }

    void a_route_outlasts_a_pause_but_not_its_broker() {
        api::RowStore rows;
        for (const int id : {1, 2}) {
            rows.brokers[{id}] = {.id = id,
                                  .state = api::NodeState::online,
                                  .clients = {{.client_id = "shop", .bytes_in_rate = 10}}};
        }

        ui::ClientActivity routes;
        routes.observeRoutes(rows, 0);
        QCOMPARE(routes.brokersOf("shop", true), (Brokers{1, 2}));
        VERIFY_EMPTY(routes.brokersOf("shop", false));

        rows.brokers.at({1}).clients.clear();
        rows.brokers.at({2}).state = api::NodeState::offline;
        routes.observeRoutes(rows, 1000);
        QCOMPARE(routes.brokersOf("shop", true), Brokers{1});
        routes.observeRoutes(rows, ui::ClientActivity::route_hold_ms + 1);
        VERIFY_EMPTY(routes.brokersOf("shop", true));
    }

    void clients_that_do_not_fit_are_counted_with_their_problems() {
        ui::ClientRow row(nullptr);
        row.resize(300, 40);
        row.setClients({{.name = "a"}, {.name = "b"}, {.name = "c", .alert = &ui::style::colors().bad}}, {});
        QCOMPARE(row.findChild<QPushButton*>()->text(), u"2 more, 1 unhealthy"_s);
    }

    void the_arrow_keys_step_through_logs_and_the_inspector_follows() {
        CanvasFixture f(3);
        f.card(1)->setFocus();
        for (const Qt::Key key : {Qt::Key_Down, Qt::Key_Return, Qt::Key_Down, Qt::Key_Right}) f.press(key);

        VERIFY_CONTAINS(f.window().focusWidget()->accessibleName(), u"Broker 2, online, orders-1");
        QCOMPARE(f.window().findChild<ui::PartitionInspector*>()->accessibleName(), u"orders-1"_s);
    }

    void one_inspector_is_open_at_a_time() {
        CanvasFixture f(3);
        const auto* partition = f.window().findChild<ui::PartitionInspector*>();
        const auto* problems = f.find<QWidget>("windowInspector");
        f.find<QAbstractButton>("health")->click();
        QVERIFY(problems->isVisible());

        QTest::mouseClick(f.card(2), Qt::LeftButton, {}, f.card(2)->chipRect(0).center());
        QVERIFY(partition->isVisible());
        QVERIFY(!problems->isVisible());
        f.press(Qt::Key_Escape);
        QVERIFY(!partition->isVisible());
    }

    void an_unknown_measure_has_no_bar() {
        CanvasFixture f(3, 3, true);
        f.cluster.run(u"canvas.bars.%1"_s.arg(static_cast<int>(ui::BarMeasure::diskUsage)));
        QVERIFY(!f.card(1)->broker().bar.now);
        QCOMPARE(f.card(1)->broker().bar.text.first(), QString(ui::format::none));
    }

    void a_fault_moves_nothing_and_points_out_new_leaders() {
        CanvasFixture f;
        const std::vector<QRect> before = f.places();

        f.cluster.bridge().submit(api::CutAz{"b"});
        TRY_VERIFY_CONTAINS(f.card(3)->accessibleDescription(), u"+13 leaders");
        f.kill(1);
        QTRY_COMPARE(f.find<QPushButton>("canvasNextStep")->text(), u"Undo all faults"_s);
        support::settle(f);
        QCOMPARE(f.places(), before);
    }

    void a_topic_is_found_among_a_thousand() {
        CanvasFixture f;
        for (int i = 0; i < 1000; ++i) f.session().add_topic("events-" + std::to_string(i), 1, 0);
        support::settle(f);

        f.find<QPushButton>("canvasTopic")->click();
        f.search(u"ev 731"_s);
        QCOMPARE(f.canvas.state().topic, "events-731");
        QCOMPARE(f.card(1)->broker().replicas.size(), 1U);

        f.cluster.bridge().submit(api::DeleteTopics{{"events-731"}});
        QTRY_COMPARE(f.canvas.state().topic, ui::busiestTopic(f.cluster.bridge().rows()));
    }

    void each_of_hundreds_of_replicas_can_be_reached_with_its_siblings() {
        CanvasFixture f;
        f.session().add_topic("wide", 900, 0);
        f.choose(u"wide"_s);
        VERIFY_EMPTY(f.card(1)->chipRect(891));

        QTest::mouseClick(f.card(1), Qt::LeftButton, {}, f.card(1)->overflowRect().center());
        f.search(u"891"_s);
        VERIFY_CONTAINS(f.card(1)->accessibleName(), u"wide-891, leader");
        for (const int broker : {1, 2, 3}) {
            QCOMPARE_GT(f.card(broker)->chipRect(891).width(), 0);
            QCOMPARE(f.card(broker)->marks().partition, 891);
        }
    }

    void a_dragged_replica_becomes_a_planned_move() {
        CanvasFixture f;
        f.drag(0, 1, 7);
        QCOMPARE(f.card(7)->marks().drop, ui::CardMarks::Drop::allowed);
        QCOMPARE(f.card(2)->marks().drop, ui::CardMarks::Drop::refused);

        f.drop(1, 7);
        QTRY_COMPARE(f.moveOf(0, 7), Move::arriving);
        QCOMPARE(f.moveOf(0, 1), Move::leaving);
        QCOMPARE(f.card(7)->broker().bar.text.first(), u"36 → 37 replicas"_s);
        QCOMPARE(f.canvas.overlay().arrows().size(), 1U);
        QCOMPARE(f.session().count<api::ExecutePlan>(), 0);

        f.changes.undo();
        QTRY_COMPARE(f.moveOf(0, 1), Move::none);
    }

    void a_refused_or_cancelled_drop_plans_nothing() {
        CanvasFixture f;
        f.drag(0, 1, 5);
        VERIFY_CONTAINS(f.canvas.overlay().dragged().value().hint, u"AZ");
        f.drop(1, 5);

        f.drag(0, 1, 7);
        f.press(Qt::Key_Escape);
        QVERIFY(!f.canvas.overlay().dragged());
        f.drop(1, 7);

        f.drag(0, 1, 7);
        f.kill(7);
        QTRY_COMPARE(f.card(7)->marks().drop, ui::CardMarks::Drop::refused);
        f.drop(1, 7);
        VERIFY_EMPTY(f.changes);
    }

    void a_new_broker_waits_for_the_end_of_a_drag() {
        CanvasFixture f(6);
        const std::vector<QRect> before = f.places();
        f.drag(0, 1, 4);

        f.cluster.bridge().submit(api::AddBroker{"a"});
        QTRY_COMPARE(f.canvas.state().brokers.size(), 7U);
        QCOMPARE(f.places(), before);

        f.press(Qt::Key_Escape);
        QTRY_VERIFY(f.card(7));
    }

    void the_mouse_selects_several_brokers() {
        const CanvasFixture f;
        QTest::mouseClick(f.card(4), Qt::LeftButton, {}, {20, 10});
        QTest::mouseClick(f.card(8), Qt::LeftButton, Qt::ShiftModifier, {20, 10});
        QCOMPARE(f.canvas.input().selection(), (Brokers{4, 5, 7, 8}));

        QTest::mouseClick(f.card(5), Qt::LeftButton, Qt::ControlModifier, {20, 10});
        QCOMPARE(f.canvas.input().selection(), (Brokers{4, 7, 8}));
    }

    void the_keyboard_elects_a_leader_and_removes_and_adds_brokers() {
        CanvasFixture f;
        f.choose(u"clicks"_s); // Its replicas are chips, which are in a row.

        f.card(2)->setFocus();
        f.press(Qt::Key_Right);
        f.press(Qt::Key_L);
        TRY_VERIFY_CONTAINS(f.card(2)->accessibleName(), u"clicks-0, in sync, planned to lead");

        f.press(Qt::Key_Down);
        f.press(Qt::Key_Right, Qt::ShiftModifier);
        QCOMPARE(f.canvas.input().selection(), (Brokers{5, 6}));
        f.press(Qt::Key_Delete);
        QTRY_COMPARE(f.card(5)->broker().membership, Membership::leaves);

        f.press(Qt::Key_Insert);
        QTRY_VERIFY(f.card(10));
        QCOMPARE(f.card(10)->broker().az, "c");
    }

    void a_planned_az_appears_until_it_is_undone() {
        CanvasFixture f;
        f.changes.add(api::change::AddBrokers{{"d"}});
        QTRY_VERIFY(f.find<QWidget>("az.d"));
        QCOMPARE(f.card(10)->accessibleName(), u"Broker 10, planned"_s);

        f.card(10)->setFocus();
        f.changes.undo();
        QTRY_VERIFY(!f.find<QWidget>("az.d"));
        QVERIFY(!f.card(10));
    }

    void a_move_of_another_tool_shows_with_and_without_a_topic() {
        CanvasFixture f;
        support::reportMove(f, {"orders", 0}, 1, 7);
        QTRY_COMPARE(f.moveOf(0, 7), Move::copying);

        f.choose({});
        VERIFY_CONTAINS(f.card(7)->accessibleDescription(), u"copying 1 replica · 50");
    }

    void the_past_is_marked_and_cannot_be_edited() {
        CanvasFixture f;
        ui::Replay& replay = ui::Replay::of(f.cluster.bridge());
        f.kill(8);
        QTRY_COMPARE(f.onlineBrokers(), 8);
        const ui::Moment between = replay.history().steps().back().last;
        f.kill(9);
        QTRY_COMPARE(f.onlineBrokers(), 7);

        replay.seek(between);
        QTRY_COMPARE(f.onlineBrokers(), 8);
        VERIFY_STARTS_WITH(f.find<ui::Headline>("clusterHealth")->sentence(), u"Replay of");
        QVERIFY(f.card(9)->broker().isOnline);
        QVERIFY(!f.find<QWidget>("addBroker.a")->isEnabled());

        f.drag(0, 1, 7);
        f.drop(1, 7);
        f.press(Qt::Key_Insert);
        VERIFY_EMPTY(f.changes);

        f.press(Qt::Key_Space);
        const QList<QAction*> offered = f.find<QMenu>("canvasMenu")->actions();
        QCOMPARE(offered.size(), 1);
        offered.first()->trigger();
        QTRY_VERIFY(!f.card(9)->broker().isOnline);
    }

    void topics_that_no_controller_has_reported_are_not_counted_as_none() {
        support::WindowFixture f;
        ui::ClusterContext& cluster = f.open();
        cluster.bridge().drainNow();

        api::ClusterRow row = cluster.bridge().cluster();
        row.state = api::ClusterState::running;
        f.session().feed().put(row);
        cluster.bridge().drainNow();

        cluster.go(u"home"_s, {u"plan"_s});
        VERIFY_NOT_CONTAINS(f.find<ui::Headline>("clusterHealth")->sentence(), u"no topics");
        QVERIFY(!f.window().findChild<ui::BrokerCard*>()->broker().counts);
    }

    void the_headline_does_not_name_one_of_several_cut_links_as_the_only_one() {
        support::WindowFixture f;
        ui::ClusterContext& cluster = f.openRunning("ha");
        for (const char* az : {"a", "c"})
            cluster.bridge().submit(api::SetLink{"b", az, {.cut = true}, false});

        TRY_VERIFY_CONTAINS(f.find<ui::Headline>("clusterHealth")->sentence(), u"(and 1 similar problem)");
    }

    void an_action_in_the_past_is_disabled_or_returns_to_the_present() {
        CanvasFixture f;
        ui::Replay& replay = ui::Replay::of(f.cluster.bridge());

        replay.seek(0);
        for (const char* id : {"topic.create", "application.produce", "produce.file",
                               "cluster.elect_preferred", "fault.power_all", "maintenance.start"})
            FOR_CASE(id, VERIFY_CONTAINS(f.find<QAction>(id)->toolTip(), u"shows the past"));

        for (const char* id : {"cluster.default_port", "cluster.what_if", "cluster.stop"}) {
            replay.seek(0);
            f.find<QAction>(id)->trigger();
            FOR_CASE(id, QVERIFY(replay.isLive()));
        }
    }

    void dragging_the_time_axis_seeks_and_its_end_is_the_present() {
        ReplayAxisFixture f;
        QTest::mousePress(&f.axis, Qt::LeftButton, {}, {100, 10});
        f.dragTo(400);
        QCOMPARE(f.cursorX(), 400);
        QVERIFY(f.canvas.state().isPast);

        f.dragTo(-50);
        QCOMPARE(f.replay.moment(), f.replay.history().start());

        QTest::mouseRelease(&f.axis, Qt::LeftButton, {}, {f.axis.width() - 1, 10});
        QVERIFY(f.replay.isLive());
    }

    void the_wheel_zooms_the_time_axis_around_the_pointer_and_pans_it() {
        ReplayAxisFixture f;
        f.dragTo(400);
        f.turnWheel(400, 0);
        QVERIFY(!f.axis.isZoomed());

        f.turnWheel(400, 2);
        QVERIFY(f.axis.isZoomed());
        QCOMPARE(f.cursorX(), 400);

        f.turnWheel(400, 1, Qt::ShiftModifier);
        QCOMPARE_GT(f.cursorX(), 400);

        QTest::mouseClick(&f.axis, Qt::LeftButton, {}, {f.axis.width() - 1, 10});
        QVERIFY(!f.replay.isLive());

        for (int turn = 0; turn < 3; ++turn) f.turnWheel(400, -5);
        QVERIFY(!f.axis.isZoomed());
    }

    void brokers_that_stop_responding_move_nothing() {
        CanvasFixture f(9, 3, true);
        const std::vector<QRect> before = f.places();

        f.contexts.session().external.data[api::DataKind::metadata].availability = api::Availability::failing;
        f.contexts.session().publish();
        support::settle(f);

        QVERIFY(f.find<ui::Banner>("staleWarning")->isVisible());
        QCOMPARE(f.places(), before);
    }
};

RIPARIUM_TEST(CanvasTest)
#include "canvas_test.moc"
