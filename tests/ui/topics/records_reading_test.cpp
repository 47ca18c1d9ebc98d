// Record formats, fields, filters, transaction markers and bulk sending.

#include "support/test_program.h"
#include "support/window_fixture.h"
#include "ui/context.h"
#include "ui/core/widgets/data_table.h"
#include "ui/topics/produce/send_many_dialog.h"
#include "ui/topics/records/record_detail.h"
#include "ui/topics/records/records_tab.h"
#include "ui/topics/records/result_line.h"

#include <QAbstractItemModelTester>
#include <QClipboard>
#include <QComboBox>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPlainTextEdit>
#include <QSettings>
#include <QTreeView>

using namespace Qt::StringLiterals;
using ui::RecordsModel;
using ui::TopicViewSettings;

namespace {

const std::string shipped = R"({"status":"shipped","total":12.5,"items":[{"sku":"R-1"}]})";

struct RecordsReadingFixture {
    explicit RecordsReadingFixture(std::vector<api::Record> records = {rig::record(0, 1, "k", shipped)})
        : tab(*context.cluster, u"orders"_s) {
        tab.resize(1100, 700);
        rig::bringToFront(tab, filter());
        context.answer(scans().back().first, rig::page(std::move(records), true));
        tab.findChild<ui::DataTable*>()->selectRow(0);
    }
    std::vector<std::pair<api::RequestId, api::ScanRecords>> scans() {
        return context.sent<api::ScanRecords>();
    }
    const api::ScanRecords lastScan() { return scans().back().second; }
    QLineEdit* filter() {
        for (QLineEdit* it : tab.findChildren<QLineEdit*>())
            if (it->accessibleName().startsWith("Search key"_L1)) return it;
        return nullptr;
    }
    QString cell(int row, int column) { return tab.model().index(row, column).data().toString(); }

    rig::Context context;
    ui::RecordsTab tab;
};

QString labelTextsOf(const QWidget& widget) {
    QStringList texts;
    for (const QLabel* label : widget.findChildren<QLabel*>()) texts << label->text();
    return texts.join(u'\n');
}

/// Triggers the action of the open menu whose text has this prefix.
void pick(const QString& text) {
    auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
    QVERIFY(menu);

    for (QAction* action : menu->actions()) {
        if (action->text().startsWith(text)) {
            action->trigger();
            menu->close();
            return;
        }
    }

    QFAIL(qPrintable(u"the menu has no "_s + text));
}

/// Opens the menu of a member of the value.
void openTreeMenu(RecordsReadingFixture& reader, const QString& name) {
    auto* tree = reader.tab.detail().valueView().findChild<QTreeView*>();
    const QModelIndex at =
        tree->model()
            ->match(tree->model()->index(0, 0, tree->model()->index(0, 0)), Qt::DisplayRole, name)
            .value(0);
    QVERIFY(at.isValid());
    tree->scrollTo(at);
    emit tree->customContextMenuRequested(tree->visualRect(at).center());
}

QPushButton* buttonWithPrefix(QWidget& in, const QString& text) {
    for (QPushButton* it : in.findChildren<QPushButton*>())
        if (it->text().startsWith(text)) return it;
    return nullptr;
}

} // namespace

