// The consumer group pages and their actions.

#include "ui/context.h"

#include "api/commands/config_commands.h"
#include "api/commands/metric_commands.h"
#include "api/commands/wire_commands.h"
#include "support/test_program.h"
#include "ui/applications/groups/assignment_timeline.h"
#include "ui/applications/groups/group_page.h"
#include "ui/applications/groups/group_page_text.h"
#include "ui/applications/groups/rebalance_inspector.h"
#include "ui/applications/groups/reset_group_dialog.h"
#include "ui/applications/list/applications_page.h"
#include "ui/applications/producers/producer_page.h"
#include "ui/cluster/faults/what_if_dialog.h"
#include "ui/core/bridge/clock.h"
#include "ui/core/bridge/group_states.h"
#include "ui/core/bridge/health.h"
#include "ui/core/configuration/config_editor.h"
#include "ui/core/style/format.h"
#include "ui/core/widgets/data_table.h"
#include "ui/core/widgets/empty_state.h"
#include "ui/core/widgets/fact_list.h"
#include "ui/core/widgets/time_chart.h"

#include <QComboBox>
#include <QLabel>
#include <QLineEdit>

using namespace Qt::StringLiterals;

namespace {

/// A cluster whose topic "orders" has two partitions that hold the offsets 100 to 1000.
struct GroupPagesFixture : rig::Context {
    GroupPagesFixture() {
        for (const int partition : {0, 1}) {
            api::PartitionRow row;
            row.key = {"orders", partition};
            row.log_start_offset = 100;
            row.high_watermark = 1000;
            session->next.partitions.push_back(row);
        }
        drain();
    }
    /// Responds to the latest PlanOffsetReset with these new offsets of emptyGroup(), and returns its reset.
    api::OffsetReset planOffsets(std::int64_t first, std::int64_t second) {
        const auto [id, command] = sent<api::PlanOffsetReset>().back();
        answer(id, api::OffsetResetPlan{{{{"orders", 0, first}, 400, 1000 - first},
                                         {{"orders", 1, second}, 990, 1000 - second}}});
        return command.reset;
    }

    /// Responds to the latest request.
    void respondWith(std::vector<api::Group> groups) {
        answer(sent<api::DescribeGroups>().back().first, api::GroupsResponse{std::move(groups)});
    }
};

api::Group emptyGroup() {
    return {"billing", "Empty", "classic", "", {}, {{"orders", 0, 400}, {"orders", 1, 990}}};
}

api::Group busyGroup() {
    api::Group group = emptyGroup();
    group.state = "Stable";
    group.assignor = "range";
    group.members.push_back(
        {"consumer-1-ab", "consumer-1", "/127.0.0.1", {}, {{"orders", 0}, {"orders", 1}}, "a"});
    return group;
}

QString textAt(const QWidget& page, const QString& table, int row, int column) {
    for (const auto* it : page.findChildren<ui::DataTable*>())
        if (it->accessibleName() == table) return it->model()->index(row, column).data().toString();
    return {};
}

} // namespace

