#include "ui/context.h"

#include "support/test_program.h"
#include "support/window_fixture.h"
#include "ui/core/models/event_text.h"
#include "ui/core/style/state_labels.h"
#include "ui/core/widgets/choice.h"
#include "ui/core/widgets/empty_state.h"
#include "ui/core/widgets/inspector.h"
#include "ui/monitoring/events/timeline_page.h"
#include "ui/shell/window_inspector.h"

#include <QAbstractButton>
#include <QDateTime>
#include <QTableView>

using namespace Qt::StringLiterals;

namespace {

QColor colorOf(api::EventBody what) {
    return ui::colorsOf(ui::severityOf({0, std::move(what)})).shape;
}

api::Change retentionChange() {
    return {.id = 1,
            .time_ms = 2000,
            .action = "AlterConfig",
            .subjects = {"topic orders"},
            .values = {{"retention.ms", "9000", "5"}},
            .has_old_values = true,
            .outcome = api::ChangeOutcome::succeeded};
}

void publishChanges(rig::Context& context, std::vector<api::Change> changes) {
    context.session->next.cluster = context.cluster->bridge().cluster();
    ++context.session->next.cluster->changes_revision;
    context.drain();
    context.answer(context.sent<api::DescribeChanges>().back().first,
                   api::ChangesResponse{std::move(changes)});
}

} // namespace

class TimelineTest : public QObject {
    Q_OBJECT
private slots:
    void an_event_has_the_same_severity_colour_everywhere() {
        for (const auto state : {api::NodeState::offline, api::NodeState::starting, api::NodeState::fenced,
                                 api::NodeState::online, api::NodeState::stopping})
            QCOMPARE(colorOf(api::BrokerStateChanged{2, state}), ui::stateColors(state).shape);
        for (const auto state : {api::ClusterState::stopped, api::ClusterState::starting,
                                 api::ClusterState::running, api::ClusterState::failed})
            QCOMPARE(colorOf(api::ClusterStateChanged{state, {}}), ui::stateColors(state).shape);

        const ui::style::Colors& c = ui::style::colors();
        QCOMPARE(colorOf(api::IsrChanged{"orders", 3, {1, 2, 3}, {1, 3}}), c.warning.shape);
        QCOMPARE(colorOf(api::IsrChanged{"orders", 3, {1, 3}, {1, 2, 3}}), c.ok.shape);
        QCOMPARE(
            colorOf(api::IsrChanged{"orders", 3, {1, 2, 3}, {1, 3}, api::IsrChangeReason::broker_shutdown}),
            c.info.shape);
        QCOMPARE(colorOf(api::ReplicaTruncated{"orders", 3, 1, 68, 60, 5, false}), c.warning.shape);
        QCOMPARE(colorOf(api::ReplicaTruncated{"orders", 3, 1, 68, 60, 5, true}), c.info.shape);
        QCOMPARE(colorOf(api::RecordsLost{"orders", 3, 1, 60, 40}), c.bad.shape);
        QCOMPARE(colorOf(api::FaultLifted{}), c.ok.shape);
    }
    void a_client_that_keeps_being_denied_takes_one_row() {
        rig::Context context;
        ui::TimelineModel model(context.cluster->bridge(), nullptr);
        for (int second = 0; second < 50; second += 5) {
            context.session->next.events.push_back(
                {1000 * second, api::AccessRefused{.cause = api::RefusalCause::acl_missing}});
        }
        context.drain();
        QCOMPARE(model.rowCount(), 1);
    }
    void times_show_milliseconds_and_the_date_of_other_days_data() {
        QTest::addColumn<int>("days");
        QTest::newRow("today") << 0;
        QTest::newRow("two days ago") << 2;
    }
    void times_show_milliseconds_and_the_date_of_other_days() {
        QFETCH(const int, days);

        support::WindowFixture f;
        ui::ClusterContext& cluster = f.open();
        const auto begun = QDateTime::currentDateTime().addDays(-days);
        f.session().set_epoch(begun.toMSecsSinceEpoch());

        cluster.bridge().submit(api::StartCluster{});
        cluster.bridge().drainNow();
        cluster.bridge().submit(api::KillNode{{api::NodeKind::broker, 2}});
        cluster.bridge().drainNow();

        ui::showInInspector(&f.window(), u"timeline"_s);
        QCoreApplication::processEvents();

        int seen = 0;
        for (QTableView* table : f.window().findChildren<QTableView*>()) {
            if (!table->isVisible() || table->accessibleName() != u"Events"_s) continue;
            ++seen;
            QCOMPARE_GT(table->model()->rowCount(), 0);

            const int time = ui::TimelineModel::time;
            const QString shownText = table->model()->index(0, time).data().toString();
            VERIFY_CONTAINS(shownText, u'.');
            QCOMPARE(shownText.startsWith(begun.toString(u"yyyy-MM-dd"_s)), days > 0);

            const int wanted = table->sizeHintForIndex(table->model()->index(0, time)).width();
            QVERIFY2(table->columnWidth(time) > wanted,
                     qPrintable(u"%1 of %2"_s.arg(table->columnWidth(time)).arg(wanted)));
        }

        QCOMPARE_GT(seen, 0);
    }
    void events_are_filtered_by_kind_and_the_selected_one_opens_in_the_inspector() {
        rig::Context context;
        context.session->next.events = {{1000, api::IsrChanged{"orders", 3, {1, 2, 3}, {1, 3}}},
                                        {5000, api::TopicDeleted{"clicks"}}};
        context.drain();

        ui::TimelinePage page(*context.cluster);
        page.show();
        auto* table = page.findChild<QTableView*>();
        auto* inspector = page.findChild<ui::Inspector*>();
        QVERIFY(!inspector->isVisible());

        page.findChild<ui::Choice*>(u"eventKind"_s)->choose(static_cast<int>(ui::TimelineKind::isr));
        QCOMPARE(table->model()->rowCount(), 1);

        table->selectRow(0);
        QVERIFY(inspector->isVisible());
        VERIFY_CONTAINS(inspector->findChild<QLabel*>(u"eventMessage"_s)->text(), u"orders-3");

        inspector->dismiss();
        QVERIFY(!table->selectionModel()->hasSelection());
    }

