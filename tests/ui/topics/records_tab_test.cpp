// The record browser. The table must match the controls or be marked as out of date.

#include "support/test_program.h"
#include "support/window_fixture.h"
#include "ui/context.h"
#include "ui/core/bridge/clock.h"
#include "ui/core/editors/code_edit.h"
#include "ui/core/editors/time_edit.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/style/format.h"
#include "ui/core/widgets/data_table.h"
#include "ui/topics/produce/produce_panel.h"
#include "ui/topics/records/record_comparison.h"
#include "ui/topics/records/record_detail.h"
#include "ui/topics/records/record_export_dialog.h"
#include "ui/topics/records/record_view_menu.h"
#include "ui/topics/records/records_tab.h"
#include "ui/topics/records/records_table.h"
#include "ui/topics/records/result_line.h"

#include <QComboBox>
#include <QHeaderView>
#include <QLabel>
#include <QMenu>
#include <QPainter>
#include <QPlainTextEdit>
#include <QScopeGuard>
#include <QSettings>
#include <QSignalSpy>
#include <QSpinBox>
#include <QSplitter>
#include <QTabWidget>
#include <QThreadPool>
#include <QTreeView>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace {

/// The active Records tab of "orders", with its first page loaded and its first record selected.
struct RecordsTabFixture {
    explicit RecordsTabFixture(std::vector<api::Record> records = {rig::record(0, 1, "a", "b")})
        : tab(*context.cluster, u"orders"_s) {
        tab.resize(1100, 700);
        rig::bringToFront(tab, filter());
        finish(std::move(records));
        table()->selectRow(0);
    }
    ui::ScanBar* bar() { return tab.findChild<ui::ScanBar*>(); }
    ui::ResultLine* line() { return tab.findChild<ui::ResultLine*>(); }
    QComboBox* start() { return bar()->findChild<QComboBox*>(); }
    ui::TimeEdit* time() { return bar()->findChild<ui::TimeEdit*>(u"scanStartTime"_s); }
    ui::RecordsTable* table() { return tab.findChild<ui::RecordsTable*>(); }
    QString cell(int row, int column) { return tab.model().index(row, column).data().toString(); }
    template <class Field>
    Field* named(const char* name) {
        for (Field* it : tab.findChildren<Field*>())
            if (it->accessibleName() == QLatin1StringView(name)) return it;
        return nullptr;
    }
    QLineEdit* filter() { return named<QLineEdit>("Search key, value and headers"); }
    QLineEdit* offset() { return named<QLineEdit>("Offset to start from"); }
    std::vector<std::pair<api::RequestId, api::ScanRecords>> scans() {
        return context.sent<api::ScanRecords>();
    }
    const api::ScanRecords lastScan() { return scans().back().second; }
    /// Responds to the running scan.
    void finish(std::vector<api::Record> records, std::vector<api::RecordPosition> next = {}) {
        auto answer = rig::page(std::move(records), true);
        answer.next = std::move(next);
        answer.ends = {{0, 100, 1'700'000'000'000}, {3, 40, 1'700'000'000'000}};
        context.answer(scans().back().first, std::move(answer));
    }
    void grow(int partition, std::int64_t end) {
        api::PartitionRow row;
        row.key = {"orders", partition};
        row.high_watermark = end;
        context.session->next.partitions = {row};
        context.drain();
    }

    /// Starts a live tail after an empty page.
    api::RequestId follow() {
        tab.tail();
        finish({});
        return scans().back().first;
    }
    ui::RecordExportDialog* openExport() {
        rig::button(tab, u"Export…"_s)->click();
        return tab.findChild<ui::RecordExportDialog*>();
    }

    void reopen() {
        tab.hide();
        tab.show();
    }
    /// Whether a visible label contains `text`.
    bool shows(const QString& text) const {
        return std::ranges::any_of(tab.findChildren<QLabel*>(), [&](const QLabel* label) {
            return label->isVisible() && label->text().contains(text);
        });
    }

    rig::Context context;
    ui::RecordsTab tab;
};

std::vector<api::Record> numberedRecords(int first, int count) {
    std::vector<api::Record> records;
    for (int offset = first; offset < first + count; ++offset)
        records.push_back(rig::record(0, offset, "k", "v"));
    return records;
}

void chooseStart(QComboBox& start, const QString& text) {
    start.setFocus();
    while (start.currentText() != text) {
        const int before = start.currentIndex();
        QTest::keyClick(&start, start.findText(text) > before ? Qt::Key_Down : Qt::Key_Up);
        QCOMPARE_NE(start.currentIndex(), before);
    }
}

/// Whether the widget is fully visible, not clipped by a scroll area or the window.
bool isWidgetFullyVisible(const QWidget& widget) {
    return widget.isVisible() && widget.visibleRegion().boundingRect() == widget.rect();
}

} // namespace

