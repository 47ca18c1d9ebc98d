// The fields, the histogram and the summary of a topic, and the comparison with another one.

#include "support/profiles.h"
#include "support/test_program.h"
#include "ui/context.h"
#include "ui/core/style/format.h"
#include "ui/core/widgets/search_popup.h"
#include "ui/topics/records/fields/comparison_dialog.h"
#include "ui/topics/records/fields/figures_table.h"
#include "ui/topics/records/fields/match_histogram.h"
#include "ui/topics/records/records_tab.h"
#include "ui/topics/records/records_table.h"

#include <QCompleter>
#include <QHeaderView>
#include <QListView>
#include <QSettings>
#include <fmt/format.h>

using namespace Qt::StringLiterals;

namespace {

/// Ten orders an hour. Every tenth has failed, and the total is a string from the 60th on.
std::vector<api::Record> overviewOrders() {
    std::vector<api::Record> orders;
    for (int i = 0; i < 100; ++i) {
        const std::string total = i < 60 ? std::to_string(i) : fmt::format("\"{}\"", i);
        orders.push_back(
            rig::record(0, i, "k",
                        fmt::format(R"({{"id":{},"status":"{}","country":"{}","total":{}}})", i,
                                    i % 10 == 0 ? "failed" : "paid", i % 4 == 0 ? "DE" : "BR", total)));
        orders.back().timestamp_ms = 1'700'006'400'000 + i * 6 * profile::minute_ms;
    }
    return orders;
}

struct OverviewFixture {
    OverviewFixture() {
        tab.resize(1400, 800);
        tab.viewSettings().setUtc(true);
        rig::bringToFront(tab, child<QLineEdit>("recordFilter"));
        answer();
    }

    template <class Widget>
    Widget* child(const char* name = nullptr) {
        return tab.findChild<Widget*>(QString::fromLatin1(name));
    }
    api::ProfileTopic lastProfile() { return context.sent<api::ProfileTopic>().back().second; }
    void answerProfile(const std::vector<api::Record>& records) {
        context.answer(context.sent<api::ProfileTopic>().back().first,
                       profile_response(lastProfile(), records));
    }
    void answer() {
        context.answerSample(orders);
        answerProfile(orders);
    }

    /// Clicks the first line of the Fields panel that starts with the text, or the icon at its end.
    void clickLine(const QString& text, bool onIcon = false) {
        auto* list = child<QListView>("fieldList");
        const auto found = list->model()->match(list->model()->index(0, 0), Qt::DisplayRole, text);
        QVERIFY2(!found.isEmpty(), qPrintable(text));

        const QRect line = list->visualRect(found.first());
        QTest::mouseClick(list->viewport(), Qt::LeftButton, {},
                          onIcon ? QPoint(line.right() - 4, line.center().y()) : line.center());
    }
    QString filter() { return child<QLineEdit>("recordFilter")->text(); }
    QString matchLine() {
        return QString(child<QLabel>("matchCount")->text() + u' ' + child<QLabel>("matchCoverage")->text())
            .replace(ui::format::thinSpace, u' ');
    }

    rig::Context context;
    std::vector<api::Record> orders = overviewOrders();
    ui::RecordsTab tab{*context.cluster, u"orders"_s};
};

} // namespace

class TopicOverviewTest : public QObject {
    Q_OBJECT

private slots:
    void cleanup() { QSettings().clear(); }

    void a_topic_opens_with_its_count_and_telling_columns() {
        OverviewFixture f;
        QCOMPARE(f.matchLine(), u"100 records"_s);

        const QStringList columns = f.child<ui::RecordsTable>()->shownColumns();
        QCOMPARE(columns.last(4), (QStringList{u"$.id"_s, u"$.status"_s, u"$.country"_s, u"$.total"_s}));
        VERIFY_NOT_CONTAINS(columns, u"value"_s);
    }

    void removed_columns_are_not_suggested_again() {
        OverviewFixture f;
        for (const QString& path : QStringList(f.tab.viewSettings().columns()))
            f.tab.viewSettings().removeColumn(path);

        OverviewFixture reopened;
        VERIFY_CONTAINS(reopened.child<ui::RecordsTable>()->shownColumns(), u"value"_s);
        VERIFY_EMPTY(reopened.tab.viewSettings().columns());
    }

    void another_format_gets_other_columns() {
        OverviewFixture f;
        f.tab.viewSettings().choose(ui::TopicViewSettings::value, u"hex"_s);
        VERIFY_CONTAINS(f.child<ui::RecordsTable>()->shownColumns(), u"value"_s);
        QTRY_COMPARE(f.lastProfile().selection.value_format, "hex");
    }

