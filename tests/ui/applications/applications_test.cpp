// The list of applications, and starting, controlling and monitoring load generators in the window.

#include "api/commands/topic_commands.h"
#include "support/test_program.h"
#include "support/window_fixture.h"
#include "ui/applications/data_flow/flow_view.h"
#include "ui/applications/list/application_inspector.h"
#include "ui/applications/load_generators/load_generator_actions.h"
#include "ui/applications/load_generators/start_dialog.h"
#include "ui/cluster/canvas/client_row.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/widgets/banner.h"
#include "ui/core/widgets/data_table.h"
#include "ui/core/widgets/empty_state.h"
#include "ui/core/widgets/layouts.h"
#include "ui/core/widgets/table_card.h"
#include "ui/shell/sidebar/section_list.h"
#include "ui/tables.h"

#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QSpinBox>

using namespace Qt::StringLiterals;
using api::LoadGeneratorState;

namespace {

struct LoadGeneratorFixture : support::WindowFixture {
    ui::ClusterContext& cluster = openRunning();

    void settle() {
        cluster.bridge().drainNow();
        QCoreApplication::processEvents();
    }
    void start(const char* name, api::LoadGeneratorPlan plan, int count = 1) {
        cluster.bridge().submit(api::StartLoadGenerators{name, std::move(plan), count});
        settle();
    }
    /// The client shop is denied, and the group billing of the client reports falls behind.
    void addUnhealthyClients() {
        session().add_topic("orders", 6, 60'000);
        session().add_topic("restricted", 1, 0);
        session().tick();
        settle();
    }
    template <class Command>
    std::vector<Command> sent() {
        std::vector<Command> found;
        for (const api::Command& one : session().commands())
            if (const auto* it = one.get_if<Command>()) found.push_back(*it);
        return found;
    }
    QPushButton* button(QWidget* in, const QString& text) {
        for (QPushButton* it : in->findChildren<QPushButton*>())
            if (it->text() == text && it->isVisible()) return it;
        return nullptr;
    }
    QString visibleText(QWidget* in) {
        QStringList all;
        for (QLabel* label : in->findChildren<QLabel*>())
            if (label->isVisible()) all << label->text();
        return all.join(u'\n');
    }
};

api::ConsumerPlan ordersConsumerPlan() {
    api::ConsumerPlan plan;
    plan.group = "billing";
    plan.topics = {"orders"};
    return plan;
}

} // namespace

class ApplicationsTest : public QObject {
    Q_OBJECT
private slots:
    void the_slowest_group_and_its_cause_are_two_clicks_from_the_first_page() {
        LoadGeneratorFixture f;
        f.addUnhealthyClients();

        auto* sections = f.window().findChild<ui::SectionList*>();
        const auto* section = sections->findItems(u"Applications"_s, Qt::MatchExactly).at(0);
        QTest::mouseClick(sections->viewport(), Qt::LeftButton, {},
                          sections->visualItemRect(section).center());

        ui::DataTable* table = rig::tableNamed(f.window(), u"Applications"_s);
        auto* inspector = f.window().findChild<ui::ApplicationInspector*>();
        QTRY_VERIFY(rig::columnText(*table, 0).startsWith(u"shop|billing|nightly-report"));
        VERIFY_STARTS_WITH(rig::columnText(*table, 2), u"Denied|Falling behind");
        QVERIFY(!inspector->isVisible());

        QTest::mouseClick(table->viewport(), Qt::LeftButton, {},
                          table->visualRect(table->model()->index(1, 0)).center());
        VERIFY_CONTAINS(f.visibleText(inspector), u"records and growing.\nAdd consumers"_s);

        const int listed = table->model()->rowCount();
        ui::InternalItems::instance().setShown(true);
        const int withInternal = table->model()->rowCount();
        ui::InternalItems::instance().setShown(false);
        QCOMPARE(withInternal, listed + 1);
    }

