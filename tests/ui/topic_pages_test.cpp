#include "context.h"

#include "base/hash.h"
#include "support/test_program.h"
#include "ui/core/editors/pair_table.h"
#include "ui/core/editors/time_edit.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/widgets/data_table.h"
#include "ui/core/widgets/empty_state.h"
#include "ui/features/configuration/config_editor.h"
#include "ui/features/records/editor/payload_edit.h"
#include "ui/features/records/produce_dock.h"
#include "ui/features/records/produce_draft.h"
#include "ui/features/records/record_detail.h"
#include "ui/features/records/records_tab.h"
#include "ui/features/records/result_line.h"
#include "ui/features/topics/create_topic_dialog.h"
#include "ui/features/topics/delete_topic_dialog.h"
#include "ui/features/topics/topic_pane.h"
#include "ui/features/topics/topics_pane.h"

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
        const auto sent = context.sent<api::CreateTopic>();
        QCOMPARE(sent.size(), std::size_t{1});
        QCOMPARE(sent[0].second.name, std::string("orders-2"));
        QCOMPARE(sent[0].second.partitions, 12);

        // The cluster has not told its default, which could be compact.
        const decltype(api::CreateTopic::configs) shownPolicy{{"cleanup.policy", "delete"}};
        QCOMPARE(sent[0].second.configs, shownPolicy);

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
            context.sent<api::CreateTopic>()[0].first,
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
        QCOMPARE(context.sent<api::DeleteTopic>()[0].second.name, std::string("orders"));
    }
    void a_topic_without_records_is_deleted_without_typing() {
        Context context;
        QWidget& dialog = *ui::promptDeleteTopic(*context.cluster,
                                                 context.cluster->bridge().topics().at({"empty"}), nullptr);
        QVERIFY(!dialog.findChild<QLineEdit*>());
        QTest::mouseClick(button(dialog, QStringLiteral("Delete topic")), Qt::LeftButton);
        QCOMPARE(context.sent<api::DeleteTopic>().size(), std::size_t{1});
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

        tab.findChild<ui::DataTable*>()->selectRow(1);
        const auto& json = tab.findChild<ui::RecordDetail*>()->json();
        QCOMPARE(json.index(0, ui::JsonModel::valueColumn, json.index(0, 0)).data().toString(),
                 QStringLiteral("9007199254740993"));
    }
    void a_filter_goes_to_the_engine_and_stop_cancels() {
        Context context;
        ui::RecordsTab tab(*context.cluster, QStringLiteral("orders"));
        tab.show();

        auto* filter = tab.findChild<ui::ScanBar*>()->findChildren<QLineEdit*>().last();
        tab.find();
        for (QLineEdit* edit : tab.findChild<ui::ScanBar*>()->findChildren<QLineEdit*>())
            if (edit->hasFocus()) filter = edit;
        filter->setText(QStringLiteral("customer-42"));
        QTest::keyClick(filter, Qt::Key_Return);

        const auto scans = context.sent<api::ScanRecords>();
        QCOMPARE(scans.size(), std::size_t{2});
        QCOMPARE(scans[1].second.contains, std::string("customer-42"));
        QCOMPARE(context.sent<api::CancelScan>().size(), std::size_t{1});

        context.answer(scans[0].first, page({rig::record(0, 1, "late", "page")}, false));
        QCOMPARE(tab.model().rowCount(), 0);

        context.answer(scans[1].first, page({rig::record(0, 2, "customer-42", "x")}, false));
        QCOMPARE(tab.model().rowCount(), 1);

        bringToFront(tab, tab.findChild<ui::DataTable*>());
        QTest::keyClick(tab.findChild<ui::DataTable*>(), Qt::Key_Escape);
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
    void live_tail_pauses_and_resumes_by_keyboard() {
        Context context;
        ui::RecordsTab tab(*context.cluster, QStringLiteral("orders"));
        auto* filter = tab.findChild<ui::ScanBar*>()->findChildren<QLineEdit*>().last();
        bringToFront(tab, filter);

        QTest::keyClick(filter, Qt::Key_P, Qt::ControlModifier);
        const auto live = context.sent<api::ScanRecords>().back();
        QVERIFY(std::holds_alternative<api::LiveTail>(live.second.start));

        context.answer(live.first, page({rig::record(0, 5, "k", "v")}, false));
        context.answer(live.first, page({rig::record(0, 6, "k", "v")}, false));
        QCOMPARE(tab.model().record(0).offset, 6);

        QTest::keyClick(filter, Qt::Key_P, Qt::ControlModifier);
        QCOMPARE(context.sent<api::PauseScan>().back().second.paused, true);

        QTest::keyClick(filter, Qt::Key_P, Qt::ControlModifier);
        QCOMPARE(context.sent<api::PauseScan>().back().second.paused, false);
        QCOMPARE(context.sent<api::PauseScan>().back().second.scan, live.first);
    }
    void live_tail_keeps_the_scroll_position_when_scrolled_down() {
        Context context;
        ui::RecordsTab tab(*context.cluster, QStringLiteral("orders"));
        tab.resize(800, 500);
        tab.show();
        tab.tail();

        const auto live = context.sent<api::ScanRecords>().back().first;
        std::vector<api::Record> first;
        for (int i = 0; i < 200; ++i) first.push_back(rig::record(0, i, "k", "v"));
        context.answer(live, page(first, false));

        auto* table = tab.findChild<ui::DataTable*>();
        QCoreApplication::processEvents();
        table->scrollTo(table->model()->index(100, 0), QAbstractItemView::PositionAtTop);
        const auto topOffset = [&] { return tab.model().record(table->rowAt(0)).offset; };
        const auto before = topOffset();

        context.answer(live, page({rig::record(0, 200, "k", "v"), rig::record(0, 201, "k", "v")}, false));
        QCoreApplication::processEvents();
        QCOMPARE(topOffset(), before);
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
        QCOMPARE(detail.tabs()->currentIndex(), 2);
        VERIFY_STARTS_WITH(detail.findChild<QPlainTextEdit*>()->toPlainText(), QStringLiteral("0xff 00 01"));

        detail.setRecord(rig::record(0, 2, "k", "plain words"));
        QCOMPARE(detail.tabs()->currentIndex(), 1);

        detail.setRecord(rig::record(0, 3, "k", "[1,2]"));
        QCOMPARE(detail.tabs()->currentIndex(), 0);
    }
    void a_tree_value_is_copied_verbatim() {
        ui::RecordDetail detail;
        detail.setRecord(rig::record(0, 1, "k", "{\"id\":9007199254740993}"));
        auto* tree = detail.findChild<QTreeView*>();
        bringToFront(detail, tree);
        tree->setCurrentIndex(detail.json().index(0, 0, detail.json().index(0, 0)));
        QTest::keyClick(tree, Qt::Key_C, Qt::ControlModifier);
        QCOMPARE(QGuiApplication::clipboard()->text(), QStringLiteral("9007199254740993"));
    }
    void escape_closes_the_find_bar() {
        ui::RecordDetail detail;
        detail.setRecord(rig::record(0, 1, "k", "[1]"));
        detail.show();
        detail.find();
        auto* find = detail.findChild<QLineEdit*>();
        bringToFront(detail, find);
        QTest::keyClick(find, Qt::Key_Escape);
        QVERIFY(!find->isVisible());
    }
    void a_long_value_is_truncated_until_expanded() {
        ui::RecordDetail detail;
        detail.show();
        detail.setRecord(rig::record(0, 1, "k", '"' + std::string(300 * 1024, 'x') + '"'));
        VERIFY_EMPTY(detail.json());

        QPushButton* all = nullptr;
        for (QPushButton* it : detail.findChildren<QPushButton*>())
            if (it->text().contains(QStringLiteral("load all"))) all = it;
        QVERIFY(all);
        QVERIFY(all->isVisible());

        QTest::mouseClick(all, Qt::LeftButton);
        QVERIFY(!detail.json().isEmpty());
        QVERIFY(!all->isVisible());
    }
    void the_produce_dock_sends_exactly_what_is_typed() {
        Context context;
        ui::ProduceDock dock(*context.cluster);
        dock.resize(400, 800);
        dock.show();
        dock.setTopic(QStringLiteral("orders"));

        const auto payloads = dock.findChildren<ui::PayloadEdit*>();
        QTest::keyClicks(payloads[0]->field(), QStringLiteral("customer-42"));
        QTest::keyClicks(payloads[1]->field(), QStringLiteral("{\"total\":12.50}"));
        dock.findChild<ui::PairTable*>()->setPairs(
            {{QStringLiteral("source"), QStringLiteral("riparium")}, {QStringLiteral("gone"), std::nullopt}});

        bool reported = false;
        const auto expected =
            QStringLiteral("partition %1").arg(base::partition_of_key(rig::bytes("customer-42"), 6));
        for (const QLabel* label : dock.findChildren<QLabel*>())
            reported = reported || label->text().contains(expected);
        QVERIFY(reported);

        bringToFront(dock, payloads[1]->field());
        QTest::keyClick(payloads[1]->field(), Qt::Key_Return, Qt::ControlModifier);
        const auto sent = context.sent<api::ProduceRecord>();
        QCOMPARE(sent.size(), std::size_t{1});

        const api::ProduceRecord& it = sent[0].second;
        QCOMPARE(it.topic, std::string("orders"));
        QVERIFY(!it.partition);
        QCOMPARE(it.key, rig::bytes("customer-42"));
        QCOMPARE(it.value, rig::bytes("{\"total\":12.50}"));
        QCOMPARE(it.headers.size(), std::size_t{2});
        QCOMPARE(it.headers[0].value, rig::bytes("riparium"));
        QVERIFY(!it.headers[1].value);
        QVERIFY(!it.timestamp_ms);
        QCOMPARE(it.acks, std::int16_t{-1});
        QCOMPARE(it.repeat, 1);

        context.answer(sent[0].first, api::ProduceResponse{3, 8'204'114, 412, 1, 1, {}});
        reported = false;
        for (const QLabel* label : dock.findChildren<QLabel*>())
            reported = reported || label->text().contains(QStringLiteral("partition 3, offset"));
        QVERIFY(reported);
        QCOMPARE(payloads[1]->field()->toPlainText(), QStringLiteral("{\"total\":12.50}"));
    }
    void ctrl_enter_sends_the_header_value_that_is_still_being_edited() {
        Context context;
        ui::ProduceDock dock(*context.cluster);
        dock.setTopic(QStringLiteral("orders"));

        auto* headers = dock.findChild<ui::PairTable*>();
        headers->setPairs({{QStringLiteral("trace"), QString()}});
        QTableWidget* table = headers->table();
        bringToFront(dock, table);

        table->setCurrentCell(0, 1);
        table->editItem(table->item(0, 1));
        QWidget* editor = QApplication::focusWidget();
        QVERIFY(qobject_cast<QLineEdit*>(editor));

        QTest::keyClicks(editor, QStringLiteral("abc"));
        QTest::keyClick(editor, Qt::Key_Return, Qt::ControlModifier);

        const auto sent = context.sent<api::ProduceRecord>();
        QCOMPARE(sent.size(), std::size_t{1});
        QCOMPARE(sent[0].second.headers.at(0).value, rig::bytes("abc"));
        QVERIFY(table->hasFocus());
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
        QCOMPARE(context.sent<api::CreateTopic>().at(0).second.configs.at("segment.ms"), "60000");
    }
    void null_can_be_selected_and_differs_from_an_empty_value() {
        rig::Context context;
        ui::PayloadEdit edit(context.cluster->bridge(), serde::RecordPart::value);
        QVERIFY(edit.payload());
        VERIFY_EMPTY(*edit.payload());

        edit.field()->setPlainText(QStringLiteral("kept"));
        edit.setForm(ui::PayloadEdit::Form::null);
        QVERIFY(!edit.payload());

        edit.setForm(ui::PayloadEdit::Form::text);
        QCOMPARE(edit.payload(), rig::bytes("kept"));

        edit.setForm(ui::PayloadEdit::Form::hex);
        QVERIFY(!edit.isValid());

        edit.setPayload(rig::bytes("\xff\x01"));
        QCOMPARE(edit.form(), ui::PayloadEdit::Form::hex);
        QCOMPARE(edit.payload(), rig::bytes("\xff\x01"));

        edit.setForm(ui::PayloadEdit::Form::null);
        QTest::keyClicks(edit.field(), QStringLiteral("a"));
        QCOMPARE(edit.form(), ui::PayloadEdit::Form::text);
    }
    void repeated_sends_go_in_chunks_and_can_be_stopped() {
        Context context;
        ui::ProduceDock dock(*context.cluster);
        dock.show();
        dock.setTopic(QStringLiteral("orders"));
        dock.findChild<QSpinBox*>()->setValue(1200);

        dock.send();
        auto sent = context.sent<api::ProduceRecord>();
        QCOMPARE(sent[0].second.repeat, 500);

        context.answer(sent[0].first, api::ProduceResponse{0, 499, 400, 500, 500, {}});
        sent = context.sent<api::ProduceRecord>();
        QCOMPARE(sent.size(), std::size_t{2});

        dock.stop();
        context.answer(sent[1].first, api::ProduceResponse{0, 999, 400, 500, 500, {}});
        QCOMPARE(context.sent<api::ProduceRecord>().size(), std::size_t{2});
        QVERIFY(button(dock, QStringLiteral("Send   Ctrl+Enter"))->isEnabled());
    }
    void the_produce_dock_layout_is_stable_when_a_result_arrives() {
        Context context;
        ui::ProduceDock dock(*context.cluster);
        dock.resize(400, 800);
        dock.show();
        dock.setTopic(QStringLiteral("orders"));

        auto* send = button(dock, QStringLiteral("Send   Ctrl+Enter"));
        auto* time = dock.findChild<ui::TimeEdit*>();
        const auto places = [&] {
            QApplication::processEvents(); // Applies pending layout changes.
            return std::vector{QRect(send->mapTo(&dock, QPoint()), send->size()),
                               QRect(time->mapTo(&dock, QPoint()), time->size())};
        };
        const auto before = places();

        QTest::mouseClick(send, Qt::LeftButton);
        context.answer(context.sent<api::ProduceRecord>().back().first,
                       api::ProduceResponse{3, 8'204'114, 412, 1, 1, {}});
        QCOMPARE(places(), before);

        QTest::mouseClick(send, Qt::LeftButton);
        const std::string lengthy(400, 'x');
        context.answer(context.sent<api::ProduceRecord>().back().first,
                       api::Failed{kafka::ErrorCode::unknown_server_error, "why " + lengthy});
        QCOMPARE(places(), before);
    }
    void a_pending_send_shows_its_cause_and_duration() {
        Context context;
        api::PartitionRow row;
        row.key = {"orders", 2};
        row.leader = 1;
        row.isr = {1, 2, 3};
        context.session->next.partitions = {row};
        context.drain();

        ui::ProduceDock dock(*context.cluster);
        dock.show();

        api::ProduceRecord record;
        record.topic = "orders";
        record.partition = 2;
        dock.loadRecord(record);

        const auto showsText = [&](const QString& text) {
            return std::ranges::any_of(dock.findChildren<QLabel*>(),
                                       [&](const QLabel* label) { return label->text().contains(text); });
        };

        dock.send();
        QVERIFY(!showsText(QStringLiteral("Waiting")));
        QTRY_VERIFY(showsText(QStringLiteral("Waiting for the in-sync replicas of partition 2")));

        context.answer(context.sent<api::ProduceRecord>().back().first,
                       api::ProduceResponse{2, 7, 2990, 1, 1, {}});
        QVERIFY(!showsText(QStringLiteral("Waiting")));
        QVERIFY(!showsText(QStringLiteral("2.99"))); // The duration of the last attempt.

        row.leader = -1;
        context.session->next.partitions = {row};
        context.drain();
        dock.send();
        QTRY_VERIFY(showsText(QStringLiteral("Waiting for a leader of partition 2")));
    }
    void a_failed_send_reports_whether_the_record_may_have_been_written_data() {
        QTest::addColumn<kafka::ErrorCode>("code");
        QTest::addColumn<bool>("mayBeWritten");
        QTest::addColumn<QString>("expectedText");

        using kafka::ErrorCode;
        QTest::newRow("refused") << ErrorCode::not_enough_replicas << false
                                 << QStringLiteral("Nothing was written.");
        QTest::newRow("at the leader only")
            << ErrorCode::not_enough_replicas_after_append << true
            << QStringLiteral("The leader appended the record. It is kept if enough replicas catch up.");
        QTest::newRow("no answer")
            << ErrorCode::request_timed_out << true
            << QStringLiteral("The record may have been written. Check before you send it again.");
    }
    void a_failed_send_reports_whether_the_record_may_have_been_written() {
        QFETCH(const kafka::ErrorCode, code);
        QFETCH(const bool, mayBeWritten);
        QFETCH(const QString, expectedText);

        Context context;
        ui::ProduceDock dock(*context.cluster);
        dock.show();
        dock.setTopic(QStringLiteral("orders"));

        dock.send();
        api::ProduceResponse answer;
        answer.failure = api::Failed{code, {}};
        answer.may_be_written = mayBeWritten;
        context.answer(context.sent<api::ProduceRecord>().back().first, answer);

        const auto labels = dock.findChildren<QLabel*>();
        QVERIFY(
            std::ranges::any_of(labels, [&](const QLabel* label) { return label->text() == expectedText; }));
    }
    void the_produce_dock_explains_why_it_cannot_send() {
        Context context(false);
        ui::ProduceDock dock(*context.cluster);
        dock.show();
        auto* send = button(dock, QStringLiteral("Send   Ctrl+Enter"));
        QVERIFY(!send->isEnabled());
        VERIFY_CONTAINS(send->toolTip(), QStringLiteral("stopped"));
        dock.send();
        VERIFY_EMPTY(context.sent<api::ProduceRecord>());
    }
    void a_record_is_resent_byte_for_byte() {
        Context context;
        ui::ProduceDock dock(*context.cluster);
        dock.show();

        api::ProduceRecord draft;
        draft.topic = "orders";
        draft.key = rig::bytes("\xfe\xff");
        draft.value = std::nullopt;
        draft.headers = {{"h", rig::bytes("\xff")}, {"n", std::nullopt}, {"t", rig::bytes("0x41")}};
        draft.compression = api::Compression::zstd;
        ui::ProduceDraft::of(*context.cluster).propose(draft);

        const api::ProduceRecord now = dock.command();
        QCOMPARE(now.key, draft.key);
        QVERIFY(!now.value);
        QCOMPARE(now.headers.size(), std::size_t{3});
        QCOMPARE(now.headers[0].value, rig::bytes("\xff"));
        QVERIFY(!now.headers[1].value);
        QCOMPARE(now.headers[2].value, rig::bytes("0x41"));
        QCOMPARE(static_cast<int>(now.compression), static_cast<int>(api::Compression::zstd));
    }
    void the_topic_page_remembers_its_tab_and_reports_a_deleted_topic() {
        Context context;
        ui::TopicPane pane(*context.cluster);
        pane.show();

        pane.open({QStringLiteral("orders")});
        pane.open({QStringLiteral("orders"), QStringLiteral("configuration")});
        pane.open({QStringLiteral("empty")});
        QCOMPARE(pane.findChild<QTabWidget*>()->currentIndex(), 2);

        context.session->next.removed_topics = {{"empty"}};
        context.drain();
        bool reported = false;
        for (const QLabel* label : pane.findChildren<QLabel*>())
            reported = reported || label->text().contains(QStringLiteral("There is no topic"));
        QVERIFY(reported);
    }
    void configuration_edits_survive_switching_topics() {
        Context context;
        ui::TopicPane pane(*context.cluster);
        pane.open({QStringLiteral("orders")});

        ui::ConfigModel& model = pane.config()->model();
        model.setEntries({{.name = "retention.ms", .value = "1000", .type = 5}});
        QVERIFY(model.setData(model.find("retention.ms", ui::ConfigModel::value), 2000, Qt::EditRole));

        pane.open({QStringLiteral("empty")});
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        VERIFY_EMPTY(pane.config()->model().changes());

        pane.open({QStringLiteral("orders")});
        QCOMPARE(pane.config()->model().changes().size(), 1U);
    }
    void unedited_fields_of_a_resent_record_keep_every_byte() {
        Context context;
        ui::ProduceDock dock(*context.cluster);
        auto* edit = dock.findChild<ui::PayloadEdit*>();
        for (const std::string_view text : {"10\u00a0EUR", "a\u2028b", "a\r\nb", "\ufeffa"}) {
            const std::vector<base::Byte> bytes(text.begin(), text.end());
            edit->setPayload(bytes);
            QCOMPARE(edit->payload(), bytes);
        }
    }

private:
    QTemporaryDir settings_;
};

RIPARIUM_TEST(TopicPagesTest)
#include "topic_pages_test.moc"