    void a_value_is_written_into_the_filter() {
        OverviewFixture f;
        f.clickLine(u"status"_s);
        f.clickLine(u"failed"_s);
        f.answer();
        QCOMPARE(f.matchLine(), u"10 of 100 records match"_s);

        f.clickLine(u"country"_s);
        f.clickLine(u"DE"_s, true);
        QCOMPARE(f.filter(), uR"($.status == "failed" && $.country != "DE")"_s);
    }

    void a_mark_opens_its_records_from_the_first() {
        OverviewFixture f;
        f.clickLine(u"total"_s);
        f.clickLine(u"First string"_s);
        QCOMPARE(f.filter(), uR"(typeof($.total) == "string")"_s);
        QCOMPARE(f.context.sent<api::ScanRecords>().back().second.start, api::ScanStart(api::FromOldest{}));
    }

    void a_summary_row_opens_its_records_and_the_summary_is_saved() {
        OverviewFixture f;
        f.clickLine(u"country"_s, true);
        QVERIFY(!f.lastProfile().query.wants_fields);
        f.answerProfile(f.orders);

        auto* table = f.child<ui::FiguresTable>();
        VERIFY_STARTS_WITH(table->csv(), "country,Hour,Records\r\nBR,15 Nov 2023 01:00,8\r\n"_ba);
        const ui::RecordsViewState saved = f.tab.state();
        QCOMPARE(ui::recordsViewStateFromJson(toJson(saved)).overview, saved.overview);
        QCOMPARE(saved.overview.splitBy, "$.country");

        emit table->rowActivated(table->model()->index(0, 0));
        f.answer();
        QCOMPARE(f.matchLine(), u"8 of 100 records match"_s);
        QVERIFY(!table->isVisible());

        rig::button(f.tab, u"Back"_s)->click();
        QCOMPARE(f.tab.state().overview, saved.overview);
        QCOMPARE(f.filter(), QString());
    }

    void a_complete_summary_is_sorted_without_reading_again() {
        OverviewFixture f;
        f.child<QPushButton>("showSummary")->click();
        f.answerProfile(f.orders);
        const std::size_t profiles = f.context.sent<api::ProfileTopic>().size();

        auto* table = f.child<ui::FiguresTable>();
        emit table->horizontalHeader()->sectionClicked(0);
        QCOMPARE(table->model()->index(0, 0).data().toString(), u"15 Nov 2023 09:00"_s);
        QCOMPARE(f.context.sent<api::ProfileTopic>().size(), profiles);
    }

    void a_drag_over_the_histogram_narrows_the_time() {
        OverviewFixture f;
        auto* histogram = f.child<ui::MatchHistogram>();
        QTRY_COMPARE_GT(histogram->width(), 500);
        QTest::mousePress(histogram, Qt::LeftButton, {}, histogram->barArea(23).center().toPoint());
        QTest::mouseRelease(histogram, Qt::LeftButton, {}, histogram->barArea(12).center().toPoint());

        const api::ScanRecords selection = f.lastProfile().selection;
        QCOMPARE(selection.start, api::ScanStart(api::FromTime{1'700'006'400'000 + profile::hour_ms}));
        QCOMPARE(selection.until_ms.value(), 1'700'006'400'000 + 2 * profile::hour_ms - 1);
    }

    void esc_keeps_the_figures_and_calls_them_incomplete() {
        OverviewFixture f;
        f.tab.read();
        f.context.answerSample(f.orders);

        const api::RequestId id = f.context.sent<api::ProfileTopic>().back().first;
        api::ProfileResponse partial = profile_response(f.lastProfile(), f.orders);
        partial.scan.finished = false;
        partial.coverage = {.records = 400, .unread = 300};
        f.context.answer(id, partial);
        VERIFY_STARTS_WITH(f.matchLine(), u"100 records · so far, 25 % read"_s);

        QTest::keyClick(f.child<QLineEdit>("recordFilter"), Qt::Key_Escape);
        QCOMPARE(f.context.sent<api::CancelScan>().back().second.scan, id);
        VERIFY_STARTS_WITH(f.matchLine(), u"100 records · incomplete"_s);
    }

    void a_sample_says_how_large_the_topic_is_and_offers_all_of_it() {
        OverviewFixture f;
        f.tab.read();
        api::ProfileResponse sample = profile_response(f.lastProfile(), f.orders);
        sample.coverage = {.records = 40'000'000, .bytes = std::int64_t{9} << 30, .unsampled = 39'999'900};
        f.context.answer(f.context.sent<api::ProfileTopic>().back().first, sample);
        VERIFY_CONTAINS(f.matchLine(), u"sampled from about 40 M records (9 GiB)"_s);

        f.child<QPushButton>("readWholeTopic")->click();
        QVERIFY(!f.lastProfile().sample_records);
    }