    void a_member_is_shown_in_its_group_and_stays_selected_in_the_graph() {
        LoadGeneratorFixture f;
        f.addUnhealthyClients();
        f.cluster.go(u"groups"_s, {u"client"_s, u"reports"_s});
        auto* inspector = f.window().findChild<ui::ApplicationInspector*>();
        QTRY_COMPARE(inspector->accessibleName(), u"billing"_s);

        f.button(f.window().centralWidget(), u"Graph"_s)->click();
        const auto* graph = f.window().findChild<ui::FlowView*>();
        QTRY_VERIFY_WITH_TIMEOUT(graph->selected(), 30'000);
        QCOMPARE(graph->selected()->id, u"group/billing"_s);

        inspector->dismiss();
        QVERIFY(!graph->selected());
    }

    void a_client_is_not_shown_as_connected_to_a_cut_off_broker() {
        LoadGeneratorFixture f;
        f.addUnhealthyClients();
        f.cluster.bridge().submit(api::CutAz{"b"});
        f.settle();

        f.cluster.go(u"groups"_s, {u"client"_s, u"orders-producer"_s});
        TRY_VERIFY_CONTAINS(f.visibleText(f.window().findChild<ui::ApplicationInspector*>()),
                            u"Unreachable IDs\n2"_s);
    }

    void an_empty_cluster_offers_a_sample_and_shows_it_on_its_canvas() {
        LoadGeneratorFixture f;
        f.cluster.go(u"topics"_s);
        f.settle();
        QVERIFY(f.button(f.window().centralWidget(), u"Load sample"_s));

        f.cluster.go(u"home"_s);
        f.settle();
        auto* load = f.button(f.window().centralWidget(), u"Load sample"_s);
        QVERIFY(load);

        load->click();
        f.settle();
        const auto topics = f.sent<api::CreateTopics>();
        QCOMPARE(topics.size(), std::size_t{1});
        QCOMPARE(topics[0].topics.at(0).name, std::string("orders"));

        f.settle();
        const auto started = f.sent<api::StartLoadGenerators>();
        QCOMPARE(started.size(), std::size_t{2});
        QCOMPARE(std::get<api::ConsumerPlan>(started[1].plan).delay_ms, 0);

        QTRY_COMPARE(f.window().findChildren<ui::ClientCard*>().size(), 2);
        QVERIFY(f.window().findChild<ui::ClientCard*>()->isVisible());

        const ui::ActionInfo* sample = f.window().registry().action(u"application.sample"_s);
        QCOMPARE(sample->disabledReason(&f.cluster), u"The sample is already running."_s);
    }
    void a_page_does_not_scroll_when_its_focused_button_goes_away() {
        QWidget window;
        auto* content = new QWidget;
        auto *first = new QPushButton(content), *last = new QPushButton(content);
        content->setMinimumSize(200, 2000);
        last->move(0, 1900);

        ui::makeScrollArea(content, &window);
        window.show();
        first->setFocus();
        QTRY_VERIFY(first->hasFocus());

        first->hide();
        QVERIFY(last->hasFocus());
        QCOMPARE(content->y(), 0);
    }
    void the_sample_can_be_loaded_again_and_leaves_the_topic_of_the_user_alone() {
        LoadGeneratorFixture f;
        f.session().add_topic("orders", 3, 10);

        const auto load = [&f] {
            f.settle();
            f.cluster.run(u"application.sample"_s);
            f.settle();
            f.settle();
        };

        load();
        const auto& generators = f.cluster.bridge().applications();
        QCOMPARE(std::get<api::ProducerPlan>(generators.at({1}).plan).topic, "sample-orders");

        using enum api::LoadGeneratorAction;
        for (const auto& [id, action] : {std::pair(1, kill), std::pair(2, stop), std::pair(2, forget)})
            f.cluster.bridge().submit(api::ControlLoadGenerator{id, action});
        load();
        QCOMPARE(f.sent<api::CreateTopics>().size(), 1U);
        QCOMPARE(generators.size(), 2U);
        for (const auto& [key, row] : generators) QCOMPARE(row.state, LoadGeneratorState::running);
    }
    void a_producer_starts_with_the_dialog_settings() {
        LoadGeneratorFixture f;
        f.session().add_topic("orders", 6, 0);
        f.settle();

        const QPointer dialog = ui::promptStartProducer(&f.cluster, &f.window());
        const auto boxes = dialog->findChildren<QSpinBox*>();
        QCOMPARE_GE(boxes.size(), 3);

        boxes[0]->setValue(250);
        boxes[1]->setValue(10);
        QPushButton* start = f.button(dialog, u"Start"_s);
        QVERIFY(start);
        QVERIFY(!start->isEnabled());
        VERIFY_CONTAINS(start->toolTip(), u"32"_s);

        boxes[1]->setValue(512);
        QVERIFY(start->isEnabled());

        start->click();
        f.settle();
        const auto started = f.sent<api::StartLoadGenerators>();
        QCOMPARE(started.size(), std::size_t{1});
        const auto& plan = std::get<api::ProducerPlan>(started[0].plan);
        QCOMPARE(plan.topic, std::string("orders"));
        QCOMPARE(plan.rate, 250);
        QCOMPARE(plan.size, 512);
        QCOMPARE(plan.delivery, api::Delivery::idempotent);

        QVERIFY(!dialog || !dialog->isVisible());
        QCOMPARE(f.window().navigator().current().page, u"applications"_s);
    }
    void consumers_share_the_settings_and_errors_appear_in_the_dialog() {
        LoadGeneratorFixture f;
        const QPointer dialog = ui::promptStartConsumers(&f.cluster, &f.window());
        QPushButton* start = f.button(dialog, u"Start"_s);
        QVERIFY(!start->isEnabled());

        dialog->findChild<QComboBox*>()->setEditText(u"orders, clicks"_s);
        QVERIFY(start->isEnabled());

        f.session().fail_next("There are 100 already: remove some that have ended.");
        start->click();
        f.settle();
        QVERIFY(dialog->isVisible());
        VERIFY_CONTAINS(f.visibleText(dialog), u"100 already"_s);

        const auto plan = std::get<api::ConsumerPlan>(f.sent<api::StartLoadGenerators>()[0].plan);
        QCOMPARE(plan.topics, (std::vector<std::string>{"orders", "clicks"}));
    }
    void the_table_shows_record_outcomes_and_client_errors() {
        LoadGeneratorFixture f;
        f.session().add_topic("orders", 6, 60'000);
        f.start("order-service", api::ProducerPlan{"orders", 300});
        f.start("billing", ordersConsumerPlan(), 2);

        f.cluster.go(u"applications"_s, {u"1"_s});
        f.session().tick();
        f.settle();

        auto* page = f.window().centralWidget();
        auto* table = rig::tableNamed(*page, u"Load generators"_s);
        QCOMPARE(table->model()->rowCount(), 3);
        VERIFY_CONTAINS(f.visibleText(page), u"acknowledged 300"_s);
        QVERIFY(!f.find<ui::TableCard>("application-troubles")->isVisible());

        f.cluster.bridge().submit(api::CutAz{"b"});
        f.session().tick();
        f.settle();
        VERIFY_CONTAINS(f.visibleText(page), u"in flight"_s);
        QVERIFY(f.find<ui::TableCard>("application-troubles")->isVisible());
    }

    void the_table_and_the_detail_count_redelivered_and_duplicated_records_alike() {
        LoadGeneratorFixture f;
        f.cluster.go(u"applications"_s);
        f.session().feed().put(api::LoadGeneratorRow{
            .id = 1, .name = "billing", .plan = ordersConsumerPlan(), .read_again = 86, .written_twice = 3});
        f.settle();

        auto* page = f.window().centralWidget();
        rig::tableNamed(*page, u"Load generators"_s)->selectRow(0);
        const QAbstractItemModel* model = rig::tableNamed(*page, u"Load generators"_s)->model();
        for (const int column : {6, 7}) {
            const QString counter = model->headerData(column, Qt::Horizontal).toString().toLower() + u' ' +
                                    model->index(0, column).data().toString();
            QCOMPARE(counter, column == 6 ? u"redelivered 86"_s : u"duplicated 3"_s);
            VERIFY_CONTAINS(f.visibleText(page), counter);
        }
    }
    void a_load_generator_can_be_controlled_from_the_canvas() {
        LoadGeneratorFixture f;
        f.session().add_topic("orders", 6, 60'000);
        f.start("billing", ordersConsumerPlan());

        f.cluster.go(u"topics"_s);
        f.cluster.go(u"home"_s);
        f.settle();

        auto* chip = f.window().findChild<ui::ClientCard*>();
        QVERIFY(chip);
        QVERIFY(chip->isVisible());
        VERIFY_CONTAINS(chip->accessibleName(), u"Consumer group"_s);

        QTest::keyClick(chip, Qt::Key_Space);
        auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
        QVERIFY(menu);
        for (QAction* action : menu->actions())
            if (action->text().startsWith(u"Kill"_s)) action->trigger();
        menu->close();
        f.settle();

        const auto steered = f.sent<api::ControlLoadGenerator>();
        QCOMPARE(steered.size(), std::size_t{1});
        QCOMPARE(steered[0].action, api::LoadGeneratorAction::kill);
        TRY_VERIFY_CONTAINS(chip->accessibleDescription(), u"killed"_s);

        QTest::keyClick(chip, Qt::Key_Return);
        f.window().findChild<QPushButton*>(u"groupDetails"_s)->click();
        QCOMPARE(f.window().navigator().current().page, u"groups"_s);
    }
    void disabled_actions_give_a_reason() {
        LoadGeneratorFixture f;
        f.start("order-service", api::ProducerPlan{"orders"});

        const auto reasons = [&](LoadGeneratorState state) {
            api::LoadGeneratorRow row = f.cluster.bridge().applications().begin()->second;
            row.state = state;
            std::map<QString, bool> allowed;
            for (const ui::ActionInfo& it : ui::loadGeneratorActions(f.cluster, row))
                allowed[it.id.section(u'.', 1, 1)] = it.disabledReason(&f.cluster).isEmpty();
            return allowed;
        };

        auto running = reasons(LoadGeneratorState::running);
        QVERIFY(running[u"pause"_s]);
        QVERIFY(running[u"stop"_s]);
        QVERIFY(running[u"kill"_s]);
        QVERIFY(!running[u"start"_s]);
        QVERIFY(!running[u"forget"_s]);

        auto killed = reasons(LoadGeneratorState::killed);
        QVERIFY(!killed[u"pause"_s]);
        QVERIFY(!killed[u"stop"_s]);
        QVERIFY(!killed[u"kill"_s]);
        QVERIFY(killed[u"start"_s]);
        QVERIFY(killed[u"forget"_s]);

        QVERIFY(reasons(LoadGeneratorState::stopping)[u"kill"_s]);
    }
};

RIPARIUM_TEST(ApplicationsTest)
#include "applications_test.moc"