class RecordsReadingTest : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() {
        support::WindowFixture settings; // Isolates the settings.
    }
    void init() { QSettings().clear(); }

    void the_chosen_format_is_remembered_per_topic() {
        RecordsReadingFixture reader(
            {rig::record(0, 1, std::string("\0\0\0\x07", 4), std::string("\x81\xa1n\x05", 4))});
        QCOMPARE(reader.cell(0, RecordsModel::key), u"7"_s); // Detected automatically.
        QCOMPARE(reader.cell(0, RecordsModel::value), u"{\"n\":5}"_s);

        VERIFY_EMPTY(reader.tab.viewSettings().choose(TopicViewSettings::key, u"int32-le"_s));
        QCOMPARE(reader.cell(0, RecordsModel::key), u"117440512"_s);
        QVERIFY(
            !reader.tab.viewSettings().choose(TopicViewSettings::value, u"avro:/nowhere.avsc"_s).isEmpty());

        const TopicViewSettings again(reader.context.cluster->name(), u"orders"_s);
        QCOMPARE(again.decoder(TopicViewSettings::key).format(), serde::Format::int32_le);
        const TopicViewSettings other(reader.context.cluster->name(), u"empty"_s);
        QCOMPARE(other.decoder(TopicViewSettings::key).format(), serde::Format::automatic);
    }
    void a_workspace_file_cannot_choose_the_decoder_command() {
        TopicViewSettings view(u"commands"_s, u"orders"_s);
        VERIFY_CONTAINS(view.restore({.valueFormat = u"command"_s}), "only after you choose it"_L1);
        QCOMPARE(view.decoder(TopicViewSettings::value).format(), serde::Format::automatic);

        VERIFY_EMPTY(view.choose(TopicViewSettings::value, u"command"_s));
        VERIFY_EMPTY(view.restore({.valueFormat = u"command"_s}));
        QCOMPARE(view.decoder(TopicViewSettings::value).format(), serde::Format::command);
        view.choose(TopicViewSettings::value, {});
    }
    void a_decoding_failure_lists_the_formats_tried() {
        RecordsReadingFixture reader({rig::record(0, 1, "k", "plain")});
        reader.tab.viewSettings().choose(TopicViewSettings::value, u"msgpack"_s);
        const auto* detail = reader.tab.findChild<ui::RecordDetail*>();
        QString words;
        for (const QLabel* label : detail->findChildren<QLabel*>()) words += label->text() + u'\n';
        VERIFY_CONTAINS(words, "Not MessagePack"_L1);
    }
    void a_field_filter_is_passed_to_the_scan() {
        RecordsReadingFixture reader;
        QTest::keyClicks(reader.filter(), u"$.status==\"shipped\"&&$.total>10"_s);
        QTest::keyClick(reader.filter(), Qt::Key_Return);

        QCOMPARE(reader.scans().size(), std::size_t{2});
        QVERIFY(reader.lastScan().where);
        VERIFY_EMPTY(reader.lastScan().contains);

        serde::RecordFields parts;
        parts.value = base::as_bytes(shipped);
        QVERIFY(reader.lastScan().where->matches(parts));
        VERIFY_EMPTY(reader.tab.findChild<ui::ResultLine*>()->notice());
    }
    void an_invalid_filter_shows_the_position_and_starts_no_scan() {
        RecordsReadingFixture reader;
        QTest::keyClicks(reader.filter(), u"$.total >"_s);
        QTest::keyClick(reader.filter(), Qt::Key_Return);

        QCOMPARE(reader.scans().size(), std::size_t{1});
        const QString notice = reader.tab.findChild<ui::ResultLine*>()->notice();
        VERIFY_CONTAINS(notice, "character 10"_L1);

        reader.filter()->setText(u"$5 off"_s); // Plain text, not a field.
        QTest::keyClick(reader.filter(), Qt::Key_Return);
        QCOMPARE(reader.lastScan().contains, std::string("$5 off"));
    }
    void a_tree_value_can_be_copied_with_its_path_and_searched_for() {
        RecordsReadingFixture reader;
        openTreeMenu(reader, u"status"_s);
        pick(u"Copy value"_s);
        QCOMPARE(QGuiApplication::clipboard()->text(), u"shipped"_s);

        openTreeMenu(reader, u"status"_s);
        pick(u"Copy path"_s);
        QCOMPARE(QGuiApplication::clipboard()->text(), u"$.status"_s);

        openTreeMenu(reader, u"status"_s);
        pick(u"Only records with"_s);
        QCOMPARE(reader.filter()->text(), u"$.status == \"shipped\""_s);
        QVERIFY(reader.lastScan().where);
    }
    void a_field_becomes_a_column_that_sorts_by_value() {
        RecordsReadingFixture reader({rig::record(0, 1, "k", "{\"total\":9}"),
                                      rig::record(0, 2, "k", "{\"total\":10}"),
                                      rig::record(0, 3, "k", "no json")});
        const QAbstractItemModelTester tester(&reader.tab.model(),
                                              QAbstractItemModelTester::FailureReportingMode::QtTest);

        reader.tab.viewSettings().addColumn(u"$.total"_s);
        QCOMPARE(reader.tab.model().columnCount(), int{RecordsModel::columns} + 1);

        reader.tab.model().sort(RecordsModel::columns, Qt::DescendingOrder);
        QCOMPARE(reader.cell(0, RecordsModel::columns), u"10"_s);
        QCOMPARE(reader.cell(1, RecordsModel::columns), u"9"_s);
        QCOMPARE(reader.cell(2, RecordsModel::columns), QString());

        reader.tab.viewSettings().removeColumn(u"$.total"_s);
        QCOMPARE(reader.tab.model().columnCount(), int{RecordsModel::columns});
    }
    void saved_filters_belong_to_the_topic() {
        RecordsReadingFixture reader;
        reader.filter()->setText(u"$.total > 10"_s);
        reader.tab.viewSettings().saveFilter(reader.filter()->text());
        QCOMPARE(TopicViewSettings(reader.context.cluster->name(), u"orders"_s).filters(),
                 QStringList{u"$.total > 10"_s});
        VERIFY_EMPTY(TopicViewSettings(reader.context.cluster->name(), u"empty"_s).filters());
    }
    void isolation_and_control_record_options_apply_immediately() {
        RecordsReadingFixture reader;
        QVERIFY(reader.lastScan().read_committed);
        QVERIFY(!reader.lastScan().control);
        reader.tab.viewSettings().setReadOptions({.control = true, .markAborted = true});
        QTRY_COMPARE(reader.scans().size(), std::size_t{2});
        QVERIFY(!reader.lastScan().read_committed);
        QVERIFY(reader.lastScan().control);
        QVERIFY(reader.lastScan().mark_aborted);
    }
    void aborted_records_and_markers_are_labelled() {
        api::Record aborted = rig::record(0, 1, "k", "v"), marker = rig::record(0, 2, "x", "y");
        aborted.transaction_status = api::TransactionStatus::aborted;
        marker.control = "ABORT";
        RecordsReadingFixture reader({aborted, marker});

        const auto badge = [&](int row) {
            return reader.tab.model()
                .index(row, RecordsModel::value)
                .data(RecordsModel::badgeRole)
                .toString();
        };

        QCOMPARE(badge(0), u"ABORT"_s);
        QCOMPARE(badge(1), u"aborted"_s);
        QCOMPARE(reader.cell(0, RecordsModel::key), QString());
    }
    void newest_opens_at_the_newest_record_also_when_the_tab_is_shown_again() {
        rig::Context context;
        ui::RecordsTab tab(*context.cluster, u"orders"_s);
        tab.resize(900, 500);
        auto* table = tab.findChild<ui::DataTable*>();

        const auto answerUpTo = [&](int newest) {
            for (const int first : {newest - 199, newest - 99}) {
                std::vector<api::Record> records;
                for (int offset = first; offset < first + 100; ++offset)
                    records.push_back(rig::record(0, offset, "k", "v"));
                context.answer(context.sent<api::ScanRecords>().back().first,
                               rig::page(records, first == newest - 99));
                rig::bringToFront(tab, table);
            }

            QCoreApplication::processEvents();
            QCOMPARE(tab.model().record(0).offset, newest);
            QVERIFY(!tab.detail().isVisible());
            QCOMPARE(table->rowAt(0), 0);
        };

        tab.show();
        answerUpTo(200);

        table->scrollToBottom();
        tab.hide();
        context.session->next.topics = {rig::topic("orders", 6, 9'000'000)};
        context.drain();
        tab.show();
        answerUpTo(300);
    }
    void the_raw_view_has_the_value_as_it_was_written() {
        RecordsReadingFixture reader({rig::record(0, 1, "k", R"({"a":1,  "b":"x"})")});
        ui::PayloadView& view = reader.tab.detail().valueView();
        QTest::keyClick(view.findChild<QComboBox*>(), 'R');
        QCOMPARE(view.findChild<QPlainTextEdit*>()->toPlainText(), uR"({"a":1,  "b":"x"})"_s);
    }

    void escape_closes_the_detail() {
        RecordsReadingFixture reader;
        QVERIFY(reader.tab.detail().isVisible());
        QTest::keyClick(reader.filter(), Qt::Key_Escape);
        QVERIFY(!reader.tab.detail().isVisible());
    }

    void a_finished_scan_does_not_give_its_estimate_as_a_total() {
        RecordsReadingFixture reader;
        reader.tab.read();
        reader.context.answer(reader.scans().back().first,
                              api::RecordsResponse{.scanned = 15, .total = 15, .finished = true});
        VERIFY_CONTAINS(labelTextsOf(reader.tab), u"scanned 15 ·"_s);
    }

    void the_value_column_gets_the_free_width() {
        RecordsReadingFixture reader({rig::record(0, 1, std::string(200, 'k'), std::string(200, 'v'))});
        reader.tab.resize(860, 520); // Its size in a window of 1100 x 700.
        const auto* table = reader.tab.findChild<ui::DataTable*>();
        QTRY_COMPARE(table->horizontalHeader()->length(), table->viewport()->width());
        QTRY_COMPARE_GT(table->columnWidth(ui::RecordsModel::value),
                        table->columnWidth(ui::RecordsModel::key));
    }
    void a_filter_that_could_not_read_records_does_not_claim_that_none_matches() {
        RecordsReadingFixture reader({rig::record(0, 1, "a", "1")});
        reader.tab.search(u"$.total > 10"_s);
        reader.context.answer(reader.scans().back().first,
                              api::RecordsResponse{.finished = true, .undecodable = 3});
        TRY_VERIFY_CONTAINS(labelTextsOf(reader.tab), "Some records could not be searched"_L1);
    }
    void selected_records_are_sent_again_in_their_order() {
        RecordsReadingFixture reader({rig::record(0, 1, "a", "1"), rig::record(0, 2, "b", "2")});

        reader.tab.findChild<ui::DataTable*>()->selectAll();
        connect(&reader.tab, &ui::RecordsTab::resendRequested, this,
                [&](const std::vector<api::Record>& selected) {
                    (new ui::SendManyDialog(*reader.context.cluster, u"orders"_s, selected,
                                            api::TransactionOutcomes::known, &reader.tab))
                        ->show();
                });
        buttonWithPrefix(reader.tab, u"Resend 2"_s)->click();
        auto* dialog = reader.tab.findChild<ui::SendManyDialog*>();
        QVERIFY(dialog);

        QTest::mouseClick(rig::button(*dialog, u"Send"_s), Qt::LeftButton);
        const auto sent = reader.context.sent<api::ProduceRecords>();
        QCOMPARE(sent.size(), std::size_t{1});

        const std::vector<api::ProduceRecord>& records = sent[0].second.records;
        QCOMPARE(records.size(), std::size_t{2});
        QCOMPARE(*records[0].key, rig::bytes("a"));
        QCOMPARE(records[0].topic, std::string("orders"));
        QCOMPARE(records[0].partition, 0);
        QVERIFY(!records[0].timestamp_ms);

        api::ProduceResponse done;
        done.done = done.total = 2;
        reader.context.answer(sent[0].first, done);

        VERIFY_CONTAINS(labelTextsOf(*dialog), "2 records were written"_L1);

        QTest::keyClick(dialog, Qt::Key_Return);
        QCOMPARE(reader.context.sent<api::ProduceRecords>().size(), std::size_t{1});
    }
    void a_record_that_may_be_aborted_is_not_sent_again() {
        using enum api::TransactionStatus;
        using enum api::TransactionOutcomes;

        for (const auto& [status, outcomes, isSent] :
             {std::tuple(settled, known, true), {settled, unknown, false}, {aborted, known, false}}) {
            std::vector records{rig::record(0, 1, "a", "1"), rig::record(0, 2, "b", "2")};
            records[1].transactional = true;
            records[1].transaction_status = status;

            rig::Context context;
            ui::SendManyDialog dialog(*context.cluster, u"orders"_s, records, outcomes);
            dialog.show();
            dialog.submit();
            QCOMPARE(!context.sent<api::ProduceRecords>().empty(), isSent);
        }
    }
    void a_file_is_sent_in_chunks_until_stopped() {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"orders.txt"_s);
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(QByteArray(QByteArray(1 << 16, 'x') + '\n').repeated(100));
        file.close();

        rig::Context context;
        context.setOrderCount(0);
        ui::SendManyDialog dialog(*context.cluster, u"orders"_s, path);
        dialog.show();

        const auto answer = [&] {
            for (const auto& [id, command] : context.sent<api::ProduceRecords>())
                context.answer(id, api::ProduceResponse{.done = 16, .total = 16});
        };

        QTest::mouseClick(rig::button(dialog, u"Send"_s), Qt::LeftButton);
        QTRY_COMPARE(context.sent<api::ProduceRecords>().size(), std::size_t{4});

        QTest::mouseClick(rig::button(dialog, u"Stop"_s), Qt::LeftButton);
        answer();
        VERIFY_CONTAINS(labelTextsOf(dialog), "64 records were written"_L1);

        // Esc stops a send too, and leaves its result on the screen.
        QTest::mouseClick(rig::button(dialog, u"Send again"_s), Qt::LeftButton);
        QTRY_COMPARE(context.sent<api::ProduceRecords>().size(), std::size_t{8});
        QTest::keyClick(&dialog, Qt::Key_Escape);
        answer();
        QVERIFY(dialog.isVisible());
        VERIFY_CONTAINS(labelTextsOf(dialog), "Stopped before the end"_L1);
    }
};

RIPARIUM_TEST(RecordsReadingTest)
#include "records_reading_test.moc"