class RecordsTabTest : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() {
        qputenv("TZ", "UTC");
        support::WindowFixture settings; // Isolates the settings.
    }
    void init() { QSettings().clear(); }

    void changing_the_start_position_starts_a_scan_immediately() {
        RecordsTabFixture tab;
        QCOMPARE(tab.lastScan().start, api::ScanStart(api::FromNewest{api::RecordOrder::time}));
        chooseStart(*tab.start(), u"Oldest"_s);
        QCOMPARE(tab.scans().size(), std::size_t{2});
        QCOMPARE(tab.lastScan().start, api::ScanStart(api::FromOldest{}));
        chooseStart(*tab.start(), u"Oldest by time"_s);
        QCOMPARE(tab.lastScan().start, api::ScanStart(api::FromOldest{api::RecordOrder::time}));
    }

    void checking_a_partition_reads_it_immediately() {
        RecordsTabFixture tab;
        tab.bar()->findChild<QPushButton*>(u"scanPartitions"_s)->click();
        QWidget* menu = QApplication::activePopupWidget();
        for (QAction* action : menu->actions())
            if (action->text() == "Partition 3"_L1) action->trigger();
        menu->close();
        QTRY_COMPARE(tab.scans().size(), std::size_t{2});
        QCOMPARE(tab.lastScan().partitions, std::vector<std::int32_t>{3});
    }

    void a_typed_filter_applies_only_after_enter() {
        RecordsTabFixture tab;
        VERIFY_EMPTY(tab.line()->notice());

        QTest::keyClicks(tab.filter(), u"customer-42"_s);
        QCOMPARE(tab.scans().size(), std::size_t{1});
        VERIFY_CONTAINS(tab.line()->notice(), "Enter"_L1);

        QTest::keyClick(tab.filter(), Qt::Key_Return);
        QCOMPARE(tab.scans().size(), std::size_t{2});
        QCOMPARE(tab.lastScan().contains, std::string("customer-42"));
        VERIFY_EMPTY(tab.line()->notice());
    }

    void reading_from_an_offset_uses_the_requested_count() {
        RecordsTabFixture tab;
        chooseStart(*tab.start(), u"From offset"_s);
        QVERIFY(tab.offset()->hasFocus());
        VERIFY_CONTAINS(tab.line()->notice(), "offset"_L1); // A notice explains that nothing was read yet.

        QTest::keyClicks(tab.offset(), u"1 204"_s);
        QTest::keyClick(tab.offset(), Qt::Key_Return);
        QCOMPARE(tab.lastScan().start, api::ScanStart(api::FromOffset{1204}));
        QCOMPARE(tab.lastScan().limit, 500);

        auto* count = tab.bar()->findChild<QSpinBox*>();
        tab.named<QPushButton>("More options")->click();
        QVERIFY(count->isVisible());
        count->selectAll();
        QTest::keyClicks(count, u"20"_s);
        QTest::keyClick(count, Qt::Key_Return);
        QCOMPARE(tab.lastScan().limit, 20);
    }

    void a_typed_start_time_is_used_unchanged() {
        RecordsTabFixture tab;
        chooseStart(*tab.start(), u"From time"_s);

        tab.time()->setFocus();
        tab.time()->selectAll();
        QTest::keyClicks(tab.time(), u"2024-02-29 10:42:18.930"_s);
        QTest::keyClick(tab.time(), Qt::Key_Return);
        QCOMPARE(tab.lastScan().start, api::ScanStart(api::FromTime{1'709'203'338'930}));

        const auto before = tab.scans().size();
        tab.time()->selectAll();
        QTest::keyClicks(tab.time(), u"2023-02-29"_s); // This date does not exist.
        QTest::keyClick(tab.time(), Qt::Key_Return);
        QCOMPARE(tab.scans().size(), before);
        VERIFY_CONTAINS(tab.line()->notice(), "time"_L1);
    }

    void a_date_in_the_end_field_includes_that_day() {
        RecordsTabFixture tab;
        auto* end = tab.bar()->findChild<ui::TimeEdit*>(u"scanEndTime"_s);
        end->setText(u"2024-02-29 UTC"_s);
        tab.time()->setText(u"2024-02-29 UTC"_s);

        QCOMPARE(tab.time()->timeMs().value_or(-1), 1'709'164'800'000);
        QCOMPARE(end->timeMs().value_or(-1), 1'709'251'199'999);
    }

    void an_invalid_time_shows_a_valid_example() {
        RecordsTabFixture tab;
        chooseStart(*tab.start(), u"From time"_s);
        tab.time()->setText(u"01/02/2026"_s);
        VERIFY_CONTAINS(tab.line()->notice(), u"such as 2026-11-21 10:42"_s);
    }

    void new_records_are_announced_and_a_click_reads_them() {
        RecordsTabFixture tab;
        tab.grow(0, 100);
        VERIFY_EMPTY(tab.line()->notice());

        tab.grow(3, 52);
        QCOMPARE(tab.line()->notice(), u"12 new records"_s);

        QTest::mouseClick(rig::button(tab.tab, u"12 new records"_s), Qt::LeftButton);
        QCOMPARE(tab.scans().size(), std::size_t{2});
        VERIFY_EMPTY(tab.line()->notice());
    }

    void an_invalid_filter_never_shows_the_previous_result_as_its_own() {
        RecordsTabFixture tab;
        QTest::keyClicks(tab.filter(), u"$.total >"_s);
        QVERIFY(tab.shows(u"previous result"_s));

        QTest::keyClick(tab.filter(), Qt::Key_Return);
        QCOMPARE(tab.tab.model().rowCount(), 0);
        QVERIFY(tab.shows(u"Nothing was read"_s));
        QVERIFY(!tab.shows(u"scanned"_s));

        QTest::keyClicks(tab.filter(), u" 10"_s);
        QTest::keyClick(tab.filter(), Qt::Key_Return);
        tab.finish({});

        QTest::keyClicks(tab.filter(), u"0"_s);
        tab.context.session->next.topics = {rig::topic("orders", 6, 9'000'000)};
        tab.context.drain();
        QVERIFY(tab.shows(u"No record matches “$.total > 10”"_s));
    }

    void an_invalid_filter_ends_the_live_view_of_the_previous_one() {
        RecordsTabFixture tab;
        const api::RequestId live = tab.follow();
        QTest::keyClicks(tab.filter(), u"$.total >"_s);
        QTest::keyClick(tab.filter(), Qt::Key_Return);
        const auto cancels = tab.context.sent<api::CancelScan>();
        QVERIFY(std::ranges::any_of(cancels, [&](const auto& it) { return it.second.scan == live; }));
        tab.context.answer(live, rig::page({rig::record(0, 5, "k", "v")}, false));
        QCOMPARE(tab.tab.model().rowCount(), 0);
    }

    void a_reopened_topic_is_read_again_if_it_has_changed() {
        RecordsTabFixture tab;
        tab.reopen();
        QCOMPARE(tab.scans().size(), std::size_t{1});

        tab.grow(3, 52);
        tab.reopen();
        QCOMPARE(tab.scans().size(), std::size_t{2});

        tab.finish({rig::record(0, 1, "a", "b"), rig::record(3, 51, "c", "d")});
        auto* table = tab.tab.findChild<ui::DataTable*>();

        QCOMPARE(tab.tab.model().record(table->currentRow()).offset, 1); // The user's selection stays.
    }

    void a_reopened_search_is_kept_and_marked_as_old_unless_the_topic_was_recreated() {
        RecordsTabFixture tab;
        QTest::keyClicks(tab.filter(), u"a\r"_s);
        tab.finish({rig::record(0, 1, "a", "b")});

        api::PartitionRow truncated{.key = {"orders", 0}, .log_start_offset = 50, .high_watermark = 100};
        tab.context.session->next.partitions = {truncated};
        tab.context.drain();

        tab.reopen();
        QCOMPARE(tab.scans().size(), std::size_t{2});
        QVERIFY(tab.shows(u"as of "_s));
        QCOMPARE(tab.line()->notice(), u"Records were deleted: read again"_s);

        api::TopicRow recreated = rig::topic("orders");
        recreated.id.bytes[0] = 1;
        tab.context.session->next.topics = {recreated};
        tab.context.drain();
        QCOMPARE(tab.scans().size(), std::size_t{3});
        QCOMPARE(tab.tab.model().rowCount(), 0);
    }

    void a_scan_is_repeated_after_the_cluster_has_restarted() {
        RecordsTabFixture tab;
        tab.context.session->next.cluster = api::ClusterRow{.state = api::ClusterState::stopped};
        tab.context.drain();
        QVERIFY(tab.shows(u"previous result"_s));
        tab.context.session->next.cluster = rig::runningCluster();
        tab.context.drain();
        QCOMPARE(tab.scans().size(), std::size_t{2});
    }

    void paging_works_forward_and_back() {
        RecordsTabFixture tab;
        auto* next = tab.named<QPushButton>("Next page");
        QVERIFY(!next->isVisible()); // All records fit on one page.

        tab.tab.read();
        const std::vector<api::RecordPosition> second{{0, 90, -1}, {3, 30, -1}};
        tab.finish({rig::record(0, 99, "a", "b")}, second);

        QTest::mouseClick(next, Qt::LeftButton);
        QCOMPARE(tab.lastScan().after, second);

        tab.finish({rig::record(0, 89, "a", "b")}, {{0, 80, -1}});
        tab.grow(3, 52); // This does not affect an older page.
        VERIFY_EMPTY(tab.line()->notice());

        QTest::mouseClick(next, Qt::LeftButton);
        tab.finish({});
        QVERIFY(!next->isEnabled());

        auto* previous = tab.named<QPushButton>("Previous page");
        QTest::mouseClick(previous, Qt::LeftButton);
        QCOMPARE(tab.lastScan().after, second);

        tab.finish({rig::record(0, 89, "a", "b")}, {{0, 80, -1}});
        QTest::keyClick(tab.tab.findChild<ui::DataTable*>(), Qt::Key_PageUp, Qt::AltModifier);
        VERIFY_EMPTY(tab.lastScan().after);
    }

    void a_key_search_matches_exact_bytes_in_every_partition() {
        RecordsTabFixture tab({rig::record(2, 7, std::string("\x00\xff", 2), "v")});
        chooseStart(*tab.start(), u"Oldest by time"_s);
        tab.finish({rig::record(2, 7, std::string("\x00\xff", 2), "v")});

        tab.table()->selectRow(0);
        QPushButton* more = rig::button(tab.tab, u"More"_s);
        more->click();
        auto* menu = more->findChild<QMenu*>();
        for (QAction* action : menu->actions())
            if (action->text() == "Find all with this key"_L1) action->trigger();
        menu->close();

        QCOMPARE(*tab.lastScan().key, (std::vector<base::Byte>{0x00, 0xff}));
        VERIFY_EMPTY(tab.lastScan().partitions);
        VERIFY_EMPTY(tab.lastScan().contains);
        QCOMPARE(tab.lastScan().start, api::ScanStart(api::FromOldest{}));

        tab.finish({});
        for (QPushButton* chip : tab.bar()->findChildren<QPushButton*>())
            if (chip->text().startsWith("key "_L1)) QTest::mouseClick(chip, Qt::LeftButton);
        QVERIFY(!tab.lastScan().key);
    }

    void records_of_another_day_show_their_date() {
        api::Record old = rig::record(0, 1, "a", "b"), fresh = rig::record(0, 2, "a", "b");
        old.timestamp_ms = 1;
        fresh.timestamp_ms = ui::wallMs();
        RecordsTabFixture tab({fresh});
        tab.tab.resize(1600, 700);

        const auto shown = [&](int row) {
            return tab.tab.model().index(row, ui::RecordsModel::time).data().toString();
        };
        QCOMPARE(shown(0).size(), u"00:00:00.001"_s.size());

        tab.tab.read();
        tab.finish({old, fresh});
        QCOMPARE(shown(1), u"1970-01-01 00:00:00.001"_s);

        auto* table = tab.tab.findChild<ui::DataTable*>();
        const QFont font = tab.tab.model().index(1, 0).data(Qt::FontRole).value<QFont>();
        QTRY_COMPARE_GE(table->columnWidth(ui::RecordsModel::time),
                        QFontMetrics(font).horizontalAdvance(shown(1)) + 16);
        VERIFY_STARTS_WITH(ui::RecordDetail::origin(old), "1970-01-01 00:00:00.001"_L1);
    }

    void f5_reloads_records_regardless_of_focus() {
        QWidget window;
        auto* column = new QVBoxLayout(&window);
        RecordsTabFixture tab;
        QLineEdit outside;
        column->addWidget(&outside);
        column->addWidget(&tab.tab);
        rig::bringToFront(window, &outside);

        QTest::keyClick(&outside, Qt::Key_F5);
        QCOMPARE(tab.scans().size(), std::size_t{2});
    }

    void a_tab_comes_back_as_it_was_and_is_independent_of_its_original() {
        RecordsTabFixture tab;
        tab.tab.viewSettings().addColumn(u"headers.source"_s);
        tab.tab.viewSettings().choose(ui::TopicViewSettings::key, u"hex"_s);
        tab.tab.viewSettings().setUtc(true);
        tab.table()->setColumnLayout({{u"key"_s, u"age"_s}, {{u"key"_s, 222}}, {{u"age"_s, false}}});
        tab.bar()->setInput({.endTime = u"2024-02-29 10:42"_s,
                             .partitions = {0, 3},
                             .filter = u"Nguyễn"_s,
                             .key = rig::bytes("\xff"),
                             .latestPerKey = true});

        tab.tab.read();
        tab.finish(numberedRecords(90, 3), {{0, 90, -1}});
        tab.named<QPushButton>("Next page")->click();
        tab.finish(numberedRecords(87, 3));
        tab.table()->selectRecord({0, 88});

        const api::ScanRecords secondPage = tab.lastScan();
        QCOMPARE(secondPage.until_ms.value(), 1'709'203'320'000);
        QVERIFY(secondPage.latest_per_key);
        QCOMPARE(secondPage.before.size(), 2U);

        const ui::RecordsViewState saved = tab.tab.state();
        const std::size_t scans = tab.scans().size();
        QSettings().clear();
        ui::RecordsTab copy(*tab.context.cluster, u"orders"_s);
        copy.restore(
            ui::recordsViewStateFromJson(base::parse_object(base::json_text(toJson(saved))).value()));
        QCOMPARE(tab.scans().size(), scans); // A hidden tab does not read.

        copy.show();
        QCOMPARE(tab.scans().size(), scans + 1);
        QCOMPARE(tab.lastScan(), secondPage);
        tab.finish(numberedRecords(87, 3));
        QCOMPARE(copy.state(), saved);
        QCOMPARE(copy.findChild<ui::RecordsTable*>()->shownColumns().first(), u"key"_s);
        QTRY_COMPARE(copy.findChild<ui::RecordsTable*>()->columnWidth(ui::RecordsModel::key), 222);

        copy.viewSettings().removeColumn(u"headers.source"_s);
        copy.viewSettings().setUtc(false);
        copy.search({});
        QCOMPARE(tab.tab.state(), saved);
    }

    void the_sorting_the_splitter_and_the_detail_tab_are_restored() {
        RecordsTabFixture tab(numberedRecords(1, 3));
        tab.tab.resize(1600, 700);
        QCoreApplication::processEvents();
        QHeaderView* header = tab.table()->horizontalHeader();
        const int column = ui::RecordsModel::offset;
        QTest::mouseClick(
            header->viewport(), Qt::LeftButton, {},
            QPoint(header->sectionViewportPosition(column) + header->sectionSize(column) / 2, 5));
        tab.tab.detail().tabs()->setCurrentIndex(2);

        ui::RecordsViewState saved = tab.tab.state();
        saved.tablePercent = 25;
        RecordsTabFixture copy;
        copy.tab.restore(ui::recordsViewStateFromJson(toJson(saved)));
        copy.finish(numberedRecords(1, 3));

        QCOMPARE(copy.tab.model().record(0).offset, 1);
        QCOMPARE(copy.tab.detail().tabs()->currentIndex(), 2);
        const auto* splitter = copy.tab.findChild<QSplitter*>();
        QTRY_COMPARE_LT(2 * splitter->sizes().first(), splitter->sizes().last());
    }

    void a_sorted_tail_still_drops_its_oldest_records() {
        ui::RecordsModel model;
        model.start(ui::RecordsModel::Order::newestFirst, {.rows = 3, .bytes = 1 << 20});
        model.append(numberedRecords(1, 3));
        model.sort(ui::RecordsModel::offset, Qt::AscendingOrder);

        model.append(numberedRecords(4, 1));
        for (int row = 0; row < 3; ++row) QCOMPARE(model.record(row).offset, 4 - row);
    }

    void a_saved_position_is_not_used_in_a_recreated_topic() {
        RecordsTabFixture tab;
        tab.tab.restore({.paging = {base::Uuid::metadata_topic(), {ui::ScanPaging::Cursor{{.offset = 90}}}}});
        VERIFY_EMPTY(tab.lastScan().after);
        QVERIFY(tab.shows(u"deleted and created again"_s));
    }

    void a_hidden_tail_continues_after_a_restart_from_its_last_record() {
        RecordsTabFixture tab;
        const api::RequestId live = tab.follow();
        QCOMPARE(tab.lastScan().after.at(0).offset, 100);

        tab.tab.hide();
        tab.context.answer(live, rig::page(numberedRecords(100, 5), false));
        QCOMPARE(tab.context.sent<api::AcknowledgePage>().size(), 1U);

        tab.context.session->next.cluster = api::ClusterRow{.state = api::ClusterState::stopped};
        tab.context.drain();
        tab.context.session->next.cluster = rig::runningCluster();
        tab.context.drain();

        QCOMPARE(tab.lastScan().start, api::ScanStart(api::LiveTail{}));
        QCOMPARE(tab.lastScan().after.at(0).offset, 105);
        QCOMPARE(tab.lastScan().after.at(1).offset, 40);
        QCOMPARE(tab.tab.model().rowCount(), 5);
    }

    void a_tail_keeps_saying_what_its_first_page_left_out() {
        using Page = api::RecordsResponse;
        for (auto [first, message] :
             {std::pair(Page{.cancelled = true}, u"Only new matches"_s),
              std::pair(Page{.undecodable = 3, .undecodable_reason = "registry is down"},
                        u"registry is down"_s),
              std::pair(Page{.warnings = {"The log was truncated."}}, u"was truncated"_s)}) {
            RecordsTabFixture tab;
            tab.filter()->setText(u"v"_s);
            tab.tab.tail();

            first.finished = true;
            first.ends = {{.offset = 100}};
            tab.context.answer(tab.scans().back().first, first);
            QCOMPARE(tab.lastScan().start, api::ScanStart(api::LiveTail{}));
            QVERIFY(tab.shows(message));

            tab.context.answer(tab.scans().back().first, rig::page(numberedRecords(100, 1), false));
            QVERIFY(tab.shows(message));
        }
    }

    void a_tail_pauses_and_resumes_by_keyboard() {
        RecordsTabFixture tab;
        const api::RequestId live = tab.follow();

        for (const bool paused : {true, false}) {
            QTest::keyClick(tab.filter(), Qt::Key_P, Qt::ControlModifier);
            QCOMPARE(tab.context.sent<api::PauseScan>().at(paused ? 0 : 1).second.paused, paused);
            QCOMPARE(tab.context.sent<api::PauseScan>().back().second.scan, live);
        }
    }

    void a_tail_keeps_the_scroll_position_and_the_record_that_is_being_read() {
        RecordsTabFixture tab;
        const api::RequestId live = tab.follow();
        tab.context.answer(live, rig::page(numberedRecords(0, 200), false));
        QCoreApplication::processEvents();

        tab.table()->scrollTo(tab.tab.model().index(100, 0), QAbstractItemView::PositionAtTop);
        tab.context.answer(live, rig::page(numberedRecords(200, 2), false));
        QCoreApplication::processEvents();
        QCOMPARE(tab.tab.model().record(tab.table()->rowAt(0)).offset, 99);

        tab.table()->selectRecord({0, 99});
        const QSignalSpy changes(&tab.tab, &ui::RecordsTab::stateChanged);
        tab.context.answer(live, rig::page(numberedRecords(202, ui::RecordsModel::tailCapacity.rows), false));
        QCOMPARE(tab.tab.model().find(0, 99), -1);
        QCOMPARE(tab.tab.selectedRecords().at(0).offset, 99);
        QCOMPARE(changes.size(), 0);
    }

    void an_offset_that_is_written_again_after_a_truncation_shows_its_new_record() {
        RecordsTabFixture tab;
        const api::RequestId live = tab.follow();

        for (const int epoch : {1, 2}) {
            api::Record record = rig::record(0, 100, "k", "epoch " + std::to_string(epoch));
            record.leader_epoch = epoch;
            tab.context.answer(live, rig::page({record}, false));
            QCOMPARE(tab.cell(0, ui::RecordsModel::value), u"epoch %1"_s.arg(epoch));
        }
    }

    void the_detail_shows_the_record_that_would_be_resent() {
        RecordsTabFixture tab(numberedRecords(1, 2));
        tab.table()->selectAll();
        tab.table()->selectionModel()->select(tab.table()->currentIndex(),
                                              QItemSelectionModel::Deselect | QItemSelectionModel::Rows);

        QCOMPARE(tab.tab.selectedRecords().size(), 1U);
        QCOMPARE(tab.tab.detail().record()->offset, tab.tab.selectedRecords().at(0).offset);
    }

    void going_to_a_compacted_record_says_that_it_is_gone() {
        RecordsTabFixture tab;
        tab.tab.goTo(0, 42);
        tab.finish(numberedRecords(50, 2));
        QVERIFY(tab.shows(u"no record at offset 42"_s));
        QCOMPARE(tab.table()->selectedCount(), 0);
    }

    void a_sent_record_is_selected_or_its_absence_is_explained() {
        RecordsTabFixture tab;
        tab.tab.showSent(0, 2);
        tab.finish(numberedRecords(1, 3));
        QCOMPARE(tab.tab.detail().record()->offset, 2);

        tab.tab.search(u"other"_s);
        tab.tab.showSent(0, 4);
        tab.finish({}); // This scan began before the record was sent.
        QVERIFY(!tab.shows(u"Sent to"_s));
        tab.finish({});
        QVERIFY(tab.shows(u"offset 4. It is not among the matches of the filter."_s));

        rig::button(tab.tab, u"Show it"_s)->click();
        QCOMPARE(tab.lastScan().start, api::ScanStart(api::FromOffset{4}));
        VERIFY_EMPTY(tab.lastScan().contains);

        rig::button(tab.tab, u"Undo"_s)->click();
        QCOMPARE(tab.filter()->text(), u"other"_s);
        QCOMPARE(tab.lastScan().contains, "other");
    }

    void a_tail_says_that_a_partition_is_offline() {
        RecordsTabFixture tab;
        tab.follow();
        tab.grow(0, 100); // Without a leader.
        QVERIFY(tab.shows(u"offline partition"_s));
    }

    void a_tail_says_what_it_waits_for() {
        RecordsTabFixture tab;
        const api::RequestId live = tab.follow();

        tab.context.answer(live, api::RecordsResponse{.waiting = "b-1:9092 does not respond"});
        QVERIFY(tab.shows(u"waiting for the cluster: b-1:9092 does not respond"_s));

        tab.context.answer(live, api::RecordsResponse{.blocked_offsets = 3});
        QVERIFY(!tab.shows(u"waiting for the cluster"_s));
        QVERIFY(tab.shows(u"an open transaction hides up to 3"_s));
    }

    void a_missing_schema_is_explained() {
        RecordsTabFixture tab({rig::record(0, 1, "a", std::string("\0\0\0\0\7\xff\1", 7))});
        QVERIFY(tab.shows(u"schema is not available"_s));
    }

    void editing_without_a_selection_asks_for_one() {
        RecordsTabFixture tab(std::vector<api::Record>{});
        tab.tab.editSelected();
        QVERIFY(tab.shows(u"Select a record first"_s));
    }

    void a_narrow_tab_gives_the_value_room_and_shows_one_panel() {
        RecordsTabFixture tab({rig::record(0, 1, "customer-42", std::string(200, 'v'))});
        auto* panel = new QLineEdit;
        tab.tab.setProducePanel(panel);
        tab.tab.resize(430, 520);
        QTRY_COMPARE(tab.table()->shownColumns().join(u' '), u"age key value"_s);
        QTRY_COMPARE_GE(tab.table()->columnWidth(ui::RecordsModel::value), 200);
        QCOMPARE_LE(tab.tab.minimumSizeHint().width(), 430);

        tab.tab.showProducePanel();
        QVERIFY(panel->isVisible());
        QVERIFY(!tab.tab.detail().isVisible());

        QTest::keyClick(tab.table(), Qt::Key_Return);
        QVERIFY(!panel->isVisible());
        QVERIFY(tab.tab.detail().isVisible());
    }

    void all_warnings_of_a_scan_are_shown() {
        RecordsTabFixture tab;
        tab.tab.search(u"v"_s);
        const auto id = tab.scans().back().first;
        tab.context.answer(id, api::RecordsResponse{.warnings = {"One.", "Two."}});
        tab.context.answer(id, api::RecordsResponse{.finished = true, .warnings = {"One.", "Three."}});
        QTRY_VERIFY(tab.shows(u"One. Two. Three."_s));
    }

    void a_wildcard_column_shows_every_match() {
        const api::Record record = rig::record(0, 1, "k", "{\"n\":[1,2]}");
        RecordsTabFixture tab({record});
        tab.tab.viewSettings().addColumn(u"$.n[*]"_s);
        QCOMPARE(tab.cell(0, ui::RecordsModel::columns), u"[1,2]"_s);
    }

    void headers_ages_and_dead_letters_have_columns() {
        api::Record record = rig::record(0, 1, "k", "v");
        record.timestamp_ms = ui::wallMs() - 3 * 3'600'000;
        record.headers = {{"attempt", std::vector<base::Byte>{0, 0, 1, 2}},
                          {"__connect.errors.topic", rig::bytes("payments")},
                          {"__connect.errors.exception.message", rig::bytes("Unknown currency")}};
        RecordsTabFixture tab({record});
        tab.tab.viewSettings().addColumn(u"headers.attempt"_s);

        QCOMPARE(tab.cell(0, ui::RecordsModel::age), u"3"_s + ui::format::thinSpace + u'h');
        QCOMPARE(tab.cell(0, ui::RecordsModel::columns), u"258"_s);
        QCOMPARE(tab.cell(0, ui::RecordsModel::from), u"payments"_s);
        QCOMPARE(tab.cell(0, ui::RecordsModel::error), u"Unknown currency"_s);
        VERIFY_CONTAINS(tab.table()->shownColumns().join(u' '), u"key from error headers.attempt"_s);
        QVERIFY(rig::button(tab.tab, u"Send back…"_s)->isVisible());
    }

    void matches_are_located_in_the_displayed_text() {
        const ui::MatchHighlight highlight({.contains = "Nguyễn"}, serde::Filter::Root::value);
        QCOMPARE(highlight.find(u"😀 Nguyễn, Nguyễn"_s), (QList<ui::MatchHighlight::Range>{{3, 6}, {11, 6}}));
    }

    void a_cell_shows_its_start_and_a_late_match() {
        const std::string value = "order 7 " + std::string(150, 'x') + " late";
        RecordsTabFixture tab({rig::record(0, 1, "k", value.c_str())});
        QImage image(400, 20, QImage::Format_RGB32);
        QPainter painter(&image);

        const ui::MatchHighlight highlight({.contains = "late"}, serde::Filter::Root::value);
        const QString drawn =
            highlight.draw(painter, image.rect(), tab.tab.model().index(0, ui::RecordsModel::value));
        VERIFY_CONTAINS(drawn, u"order 7"_s);
        VERIFY_CONTAINS(drawn, u"late"_s);
    }

    void the_detail_reveals_matches_in_nested_fields_and_headers() {
        api::Record record = rig::record(0, 1, "k", "[[[[[404]]]]]");
        record.headers = {{"status", rig::bytes("404")}};
        RecordsTabFixture tab;
        tab.tab.search(u"404"_s);
        tab.finish({record});
        tab.table()->selectRow(0);

        const ui::PayloadView& value = tab.tab.detail().valueView();
        QVERIFY(value.findChild<QTreeView*>()->isExpanded(value.json().find(u"404"_s, {}).parent()));
        QCOMPARE(tab.tab.detail().tabs()->tabText(2), u"Headers 1 •"_s);
    }

    void a_note_does_not_crowd_out_the_values_of_a_narrow_tree() {
        RecordsTabFixture tab({rig::record(0, 1, "k", R"({"id":9007199254740993})")});
        const auto* tree = tab.tab.detail().valueView().findChild<QTreeView*>();
        tab.tab.resize(2000, 700);
        QTRY_VERIFY(tree->isVisible() && tree->columnWidth(ui::JsonModel::noteColumn) > 0);

        tab.tab.resize(430, 520);
        QTRY_VERIFY(tree->isColumnHidden(ui::JsonModel::noteColumn));
        QCOMPARE(tree->horizontalScrollBarPolicy(), Qt::ScrollBarAlwaysOff);
    }

    void ctrl_e_edits_the_selected_record() {
        RecordsTabFixture tab;
        const QSignalSpy edits(&tab.tab, &ui::RecordsTab::editRequested);
        tab.table()->setFocus();
        QTest::keyClick(tab.table(), Qt::Key_E, Qt::ControlModifier);
        QCOMPARE(edits.count(), 1);
    }

    void a_comparison_without_a_path_suggests_the_filter() {
        RecordsTabFixture tab;
        tab.tab.search(u"total > 50"_s);
        tab.finish({});
        QVERIFY(tab.shows(u"$.total > 50"_s));
    }

    void a_column_is_added_as_it_is_typed() {
        RecordsTabFixture tab;
        ui::promptForColumn(&tab.tab.viewSettings(), &tab.tab);
        auto* dialog = tab.tab.findChild<ui::DialogFrame*>();

        QTest::keyClicks(dialog->findChild<QLineEdit*>(), u"headers.source"_s);
        rig::button(*dialog, u"Add the column"_s)->click();
        QCOMPARE(tab.tab.viewSettings().columns(), QStringList{u"headers.source"_s});
    }

    void an_export_names_the_filter_that_it_was_opened_with() {
        RecordsTabFixture tab;
        tab.tab.search(u"first"_s);
        tab.finish({rig::record(0, 1, "k", "first")});
        VERIFY_CONTAINS(tab.openExport()->windowTitle(), u"orders"_s);

        tab.tab.search(u"second"_s);
        QVERIFY(tab.shows(u"Filter: “first”"_s));
    }

    void xml_is_indented() {
        RecordsTabFixture tab({rig::record(0, 1, "k", "<a><b>1</b></a>")});
        VERIFY_CONTAINS(tab.tab.detail().valueView().findChild<ui::CodeEdit*>()->code(),
                        u"<a>\n  <b>1</b>"_s);
    }

    void a_record_is_compared_with_another_row_or_with_the_marked_one() {
        RecordsTabFixture tab({rig::record(0, 1, "k", "{\"n\":1}"), rig::record(0, 2, "k", "{\"n\":2}")});
        auto* comparison = tab.tab.findChild<ui::RecordComparison*>();
        const auto* changes = comparison->findChild<ui::DataTable*>();
        tab.tab.showDetailTab(comparison);

        tab.table()->selectAll();
        QTRY_COMPARE(changes->csv(), "Field,Before,After\r\n$.n,1,2\r\n"_ba);

        ui::ComparisonMark::instance().set(ui::ComparedRecord{.record = rig::record(0, 1, "k", "{\"n\":7}")});
        tab.table()->selectRecord({0, 1});
        QTRY_COMPARE(changes->csv(), "Field,Before,After\r\n$.n,7,1\r\n"_ba);
        ui::ComparisonMark::instance().set({});
    }

    void an_export_streams_all_matches_and_has_no_file_before_its_end() {
        const QTemporaryDir folder;
        QFile file(folder.filePath(u"orders.csv"_s));
        RecordsTabFixture tab;
        tab.table()->setColumnLayout(
            {.visibility = {{u"age"_s, false}, {u"time"_s, false}, {u"size"_s, false}}});
        tab.tab.search(u"v"_s);
        tab.finish(numberedRecords(9, 1));

        ui::RecordExportDialog* dialog = tab.openExport();
        dialog->findChild<QComboBox*>(u"exportContent"_s)->setCurrentText(u"Chosen columns"_s);
        dialog->exportTo(file.fileName());
        QCOMPARE(tab.lastScan().contains, "v");

        std::vector<api::Record> first = numberedRecords(1, 2);
        first[1].transaction_status = api::TransactionStatus::aborted;
        tab.context.answer(tab.scans().back().first, rig::page(first, false));
        QTRY_COMPARE(tab.context.sent<api::AcknowledgePage>().size(), 1U);
        QVERIFY(!file.exists());

        tab.finish(numberedRecords(9, 1));
        QTRY_VERIFY(tab.shows(u"Exported 2 record"_s));
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(file.readAll(), "partition,offset,key,value\r\n0,1,k,v\r\n0,9,k,v\r\n"_ba);
    }

    void the_origin_and_the_error_of_dead_letters_are_exported() {
        const QTemporaryDir folder;
        QFile file(folder.filePath(u"errors.csv"_s));
        api::Record record = rig::record(0, 1, "k", "v");
        record.headers = {{"__connect.errors.topic", rig::bytes("payments")},
                          {"__connect.errors.exception.message", rig::bytes("Unknown currency")}};
        RecordsTabFixture tab({record});

        ui::RecordExportDialog* dialog = tab.openExport();
        dialog->findChild<QComboBox*>(u"exportContent"_s)->setCurrentText(u"Chosen columns"_s);
        dialog->exportTo(file.fileName());
        tab.finish({record});

        QTRY_VERIFY(tab.shows(u"Exported 1 record"_s));
        QVERIFY(file.open(QIODevice::ReadOnly));
        VERIFY_CONTAINS(QString::fromUtf8(file.readAll()), u"k,payments,Unknown currency"_s);
    }

    void an_unfinished_export_leaves_no_file() {
        const api::RecordsResponse interrupted{.finished = true, .cancelled = true};
        const api::RecordsResponse withGap{
            .finished = true, .undecodable = 1, .warnings = {"Records were deleted."}};

        for (const auto& [last, message] : {std::pair(interrupted, u"No file was saved"_s),
                                            std::pair(withGap, u"not saved yet. Records were"_s),
                                            std::pair(api::RecordsResponse(), u"Records so far: 2"_s)}) {
            const QTemporaryDir folder;
            RecordsTabFixture tab;
            ui::RecordExportDialog* dialog = tab.openExport();
            dialog->exportTo(folder.filePath(u"orders.jsonl"_s));

            tab.context.answer(tab.scans().back().first, rig::page(numberedRecords(1, 2), false));
            tab.context.answer(tab.scans().back().first, last);
            QTRY_VERIFY(tab.shows(message));

            delete dialog;
            QThreadPool::globalInstance()->waitForDone();
            QVERIFY(QDir(folder.path()).isEmpty());
            QCOMPARE(tab.context.sent<api::CancelScan>().size(), last.finished ? 0U : 1U);
        }
    }

    void going_to_a_record_updates_the_controls() {
        RecordsTabFixture tab;
        tab.tab.goTo(3, 42);
        QCOMPARE(tab.lastScan().start, api::ScanStart(api::FromOffset{42}));
        QCOMPARE(tab.lastScan().partitions, std::vector<std::int32_t>{3});
        QCOMPARE(tab.start()->currentText(), u"From offset"_s);
        QCOMPARE(tab.offset()->text(), u"42"_s);
        VERIFY_EMPTY(tab.line()->notice());
    }

    void send_and_its_result_are_visible_at_every_window_size_data() {
        QTest::addColumn<QSize>("size");
        QTest::newRow("1100x700") << QSize(1100, 700);
        QTest::newRow("1440x900") << QSize(1440, 900);
    }
    void send_and_its_result_are_visible_at_every_window_size() {
        QFETCH(const QSize, size);

        support::WindowFixture fixture;
        fixture.window().resize(size);
        ui::ClusterContext& cluster = fixture.openRunning();
        fixture.session().add_topic("orders", 6, 0);
        cluster.bridge().drainNow();

        cluster.go(u"topic"_s, {u"orders"_s, u"produce"_s});
        ui::ProducePanel* panel = nullptr;
        QTRY_VERIFY((panel = fixture.window().findChild<ui::ProducePanel*>()));

        QPushButton* send = rig::button(*panel, u"Send"_s);
        QTRY_VERIFY(isWidgetFullyVisible(*send));
        QTRY_COMPARE_GT(
            panel->findChildren<QPlainTextEdit*>().last()->visibleRegion().boundingRect().height(), 40);

        QTRY_VERIFY(send->isEnabled());
        QTest::mouseClick(send, Qt::LeftButton);
        cluster.bridge().drainNow();

        const auto result = [&]() -> QLabel* {
            for (QLabel* label : panel->findChildren<QLabel*>())
                if (label->text().contains("partition 0, offset"_L1)) return label;
            return nullptr;
        };
        QTRY_VERIFY(result() && isWidgetFullyVisible(*result()));
        QVERIFY(isWidgetFullyVisible(*send));
        QVERIFY(isWidgetFullyVisible(*panel)); // The right edge is not clipped.
    }
};

RIPARIUM_TEST(RecordsTabTest)
#include "records_tab_test.moc"
