#include "ui/context.h"

#include "support/test_program.h"
#include "ui/core/configuration/config_editor.h"
#include "ui/core/editors/pair_table.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/widgets/data_table.h"
#include "ui/core/widgets/empty_state.h"
#include "ui/topics/list/create_topic_dialog.h"
#include "ui/topics/list/delete_topic_dialog.h"
#include "ui/topics/list/topics_pane.h"
#include "ui/topics/records/record_detail.h"
#include "ui/topics/records/records_tab.h"
#include "ui/topics/records/records_table.h"
#include "ui/topics/records/result_line.h"

#include <QApplication>
#include <QClipboard>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSettings>
#include <QSignalSpy>
#include <QSpinBox>
#include <QTabWidget>
#include <QTableWidget>
#include <QTemporaryDir>
#include <QTreeView>

namespace {

using rig::bringToFront;
using rig::button;
using rig::Context;
using rig::page;

} // namespace

class TopicPagesTest : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() {
        QSettings::setDefaultFormat(QSettings::IniFormat);
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, settings_.path());
        QCoreApplication::setOrganizationName(QStringLiteral("riparium-test"));
    }

    void a_topic_is_created_by_keyboard_and_opened() {
        Context context;
        ui::CreateTopicDialog dialog(*context.cluster);
        dialog.show();
        auto* create = button(dialog, QStringLiteral("Create topic"));
        QVERIFY(!create->isEnabled());

        QTest::keyClicks(&dialog, QStringLiteral("x"));
        auto* name = dialog.findChild<QLineEdit*>();
        name->setFocus();
        name->clear();
        QTest::keyClicks(name, QStringLiteral("orders"));
        QVERIFY(!create->isEnabled());
        QVERIFY(!create->toolTip().isEmpty());

        QTest::keyClicks(name, QStringLiteral("-2"));
        QVERIFY(create->isEnabled());

        dialog.findChild<QSpinBox*>()->setValue(12);
        QTest::keyClick(name, Qt::Key_Return);
        const auto sent = context.sent<api::CreateTopics>();
        QCOMPARE(sent.size(), std::size_t{1});
        QCOMPARE(sent[0].second.topics.at(0).name, std::string("orders-2"));
        QCOMPARE(sent[0].second.topics.at(0).partitions, 12);

        // The cluster has not told its default, which could be compact.
        const decltype(api::NewTopic::configs) shownPolicy{{"cleanup.policy", "delete"}};
        QCOMPARE(sent[0].second.topics.at(0).configs, shownPolicy);

        context.answer(sent[0].first, api::Done{});
        QVERIFY(!dialog.isVisible());
        QCOMPARE(context.navigator.current().page, QStringLiteral("topic"));
        QCOMPARE(context.navigator.current().path, QStringList{QStringLiteral("orders-2")});
    }
    void a_new_topic_shows_the_values_of_the_cluster_defaults() {
        Context context;
        context.session->next.brokers = {{.id = 1, .state = api::NodeState::online}};
        context.drain();

        ui::CreateTopicDialog dialog(*context.cluster);
        context.answer(context.sent<api::DescribeConfig>().at(0).first,
                       api::ConfigResponse{{},
                                           {{"log.cleanup.policy", "compact"},
                                            {"log.retention.bytes", "-1"},
                                            {"log.retention.hours", "168"},
                                            {"log.retention.minutes", "4320"},
                                            {"log.retention.ms", {}}}});

        QStringList placeholders;
        for (const QLineEdit* edit : dialog.findChildren<QLineEdit*>())
            placeholders << edit->placeholderText();
        VERIFY_CONTAINS(placeholders.join(u'|'),
                        u"3 days (cluster default)|unlimited (cluster default)|cluster default");
        QCOMPARE(dialog.command().configs.at("cleanup.policy"), "delete");
    }
    void a_new_topic_setting_is_complete_before_it_is_signalled() {
        Context context;
        ui::CreateTopicDialog dialog(*context.cluster);
        dialog.show();
        QTest::mouseClick(button(dialog, QStringLiteral("+ Add")), Qt::LeftButton);
        auto* table = dialog.findChild<ui::PairTable*>();
        table->setPairs({{QStringLiteral("segment.bytes"), QStringLiteral("1048576")}});
        QCOMPARE(dialog.command().configs.at("segment.bytes"), std::string("1048576"));
    }
    void a_typed_setting_and_its_error_are_fully_visible() {
        Context context;
        ui::CreateTopicDialog dialog(*context.cluster);
        dialog.show();
        auto* settings = dialog.findChild<ui::PairTable*>();
        auto* table = settings->findChild<QTableWidget*>();

        const auto seenWhole = [](const QWidget* widget) {
            return widget->visibleRegion().boundingRect() == widget->rect();
        };

        for (int line = 0; line < 3; ++line) {
            QTest::mouseClick(button(dialog, QStringLiteral("+ Add")), Qt::LeftButton);
            QCoreApplication::processEvents();
            const QWidget* editor = table->indexWidget(table->currentIndex());
            QVERIFY(editor);
            QTRY_VERIFY(seenWhole(editor));
            QCOMPARE_GE(editor->contentsRect().height(), editor->fontMetrics().height());
        }

        settings->setPairs({{QStringLiteral("message.timestamp.before.max.ms"), QStringLiteral("1000")},
                            {QStringLiteral("cleanup.policy"), QStringLiteral("never")}});
        const QString key = table->item(0, 0)->text();
        QCOMPARE_GT(table->columnWidth(0),
                    QFontMetrics(table->item(0, 0)->font()).horizontalAdvance(key) + 12);

        const QLabel* wrong = nullptr;
        for (const QLabel* label : dialog.findChildren<QLabel*>())
            if (label->text().startsWith(QStringLiteral("cleanup.policy must be"))) wrong = label;
        QVERIFY(wrong);
        QTRY_VERIFY(seenWhole(wrong));

        const auto placeOf = [&](const QWidget* widget) {
            return QRect(widget->mapTo(&dialog, QPoint()), widget->size());
        };
        QVERIFY(!placeOf(wrong).intersects(placeOf(table)));
        VERIFY_CONTAINS(table->viewport()->rect(), table->visualItemRect(table->item(1, 0)));
    }
    void a_broker_error_appears_beside_its_field() {
        Context context;
        ui::CreateTopicDialog dialog(*context.cluster);
        dialog.show();

        dialog.findChild<QLineEdit*>()->setText(QStringLiteral("fresh"));
        QTest::mouseClick(button(dialog, QStringLiteral("Create topic")), Qt::LeftButton);
        context.answer(
            context.sent<api::CreateTopics>()[0].first,
            api::Failed{kafka::ErrorCode::invalid_partitions, "Too many partitions for this cluster."});

        QVERIFY(dialog.isVisible());
        bool reported = false;
        for (const QLabel* label : dialog.findChildren<QLabel*>()) {
            reported = reported || label->text().startsWith(QStringLiteral(
                                       "Too many partitions for this cluster (INVALID_PARTITIONS"));
        }
        QVERIFY(reported);
        QVERIFY(button(dialog, QStringLiteral("Create topic"))->isEnabled());
    }
    void deleting_shows_the_data_loss_and_requires_the_name() {
        Context context;
        QWidget& dialog = *ui::promptDeleteTopic(*context.cluster,
                                                 context.cluster->bridge().topics().at({"orders"}), nullptr);

        bool reported = false;
        for (const QLabel* label : dialog.findChildren<QLabel*>()) {
            reported = reported || (label->text().contains(QStringLiteral("6 partitions")) &&
                                    label->text().contains(QStringLiteral("cannot be undone")));
        }
        QVERIFY(reported);

        auto* remove = button(dialog, QStringLiteral("Delete topic"));
        QVERIFY(!remove->isEnabled());
        QTest::keyClicks(dialog.findChild<QLineEdit*>(), QStringLiteral("orders"));
        QVERIFY(remove->isEnabled());

        QTest::keyClick(dialog.findChild<QLineEdit*>(), Qt::Key_Return);
        QCOMPARE(context.sent<api::DeleteTopics>()[0].second.names.at(0), std::string("orders"));
    }
    void a_topic_without_records_is_deleted_without_typing() {
        Context context;
        QWidget& dialog = *ui::promptDeleteTopic(*context.cluster,
                                                 context.cluster->bridge().topics().at({"empty"}), nullptr);
        QVERIFY(!dialog.findChild<QLineEdit*>());
        QTest::mouseClick(button(dialog, QStringLiteral("Delete topic")), Qt::LeftButton);
        QCOMPARE(context.sent<api::DeleteTopics>().size(), std::size_t{1});
    }
    void the_topics_page_filters_opens_and_explains_why_create_is_disabled() {
        Context context;
        ui::TopicsPane pane(*context.cluster);
        pane.resize(900, 600);
        pane.show();
        auto* table = pane.findChild<ui::DataTable*>();
        QCOMPARE(table->model()->rowCount(), 2);

        QVERIFY(pane.find());
        QTest::keyClicks(pane.findChild<QLineEdit*>(), QStringLiteral("ord"));
        QCOMPARE(table->model()->rowCount(), 1);

        table->setCurrentIndex(table->model()->index(0, 0));
        QTest::keyClick(table, Qt::Key_Return);
        QCOMPARE(context.navigator.current().path, QStringList{QStringLiteral("orders")});

        QTest::keyClicks(pane.findChild<QLineEdit*>(), QStringLiteral("zzz"));
        QVERIFY(pane.findChild<ui::EmptyState*>()->isVisible());

        context.session->next.cluster = rig::runningCluster();
        context.session->next.cluster->state = api::ClusterState::stopped;
        context.drain();
        auto* create = button(pane, QStringLiteral("Create topic…"));
        QVERIFY(!create->isEnabled());
        VERIFY_CONTAINS(create->toolTip(), QStringLiteral("stopped"));
    }
    void the_records_tab_reads_the_newest_records_and_shows_their_count() {
        Context context;
        ui::RecordsTab tab(*context.cluster, QStringLiteral("orders"));
        tab.show();

        auto scans = context.sent<api::ScanRecords>();
        QCOMPARE(scans.size(), std::size_t{1});
        QCOMPARE(scans[0].second.topic, std::string("orders"));
        QCOMPARE(scans[0].second.limit, std::int64_t{500});

        context.answer(scans[0].first, page({rig::record(0, 1, "a", "{\"n\":9007199254740993}"),
                                             rig::record(1, 9, "b", std::nullopt)},
                                            true));
        QCOMPARE(tab.model().rowCount(), 2);
        QCOMPARE(tab.model().record(0).offset, 9);
        const auto* status = tab.findChild<ui::ResultLine*>()->findChild<QLabel*>();
        VERIFY_CONTAINS(status->text(), QStringLiteral("scanned 12"));

        tab.findChild<ui::RecordsTable*>()->selectRow(1);
        const auto& json = tab.detail().valueView().json();
        QCOMPARE(json.index(0, ui::JsonModel::valueColumn, json.index(0, 0)).data().toString(),
                 QStringLiteral("9007199254740993"));
    }
    void a_filter_goes_to_the_engine_and_stop_cancels() {
        Context context;
        ui::RecordsTab tab(*context.cluster, QStringLiteral("orders"));
        tab.show();

        auto* filter = tab.findChild<QLineEdit*>(QStringLiteral("recordFilter"));
        filter->setText(QStringLiteral("customer-42"));
        QTest::keyClick(filter, Qt::Key_Return);

        const auto scans = context.sent<api::ScanRecords>();
        QCOMPARE(scans.size(), std::size_t{2});
        QCOMPARE(scans[1].second.contains, std::string("customer-42"));
        QCOMPARE(context.sent<api::CancelScan>().at(0).second.scan, scans[0].first);

        context.answer(scans[0].first, page({rig::record(0, 1, "late", "page")}, false));
        QCOMPARE(tab.model().rowCount(), 0);

        context.answer(scans[1].first, page({rig::record(0, 2, "customer-42", "x")}, false));
        QCOMPARE(tab.model().rowCount(), 1);

        bringToFront(tab, tab.findChild<ui::RecordsTable*>());
        QTest::keyClick(tab.findChild<ui::RecordsTable*>(), Qt::Key_Escape);
        QCOMPARE(context.sent<api::CancelScan>().back().second.scan, scans[1].first);
        QCOMPARE(tab.model().rowCount(), 1);
    }
    void the_first_records_of_a_topic_appear_automatically() {
        Context context;
        ui::RecordsTab tab(*context.cluster, QStringLiteral("empty"));
        tab.show();

        auto scans = context.sent<api::ScanRecords>();
        QCOMPARE(scans.size(), std::size_t{1});

        context.answer(scans[0].first, page({}, true));
        context.session->next.topics = {rig::topic("empty", 6, 3)};
        context.drain();
        scans = context.sent<api::ScanRecords>();
        QCOMPARE(scans.size(), std::size_t{2});

        context.answer(scans[1].first, page({rig::record(0, 0, "k", "v")}, true));
        context.session->next.topics = {rig::topic("empty", 6, 9)};
        context.drain();
        QCOMPARE(context.sent<api::ScanRecords>().size(), std::size_t{2});
    }
    void partitions_are_chosen_as_a_list() {
        using Set = std::set<std::int32_t>;
        QCOMPARE(*ui::ScanBar::parsePartitions(QStringLiteral("0, 3-5"), 6), (Set{0, 3, 4, 5}));
        QVERIFY(!ui::ScanBar::parsePartitions(QStringLiteral("6"), 6));
        QVERIFY(!ui::ScanBar::parsePartitions(QStringLiteral("3-x"), 6));
        VERIFY_EMPTY(*ui::ScanBar::parsePartitions(QString(), 6));
        QCOMPARE(ui::ScanBar::partitionsText({0, 3, 4, 5}), QStringLiteral("0, 3-5"));
    }
    void binary_values_are_shown_as_hex() {
        ui::RecordDetail detail;
        detail.show();
        detail.setRecord(rig::record(0, 1, "k", std::string("\xff\x00\x01", 3)));
        QCOMPARE(detail.valueView().mode(), ui::PayloadView::hexMode);
        QCOMPARE(detail.valueView().findChild<QLabel*>()->text(),
                 QStringLiteral("Not Text: Invalid UTF-8 at byte 1."));

        detail.setRecord(rig::record(0, 2, "k", "plain words"));
        QCOMPARE(detail.valueView().mode(), ui::PayloadView::textMode);

        detail.setRecord(rig::record(0, 3, "k", "[1,2]"));
        QCOMPARE(detail.valueView().mode(), ui::PayloadView::treeMode);
    }
    void a_tree_value_is_copied_verbatim() {
        ui::RecordDetail detail;
        detail.setRecord(rig::record(0, 1, "k", "{\"id\":9007199254740993}"));
        auto* tree = detail.valueView().findChild<QTreeView*>();
        bringToFront(detail, tree);
        tree->setCurrentIndex(detail.valueView().json().index(0, 0, detail.valueView().json().index(0, 0)));
        QTest::keyClick(tree, Qt::Key_C, Qt::ControlModifier);
        QCOMPARE(QGuiApplication::clipboard()->text(), QStringLiteral("9007199254740993"));
    }
    void escape_closes_the_find_bar() {
        ui::RecordDetail detail;
        detail.setRecord(rig::record(0, 1, "k", "[1]"));
        detail.show();
        detail.find();
        auto* find = detail.valueView().findChild<QLineEdit*>();
        bringToFront(detail, find);
        QTest::keyClick(find, Qt::Key_Escape);
        QVERIFY(!find->isVisible());
    }
    void a_long_value_is_truncated_until_expanded() {
        ui::RecordDetail detail;
        detail.show();
        detail.setRecord(rig::record(0, 1, "k", '"' + std::string(300 * 1024, 'x') + '"'));
        VERIFY_EMPTY(detail.valueView().json());

        QPushButton* all = button(detail.valueView(), QStringLiteral("Load all"));
        QVERIFY(all->isVisible());

        QTest::mouseClick(all, Qt::LeftButton);
        QTRY_VERIFY(!detail.valueView().json().isEmpty());
        QVERIFY(!all->isVisible());
    }
    void a_dialog_submits_the_cell_that_is_still_being_edited() {
        Context context;
        QWidget window;
        auto* dialog = new ui::CreateTopicDialog(*context.cluster, &window);
        ui::openDialog(*context.cluster, dialog);
        dialog->findChild<QLineEdit*>()->setText(QStringLiteral("fresh"));

        auto* settings = dialog->findChild<ui::PairTable*>();
        settings->setPairs({{QStringLiteral("segment.ms"), QStringLiteral("1")}});
        QTableWidget* table = settings->table();
        bringToFront(*dialog, table);

        table->setCurrentCell(0, 1);
        table->editItem(table->item(0, 1));
        QTest::keyClicks(QApplication::focusWidget(), QStringLiteral("60000"));

        button(*dialog, QStringLiteral("Create topic"))->click(); // The focus does not move.
        QCOMPARE(context.sent<api::CreateTopics>().at(0).second.topics.at(0).configs.at("segment.ms"),
                 "60000");
    }

private:
    QTemporaryDir settings_;
};

RIPARIUM_TEST(TopicPagesTest)
#include "topic_pages_test.moc"