    void changes_are_listed_among_the_events_and_follow_their_outcome() {
        rig::Context context;
        ui::TimelineModel model(context.cluster->bridge(), nullptr);
        context.session->next.events = {{1000, api::TopicDeleted{"a"}}, {9000, api::TopicDeleted{"b"}}};

        api::Change change = retentionChange();
        change.outcome = api::ChangeOutcome::unknown;
        publishChanges(context, {change});
        QCOMPARE(model.group(1).message(),
                 u"Change configs: topic orders · retention.ms: 9000 → 5 (unknown)"_s);

        change.outcome = api::ChangeOutcome::failed;
        publishChanges(context, {change});
        QCOMPARE(model.rowCount(), 3);
        VERIFY_CONTAINS(model.group(1).message(), u"(failed)");
    }

    void charts_mark_the_changes_that_had_an_effect() {
        rig::Context context;
        const ui::ChangeList& changes = ui::ChangeList::of(context.cluster->bridge());
        publishChanges(
            context, {retentionChange(), {.id = 2, .time_ms = 2500, .outcome = api::ChangeOutcome::failed}});

        const std::vector<ui::ChartMark> marks = changes.marksBetween(1000, 3000);
        QCOMPARE(marks.size(), 1U);
        QCOMPARE(marks[0].text, u"Change configs: topic orders"_s);
        VERIFY_EMPTY(changes.marksBetween(3000, 4000));
    }

    void a_change_is_undone_from_its_row_or_says_why_not() {
        rig::Context context;
        ui::TimelinePage page(*context.cluster);
        page.show();
        publishChanges(context, {retentionChange(), {.id = 2, .time_ms = 3000, .action = "DeleteTopics"}});

        auto* table = page.findChild<QTableView*>();
        auto* undo = page.findChild<QPushButton*>(u"undoChange"_s);
        table->selectRow(1);
        QVERIFY(!undo->isEnabled());
        VERIFY_CONTAINS(undo->toolTip(), u"Only configs, ACLs, quotas");

        table->selectRow(0);
        undo->click();
        const api::AlterConfig inverse{{api::ConfigResource::topic, "orders"}, {{"retention.ms", "9000"}}};
        context.answer(context.sent<api::PlanUndo>().at(0).first, api::UndoPlan{retentionChange(), inverse});
        VERIFY_EMPTY(context.sent<api::AlterConfig>());

        rig::button(page, u"Undo the change"_s)->click();
        QCOMPARE(context.sent<api::AlterConfig>().at(0).second.changes, inverse.changes);
    }

    void the_timeline_has_an_empty_state() {
        rig::Context context;
        ui::TimelinePage page(*context.cluster);
        page.show();
        const auto* nothing = page.findChild<ui::EmptyState*>();
        QVERIFY(nothing->isVisible());
        context.session->next.events = {{1000, api::TopicDeleted{"orders"}}};
        context.drain();
        QVERIFY(!nothing->isVisible());
    }
};

RIPARIUM_TEST(TimelineTest)
#include "timeline_test.moc"