    void live_follows_and_a_further_page_reads_no_fields_again() {
        OverviewFixture f;
        f.tab.read();
        api::RecordsResponse page = rig::page(f.orders, true);
        page.next = {{0, 5, 7}};
        f.context.answer(f.context.sent<api::ScanRecords>().back().first, page);
        f.answerProfile(f.orders);

        QTest::keyClick(f.child<QLineEdit>("recordFilter"), Qt::Key_PageDown, Qt::AltModifier);
        QCOMPARE(f.context.sent<api::ScanRecords>().back().second.after, page.next);
        QCOMPARE(f.context.sent<api::ProfileTopic>().size(), 2U);

        f.tab.tail();
        QVERIFY(f.lastProfile().follows);
        QVERIFY(f.lastProfile().query.wants_fields);
    }

    void a_paused_tail_still_gets_its_summary() {
        OverviewFixture f;
        f.tab.tail();
        f.answer();
        f.tab.pause(true);
        f.child<QPushButton>("showSummary")->click();

        const api::RequestId id = f.context.sent<api::ProfileTopic>().back().first;
        QCOMPARE_NE(f.context.sent<api::PauseScan>().back().second.scan, id);
        f.answerProfile(f.orders);
        QCOMPARE(f.context.sent<api::PauseScan>().back().second.scan, id);
    }

    void a_hidden_tab_stops_counting_and_counts_again_when_it_returns() {
        OverviewFixture f;
        f.tab.read();
        const api::RequestId id = f.context.sent<api::ProfileTopic>().back().first;

        f.tab.hide();
        QCOMPARE(f.context.sent<api::CancelScan>().back().second.scan, id);
        f.tab.show();
        QTRY_COMPARE_NE(f.context.sent<api::ProfileTopic>().back().first, id);
    }

    void the_figures_of_a_large_topic_say_when_they_are_older_than_the_table() {
        OverviewFixture f;
        f.tab.read();
        f.context.answerSample(f.orders);
        api::ProfileResponse large = profile_response(f.lastProfile(), f.orders);
        large.scan.bytes_read = 100 << 20;
        f.context.answer(f.context.sent<api::ProfileTopic>().back().first, large);

        f.tab.showSent(0, -1);
        VERIFY_ENDS_WITH(f.matchLine(), u"press F5"_s);
    }

    void the_filter_completes_field_names() {
        OverviewFixture f;
        QTest::keyClicks(f.child<QLineEdit>("recordFilter"), u"$.id > 1 && $.cou"_s);
        QTest::keyClick(f.child<QCompleter>()->popup(), Qt::Key_Tab);
        QCOMPARE(f.filter(), u"$.id > 1 && $.country"_s);
    }

    void a_field_is_compared_with_another_topic() {
        OverviewFixture f;
        f.clickLine(u"id"_s);
        f.clickLine(u"Compare with"_s);
        emit f.child<ui::SearchPopup>()->chosen(u"0/empty"_s);

        std::vector<api::Record> payments;
        for (int id = 2; id < 100; ++id)
            payments.push_back(rig::record(0, id, "k", fmt::format("{{\"order\":{}}}", id)));
        const auto readBoth = [&] {
            f.answerProfile(f.orders);
            QTRY_COMPARE(f.lastProfile().selection.topic, "empty");
            f.answerProfile(payments);
        };
        readBoth();

        // The other topic lacks the field, so its own are offered.
        QTRY_VERIFY(f.lastProfile().query.wants_fields);
        f.answerProfile(payments);
        auto* fields = f.child<ui::ComparisonDialog>()->findChild<ui::SearchPopup*>();
        QCOMPARE(fields->findChild<QListView*>()->model()->index(1, 0).data().toString(), u"order"_s);
        emit fields->chosen(u"$.order"_s);
        readBoth();

        auto* table = f.child<ui::ComparisonDialog>()->findChild<ui::FiguresTable*>();
        QTRY_COMPARE(table->csv(), "id,Records in orders,Records in empty\r\n0,1,0\r\n1,1,0\r\n"_ba);
        emit table->rowActivated(table->model()->index(1, 0));
        QCOMPARE(f.filter(), u"$.id == 1"_s);
    }

    void a_stored_page_of_the_newest_in_log_order_opens_at_the_first_page() {
        base::JsonObject stored = toJson(ui::RecordsViewState{.paging = {.starts = {{{0, 500}}}}});
        stored["scan"].as_object()["start"] = "newest";
        stored.erase("overview");
        QCOMPARE(ui::recordsViewStateFromJson(stored), ui::RecordsViewState());
    }
};

RIPARIUM_TEST(TopicOverviewTest)
#include "topic_overview_test.moc"