class GroupPagesTest : public QObject {
    Q_OBJECT

private slots:
    void a_group_that_has_stopped_says_so() {
        GroupPagesFixture rig;
        ui::SessionBridge& bridge = rig.cluster->bridge();
        api::PartitionRow partition = bridge.partitions().at({"orders", 0});
        partition.leader = 1;
        partition.replicas = partition.isr = {1};
        rig.session->next.partitions = {partition};
        rig.session->next.brokers = {{.id = 1, .state = api::NodeState::online}};
        rig.session->next.groups = {{"billing", "Empty", 0, {{"orders", 0, 400}}}};
        rig.drain();

        ui::Health::of(bridge);
        QCOMPARE(ui::groupStatus(bridge, emptyGroup()).label, u"Empty"_s);
        QTRY_VERIFY(!rig.sent<api::FindRecordTimes>().empty());

        api::RecordTimesResponse response;
        response.times.push_back({{"orders", 0, 400}, ui::wallMs() - 600'000});
        rig.answer(rig.sent<api::FindRecordTimes>().back().first, response);
        QCOMPARE(ui::groupStatus(bridge, emptyGroup()).label, u"Stopped"_s);

        const auto headline =
            ui::applicationsHeadline(bridge, ui::listApplications(bridge, {emptyGroup()}), {});
        QCOMPARE(headline.word, u"Stopped"_s);
        VERIFY_STARTS_WITH(headline.sentence, u"billing: It has no members");
    }

    void groups_are_polled_while_the_page_is_visible_and_their_lag_is_summed() {
        GroupPagesFixture rig;
        ui::ApplicationsPage page(*rig.cluster);
        VERIFY_EMPTY(rig.sent<api::DescribeGroups>());

        page.show();
        QCOMPARE(rig.sent<api::DescribeGroups>().size(), std::size_t{1});

        rig.respondWith({busyGroup()});
        const QString table = u"Applications"_s;
        QCOMPARE(textAt(page, table, 0, 0), u"billing"_s);
        QCOMPARE(textAt(page, table, 0, 2), u"Stable"_s);
        QCOMPARE(textAt(page, table, 0, 3), u"1"_s);
        QCOMPARE(textAt(page, table, 0, 4), u"610"_s);

        QTRY_COMPARE(rig.sent<api::DescribeGroups>().size(), std::size_t{2});
        page.hide();
        rig.respondWith({});
        page.show();
        QCOMPARE(rig.sent<api::DescribeGroups>().size(), std::size_t{3});
    }
    void a_change_on_an_idle_external_cluster_is_shown_before_the_next_sweep() {
        GroupPagesFixture rig;
        rig.session->next.cluster = rig::runningCluster();
        rig.session->next.cluster->external.emplace().data[api::DataKind::offsets].interval_ms = 10'000;
        rig.drain();

        ui::ApplicationsPage page(*rig.cluster);
        page.show();
        rig.respondWith({emptyGroup()});

        rig.session->next.groups.push_back({"billing", "Stable", 1, {}});
        rig.drain();
        QTRY_COMPARE(rig.sent<api::DescribeGroups>().size(), std::size_t{2});
    }
    void an_external_cluster_lists_the_slowest_group_first_and_is_unknown_when_a_poll_fails() {
        GroupPagesFixture rig;
        rig.session->next.cluster = rig::runningCluster();
        rig.session->next.cluster->external.emplace();
        rig.drain();

        ui::ApplicationsPage page(*rig.cluster);
        page.show();
        rig.respondWith({{"audit", "Empty", "classic", "", {}, {{"orders", 0, 999}}}, busyGroup()});

        const auto* headline = page.findChild<ui::Headline*>();
        QCOMPARE(textAt(page, u"Applications"_s, 0, 0), u"billing"_s);
        VERIFY_CONTAINS(headline->sentence(), u"billing: 610 records behind.");
        VERIFY_EMPTY(rig.sent<api::DescribeClients>());

        page.hide();
        page.show();
        rig.answer(rig.sent<api::DescribeGroups>().back().first,
                   api::Failed{kafka::ErrorCode::request_timed_out, "No response."});
        QCOMPARE(headline->word(), u"Unknown"_s);
    }

    void exporting_a_partial_list_asks_first() {
        GroupPagesFixture rig;
        ui::ApplicationsPage page(*rig.cluster);
        page.show();
        rig.answer(rig.sent<api::DescribeGroups>().back().first,
                   api::GroupsResponse{.groups = {busyGroup()}, .is_partial = true});

        page.findChild<QAbstractButton*>(u"exportApplications"_s)->click();

        QCOMPARE(page.findChild<QDialog*>()->windowTitle(), u"Export an incomplete list?"_s);
    }
    void the_empty_state_explains_how_to_create_a_group() {
        GroupPagesFixture rig;
        ui::ApplicationsPage page(*rig.cluster);
        page.show();
        rig.respondWith({});

        const auto* empty = &page.findChild<ui::TableCard*>()->empty();
        QVERIFY(empty->isVisible());

        bool hasLabel = false;
        for (const QLabel* label : empty->findChildren<QLabel*>())
            hasLabel = hasLabel || label->text().contains(u"group.id"_s);
        QVERIFY(hasLabel);
    }
    void the_selection_is_kept_when_a_group_is_inserted_above_it() {
        GroupPagesFixture rig;
        ui::ApplicationsPage page(*rig.cluster);
        page.show();
        rig.respondWith({emptyGroup()});

        auto* table = page.findChild<ui::DataTable*>();
        table->setCurrentIndex(table->model()->index(0, 0));

        QTRY_COMPARE(rig.sent<api::DescribeGroups>().size(), std::size_t{2});
        api::Group audit = emptyGroup();
        audit.id = "audit";
        rig.respondWith({audit, emptyGroup()});
        QCOMPARE(table->currentIndex().data().toString(), u"billing"_s);

        QTest::keyClick(table, Qt::Key_Return);
        QCOMPARE(rig.navigator.current().page, u"group"_s);
        QCOMPARE(rig.navigator.current().path, QStringList{u"billing"_s});
    }
    void a_group_shows_its_members_and_why_offsets_cannot_be_reset() {
        GroupPagesFixture rig;
        ui::GroupPage page(*rig.cluster);
        page.show();
        page.open({u"billing"_s, u"partitions"_s});
        rig.respondWith({busyGroup()});

        QCOMPARE(textAt(page, u"Members"_s, 0, 0), u"consumer-1"_s);
        QCOMPARE(textAt(page, u"Members"_s, 0, 1), u"127.0.0.1"_s);
        QCOMPARE(textAt(page, u"Members"_s, 0, 2), u"a"_s);
        QCOMPARE(textAt(page, u"Members"_s, 0, 3), u"orders 0, 1"_s);

        QCOMPARE(textAt(page, u"Partitions"_s, 0, 2), u"400"_s);
        QCOMPARE(textAt(page, u"Partitions"_s, 0, 4), u"600"_s);
        QCOMPARE(textAt(page, u"Partitions"_s, 1, 6), u"consumer-1"_s);

        for (const QString& name : {u"resetGroup"_s, u"deleteGroup"_s}) {
            const auto* control = page.findChild<QObject*>(name);
            QVERIFY(!control->property("enabled").toBool());
            VERIFY_CONTAINS(control->property("toolTip").toString(), u"1 member"_s);
        }
    }
    void a_reset_starts_from_the_selected_partitions() {
        GroupPagesFixture rig;
        ui::GroupPage page(*rig.cluster);
        page.show();
        page.open({QString::fromStdString(emptyGroup().id), u"partitions"_s});
        rig.respondWith({emptyGroup()});

        for (ui::DataTable* table : page.findChildren<ui::DataTable*>())
            if (table->accessibleName() == "Partitions"_L1) table->selectRow(0);
        rig::button(page, u"Reset offsets…"_s)->click();
        rig.planOffsets(100, 100);
        rig::button(page, u"Reset offsets"_s)->click();

        const std::vector<api::GroupOffset> wanted{{"orders", 0, 100}};
        QCOMPARE(rig.sent<api::ResetGroup>().at(0).second.offsets, wanted);
    }
    void offsets_are_reset_as_previewed() {
        GroupPagesFixture rig;
        ui::ResetGroupDialog dialog(*rig.cluster, emptyGroup());
        dialog.show();
        const QString table = u"Before and after"_s;
        QCOMPARE(rig.planOffsets(100, 100).target, api::OffsetReset::Target::earliest);
        QCOMPARE(textAt(dialog, table, 0, 2), u"400"_s);
        QCOMPARE(textAt(dialog, table, 0, 3), u"100"_s);
        auto* target = dialog.findChild<QComboBox*>();
        target->setCurrentIndex(ui::ResetGroupDialog::shift);
        for (auto* edit : dialog.findChildren<QLineEdit*>())
            if (edit->accessibleName() == "Offset"_L1) edit->setText(u"-50"_s);
        QCOMPARE(rig.planOffsets(350, 940).value, -50);
        QCOMPARE(textAt(dialog, table, 0, 4), u"650"_s);

        auto* act = rig::button(dialog, u"Reset offsets"_s);
        target->setCurrentIndex(ui::ResetGroupDialog::time);
        QVERIFY(!act->isEnabled());
        QCOMPARE(rig.planOffsets(700, 1000).target, api::OffsetReset::Target::time);
        QCOMPARE(textAt(dialog, table, 0, 3), u"700"_s);
        QVERIFY(act->isEnabled());
        act->click();
        const auto sent = rig.sent<api::ResetGroup>();
        QCOMPARE(sent.size(), std::size_t{1});
        const std::vector<api::GroupOffset> wanted{{"orders", 0, 700}, {"orders", 1, 1000}};
        QCOMPARE(sent[0].second.offsets, wanted);
        rig.answer(sent[0].first, api::Failed{kafka::ErrorCode::unknown_member_id, "It has members."});
        QVERIFY(dialog.isVisible());
        act->click();
        rig.answer(rig.sent<api::ResetGroup>().back().first, api::Done{});
        QVERIFY(!dialog.isVisible());
    }
    void only_committed_offsets_are_copied_from_another_group() {
        GroupPagesFixture rig;
        api::Group group = emptyGroup();
        group.offsets.pop_back();
        ui::ResetGroupDialog dialog(*rig.cluster, group);
        dialog.show();

        auto* target = dialog.findChild<QComboBox*>();
        target->setCurrentIndex(ui::ResetGroupDialog::copy);
        auto* act = rig::button(dialog, u"Reset offsets"_s);
        QVERIFY(!act->isEnabled());
        QVERIFY(!act->toolTip().isEmpty());

        api::Group audit{"audit", "Empty", "classic", "", {}, {{"orders", 1, 300}, {"gone", 0, 5}}};
        rig.answer(rig.sent<api::DescribeGroups>().back().first, api::GroupsResponse{{group, audit}});
        const auto [id, request] = rig.sent<api::PlanOffsetReset>().back();
        QCOMPARE(request.reset.source_group, "audit");
        rig.answer(id, api::OffsetResetPlan{{{{"orders", 1, 300}, std::nullopt, 700}}});
        const QString table = u"Before and after"_s;
        QCOMPARE(textAt(dialog, table, 0, 3), QString(ui::format::none)); // This offset is unchanged.
        QCOMPARE(textAt(dialog, table, 1, 2), QString(ui::format::none)); // No offset was committed.
        QCOMPARE(textAt(dialog, table, 1, 3), u"300"_s);

        act->click();
        const std::vector<api::GroupOffset> wanted{{"orders", 1, 300}};
        QCOMPARE(rig.sent<api::ResetGroup>()[0].second.offsets, wanted);
    }
    void time_lag_is_requested_from_the_brokers() {
        GroupPagesFixture rig;
        ui::GroupPage page(*rig.cluster);
        page.show();
        page.open({u"billing"_s, u"partitions"_s});
        rig.respondWith({emptyGroup()});

        const QString table = u"Partitions"_s;
        QCOMPARE(textAt(page, table, 0, 5), QString(ui::format::none));

        const auto requests = rig.sent<api::FindRecordTimes>();
        QCOMPARE(requests.size(), std::size_t{1});
        QCOMPARE(requests[0].second.places.size(), std::size_t{2});

        const qint64 now = ui::wallMs();
        rig.answer(requests[0].first, api::RecordTimesResponse{{{{"orders", 0, 400}, now - 3'600'000}}});
        QCOMPARE(textAt(page, table, 0, 5), ui::format::durationMs(3'600'000));
        QCOMPARE(textAt(page, table, 1, 5), QString(ui::format::none)); // Unknown.
    }
    void the_list_and_the_page_say_the_same_about_a_group_that_catches_up() {
        GroupPagesFixture rig;
        rig.session->next.groups = {{"billing", "Stable", 1, busyGroup().offsets}};
        rig.drain();
        ui::GroupStates::of(rig.cluster->bridge()).poll();
        const api::GroupProgress progress{
            "billing", api::GroupState::catching_up,           213'000, true, 97, 0, 2196,
            false,     api::GroupAdvice{.subject = "orders-0"}};
        rig.answer(rig.sent<api::DescribeGroupProgress>().back().first,
                   api::GroupProgressResponse{{progress}});

        ui::ApplicationsPage list(*rig.cluster);
        list.show();
        rig.respondWith({busyGroup()});
        const QString time = ui::format::durationMs(37 * 60'000), lag = ui::format::number(213'000);
        QCOMPARE(textAt(list, u"Applications"_s, 0, 2), u"Catching up"_s);
        QCOMPARE(textAt(list, u"Applications"_s, 0, 4), u"≈ "_s + lag);
        QCOMPARE(textAt(list, u"Applications"_s, 0, 5), time);
        QCOMPARE(list.findChild<ui::Headline*>()->word(), u"Catching up"_s);

        ui::GroupPage page(*rig.cluster);
        page.show();
        page.open({u"billing"_s});
        rig.respondWith({busyGroup()});
        QCOMPARE(page.findChild<ui::Headline*>()->sentence(),
                 u"About %1 records behind. At this pace it is current in about %2."_s.arg(lag, time));
        VERIFY_STARTS_WITH(page.findChild<ui::ElidedLabel*>(u"groupAdvice"_s)->text(), u"orders-0 has most");
        QTRY_VERIFY(!rig.sent<api::ReadSeries>().empty());
        QCOMPARE(rig.sent<api::ReadSeries>().back().second.what.group, "billing");
    }
    void a_rebalance_is_drawn_and_shows_its_cause_and_cost() {
        GroupPagesFixture rig;
        ui::GroupPage page(*rig.cluster);
        page.resize(1200, 700);
        page.show();
        page.open({u"billing"_s});
        rig.respondWith({busyGroup()});

        const qint64 endMs = ui::wallMs() - 20'000;
        api::GroupRebalanced event{"billing", 2, 4, 5, "range", 4'000};
        event.members = {{.member = "b",
                          .client_id = "worker-2",
                          .cause = api::GroupCause::joined,
                          .after = {{"orders", {1}}}},
                         {.member = "a",
                          .client_id = "worker-1",
                          .before = {{"orders", {0, 1}}},
                          .after = {{"orders", {0}}}}};
        event.handovers = {{{{"orders", {0}}}, 100, 4'000, "a"}, {{{"orders", {1}}}, 100, 4'000, "b"}};
        rig.session->next.events = {{endMs, api::GroupRebalanced{"other"}}, {endMs, event}};
        rig.drain();

        auto* timeline = page.findChild<ui::AssignmentTimeline*>();
        const auto readerAt = [&](qint64 timeMs) {
            return timeline->toolTipAt(timeline->pointOf(1, timeMs));
        };
        VERIFY_STARTS_WITH(readerAt(endMs - 2'000), u"orders-1: no reader");
        VERIFY_STARTS_WITH(readerAt(endMs + 5'000), u"orders-1: worker-2");

        rig.answer(rig.sent<api::DescribeGroupProgress>().back().first,
                   api::GroupProgressResponse{{{"billing"}}, {{endMs - 60'000, 7}, {endMs + 1'000, 212}}, 0});
        QTest::mouseClick(timeline->viewport(), Qt::LeftButton, {}, timeline->pointOf(0, endMs));
        const auto* inspector = page.findChild<ui::RebalanceInspector*>();
        QVERIFY(inspector->isVisible());
        QCOMPARE(inspector->findChild<QLabel*>(u"rebalanceCauses"_s)->text(), u"worker-2 joined"_s);
        const ui::FactList::Facts facts{{u"Assignor"_s, u"range"_s},
                                        {u"Paused"_s, u"2 partitions, "_s + ui::format::durationMs(3'900)},
                                        {u"Moved"_s, u"orders-1"_s},
                                        {u"Read again"_s, u"at most 212 records"_s}};
        QCOMPARE(inspector->findChild<ui::FactList*>()->facts(), facts);
        VERIFY_STARTS_WITH(inspector->findChild<QLabel*>(u"rebalanceNote"_s)->text(),
                           u"1 partition paused without");
    }
    void a_share_group_shows_its_records_in_flight_instead_of_owners() {
        GroupPagesFixture rig;
        rig.session->next.groups = {{.id = "billing", .state = "Stable", .members = 1, .type = "share"}};
        rig.drain();
        ui::GroupPage page(*rig.cluster);
        page.show();
        page.open({u"billing"_s});
        rig.respondWith({busyGroup()});

        QTRY_VERIFY(!rig.sent<api::ReadSeries>().empty());
        QCOMPARE(rig.sent<api::ReadSeries>().front().second.what.metric, "ShareRecordsInFlight");
        QVERIFY(!page.findChild<ui::AssignmentTimeline*>()->isVisible());
    }
    void the_stored_batches_of_a_topic_count_once_each() {
        const api::Record gzip{.compression = api::Compression::gzip, .batch_count = 40, .batch_offset = 7};
        api::Record other = gzip;
        other.partition = 1;
        other.batch_count = 10;

        const api::ProducerStats stats = ui::producerStatsOf({gzip, gzip, other});
        QCOMPARE(stats.batches, 2);
        QCOMPARE(stats.records, 50);
        QCOMPARE(stats.compression, std::vector{api::Compression::gzip});
        QVERIFY(!stats.acks);
        QVERIFY(!stats.retries);
        QVERIFY(!stats.latency_p99_us);
    }
    void what_if_names_the_affected_groups() {
        GroupPagesFixture rig;
        for (const int id : {1, 2}) {
            api::BrokerRow broker;
            broker.id = id;
            broker.az = id == 1 ? "a" : "b";
            broker.state = api::NodeState::online;
            rig.session->next.brokers.push_back(broker);

            api::PartitionRow row;
            row.key = {"orders", id - 1};
            row.replicas = row.isr = {id};
            row.leader = id;
            rig.session->next.partitions.push_back(row);
        }

        rig.drain();

        ui::WhatIfDialog dialog(*rig.cluster, {api::LossKind::node, {}, {api::NodeKind::broker, 1}});
        dialog.setVisible(true);
        api::Group elsewhere{"elsewhere", "Empty", "classic", "", {}, {{"orders", 1, 5}}};
        rig.respondWith({busyGroup(), elsewhere});

        const QString table = u"Affected consumer groups"_s;
        QCOMPARE(textAt(dialog, table, 0, 0), u"billing"_s);
        QCOMPARE(textAt(dialog, table, 0, 1), u"consumer-1"_s);
        QCOMPARE(textAt(dialog, table, 0, 2), u"1 of 2 partitions cannot be read"_s);
        QCOMPARE(textAt(dialog, table, 1, 0), QString());
    }
    void an_unknown_lag_is_a_dash_and_a_partial_one_a_lower_bound() {
        GroupPagesFixture rig;
        ui::ApplicationsPage page(*rig.cluster);
        page.show();
        rig.respondWith(
            {{"beyond", "Empty", "classic", "", {}, {{"orders", 0, 5'000}}},
             {"partial", "Empty", "classic", "", {}, {{"orders", 0, 5'000}, {"orders", 1, 990}}}});
        QCOMPARE(textAt(page, u"Applications"_s, 1, 4), u"—"_s);
        QCOMPARE(textAt(page, u"Applications"_s, 0, 4), u"≥ 10"_s);
        QCOMPARE(page.findChild<ui::Headline*>()->word(), u"Unknown"_s);
    }
    void offsets_are_deleted_only_in_a_topic_without_a_member() {
        GroupPagesFixture rig;
        ui::GroupPage page(*rig.cluster);
        page.show();
        page.open({u"billing"_s});
        api::Group group = busyGroup();
        group.offsets.push_back({"retired", 0, 7});
        rig.respondWith({group});

        page.findChild<QAction*>(u"deleteOffsets"_s)->trigger();
        auto* dialog = page.findChild<QDialog*>();
        auto* topic = dialog->findChild<ui::Choice*>();
        QCOMPARE(topic->text(), std::string("retired"));

        topic->choose(u"orders"_s);
        QVERIFY(!rig::button(*dialog, u"Delete offsets"_s)->isEnabled());

        topic->choose(u"retired"_s);
        rig::button(*dialog, u"Delete offsets"_s)->click();
        const auto [request, deletion] = rig.sent<api::DeleteGroupOffsets>().at(0);
        QCOMPARE(deletion.id, std::string("billing"));
        QCOMPARE(deletion.topic, std::string("retired"));

        rig.answer(request, api::Failed{base::ErrorCategory::refused, "A member has subscribed."});
        QVERIFY(dialog->isVisible());

        rig::button(*dialog, u"Delete offsets"_s)->click();
        const std::size_t polls = rig.sent<api::DescribeGroups>().size();
        rig.answer(rig.sent<api::DeleteGroupOffsets>().at(1).first, api::Done{});
        QCOMPARE_GT(rig.sent<api::DescribeGroups>().size(), polls);
    }
    void the_configuration_tab_reads_and_saves_the_configs_of_the_group() {
        GroupPagesFixture rig;
        ui::GroupPage page(*rig.cluster);
        page.show();
        page.open({u"billing"_s, u"configuration"_s});
        rig.respondWith({emptyGroup()});

        const api::ConfigResource expected{api::ConfigResource::group, "billing"};
        QCOMPARE(rig.sent<api::DescribeConfig>().at(0).second.owner, expected);

        api::ConfigEntry entry;
        entry.name = "consumer.session.timeout.ms";
        entry.value = "45000";
        entry.type = 3;
        entry.source = api::ConfigSource::default_value;
        rig.answer(rig.sent<api::DescribeConfig>().back().first, api::ConfigResponse{expected, {entry}});

        auto* editor = page.findChild<ui::ConfigEditor*>();
        ui::ConfigModel& model = editor->model();
        QVERIFY(model.setData(model.find(entry.name, ui::ConfigModel::value), u"50000"_s, Qt::EditRole));
        rig::button(*editor, u"Save…"_s)->click();
        auto* review = page.findChild<QDialog*>();
        QVERIFY(review);
        rig::button(*review, u"Save"_s)->click();

        const api::AlterConfig saved = rig.sent<api::AlterConfig>().back().second;
        QVERIFY(!saved.validate_only);
        QCOMPARE(saved.owner, expected);
        QCOMPARE(saved.changes.at(entry.name), std::optional<std::string>("50000"));
    }
    void deleting_a_group_needs_confirmation() {
        GroupPagesFixture rig;
        ui::GroupPage page(*rig.cluster);
        page.show();
        page.open({u"billing"_s});
        rig.respondWith({emptyGroup()});

        page.findChild<QAction*>(u"deleteGroup"_s)->trigger();
        VERIFY_EMPTY(rig.sent<api::DeleteGroups>());
        auto* dialog = page.findChild<QDialog*>();
        QVERIFY(dialog);

        rig::button(*dialog, u"Delete group"_s)->click();
        const auto sent = rig.sent<api::DeleteGroups>();
        QCOMPARE(sent.size(), std::size_t{1});

        rig.answer(sent[0].first, api::Done{});
        QCOMPARE(rig.navigator.current().page, u"groups"_s);
    }
};

RIPARIUM_TEST(GroupPagesTest)
#include "group_pages_test.moc"
