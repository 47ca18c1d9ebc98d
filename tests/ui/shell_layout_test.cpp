// The sidebar and the bottom panel.

#include "support/scenes.h"
#include "support/test_program.h"
#include "ui/core/widgets/data_table.h"
#include "ui/features/records/records_tab.h"
#include "ui/shell/navigation_row_delegate.h"
#include "ui/shell/sidebar/cluster_switcher.h"
#include "ui/shell/sidebar/page_list.h"
#include "ui/shell/sidebar/sidebar.h"
#include "ui/shell/window_inspector.h"

#include <QDialog>
#include <QDir>
#include <QLabel>
#include <QMenu>
#include <QMenuBar>
#include <QPlainTextEdit>
#include <QRadioButton>
#include <QTabBar>
#include <QTest>

using namespace Qt::StringLiterals;

namespace {

struct ShellLayout : support::WindowFixture {
    ui::ClusterContext& cluster = openRunning();
    ShellLayout() {
        session().replicate();
        session().add_topic("orders", 6, 60'000);
        support::settle(*this);
    }
    ui::PageList& list() { return *find<ui::PageList>("clusterPages"); }
    QTreeWidgetItem* row(const QString& title) {
        return list().findItems(title, Qt::MatchExactly | Qt::MatchRecursive).value(0);
    }
    const ui::Location& location() { return window().navigator().current(); }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) {
        QTest::keyClick(window().focusWidget(), key, modifiers);
    }
    bool hasFocusIn(const QWidget& area) { return area.isAncestorOf(window().focusWidget()); }
};

} // namespace

class ShellLayoutTest : public QObject {
    Q_OBJECT
private slots:
    void the_sidebar_lists_the_current_clusters_pages() {
        ShellLayout f;
        const QStringList pages = f.list().pages();
        QCOMPARE(f.row(u"Topics"_s)->data(0, ui::NavigationRowDelegate::trailing).toString(), u"1"_s);
        f.open("single", u"second"_s);
        QCOMPARE(f.list().pages(), pages);
        QCOMPARE(f.row(u"Topics"_s)->data(0, ui::NavigationRowDelegate::trailing).toString(), QString());
        QCOMPARE(f.window().sidebar().switcher().summary().count(u"1 more"_s), 1);
    }
    void pages_that_need_a_missing_capability_are_not_listed() {
        ShellLayout f;
        QVERIFY(!f.row(u"AWS"_s)->isHidden());

        api::ClusterRow row = f.cluster.bridge().cluster();
        row.capabilities.local_cluster = false;
        f.session().feed().put(row);
        f.cluster.bridge().drainNow();
        VERIFY_CONTAINS(f.list().pages(), u"topics"_s);
        QVERIFY(f.row(u"AWS"_s)->isHidden());

        // The entry stays for its other tabs.
        emit f.list().itemClicked(f.row(u"Clients"_s), 0);
        QCOMPARE(f.find<QTabBar>("pageTabs")->count(), 3);
        QCOMPARE(f.window().registry().pane(f.location().page)->title, u"Load generators"_s);
    }
    void the_sidebar_fits_at_1100_by_700() {
        ShellLayout f;
        f.window().resize(1100, 700);
        support::settle(f);
        QCOMPARE_LE(f.list().pages().size(), 18);
        VERIFY_CONTAINS(f.list().viewport()->rect(), f.list().visualItemRect(f.row(u"AWS account"_s)));
    }
    void related_pages_are_tabs_that_work_by_keyboard() {
        ShellLayout f;
        QVERIFY(QTest::qWaitForWindowActive(&f.window()));
        auto* tabs = f.find<QTabBar>("pageTabs");

        f.cluster.go(u"quotas"_s);
        QVERIFY(tabs->isVisible());
        QVERIFY(f.row(u"Clients"_s)->isSelected());

        f.press(Qt::Key_F6, Qt::ControlModifier);
        QCOMPARE(f.location().page, u"wire"_s);

        tabs->setFocus();
        f.press(Qt::Key_Left);
        f.press(Qt::Key_Left);
        QCOMPARE(f.location().page, u"transactions"_s);

        f.window().navigator().back();
        QCOMPARE(tabs->tabText(tabs->currentIndex()), u"Quotas"_s);

        f.cluster.go(u"topic"_s, {u"orders"_s});
        QVERIFY(tabs->isHidden());
    }
    void the_warning_of_a_tab_shows_on_its_sidebar_entry() {
        ShellLayout f;
        api::ClusterRow row = f.cluster.bridge().cluster();
        row.watch.alarms.emplace_back();
        f.session().feed().put(row);
        f.cluster.bridge().drainNow();
        QCOMPARE(f.row(u"Dashboards"_s)->data(0, ui::NavigationRowDelegate::trailing).toString(), u"⚠ 1"_s);
    }
    void export_offers_every_format_and_starts_the_chosen_one() {
        ShellLayout f;
        f.cluster.run(u"cluster.export"_s);

        auto* dialog = f.find<QDialog>("exportFormats");
        QCOMPARE(dialog->windowTitle(), u"Export "_s + f.cluster.name());
        QCOMPARE(dialog->findChildren<QRadioButton*>().size(), 4);
        QVERIFY(f.find<QRadioButton>("document.export")->isChecked());
        QVERIFY(!f.find<QRadioButton>("cluster.exportKafka")->isEnabled());

        f.find<QRadioButton>("msk.export")->click();
        QTest::keyClick(dialog, Qt::Key_Return);
        QCOMPARE(f.location().page, u"msk"_s);
    }
    void no_menu_has_more_than_12_items() {
        ShellLayout f;
        for (std::int32_t id = 4; id <= 30; ++id) f.session().feed().put(api::BrokerRow{.id = id, .az = "a"});
        f.cluster.bridge().drainNow();

        for (const QAction* title : f.window().menuBar()->actions()) emit title->menu()->aboutToShow();
        for (const QMenu* menu : f.window().menuBar()->findChildren<QMenu*>()) {
            const auto isItem = [](const QAction* it) { return it->isVisible() && !it->isSeparator(); };
            FOR_CASE(qPrintable(menu->title()),
                     QCOMPARE_LE(std::ranges::count_if(menu->actions(), isItem), 12));
        }

        QVERIFY(std::ranges::any_of(f.window().findChildren<QMenu*>(), [](const QMenu* it) {
            return it->title() == u"Broker 21 – Broker 30" && it->actions().size() == 10;
        }));

        const auto file = f.find<QMenu>("menu.file")->actions();
        QCOMPARE(file.front()->objectName(), u"cluster.new"_s);
        QCOMPARE(file.back()->objectName(), u"app.quit"_s);
    }
    void the_switcher_changes_the_cluster_and_keeps_the_page() {
        ShellLayout f;
        f.open("single", u"second"_s).go(u"quotas"_s);
        QVERIFY(QTest::qWaitForWindowActive(&f.window()));

        f.press(Qt::Key_K, Qt::ControlModifier | Qt::ShiftModifier);
        auto* menu = f.find<QMenu>("clusterSwitcherMenu");
        QVERIFY(menu);
        VERIFY_CONTAINS(menu->actions(), f.find<QAction>("cluster.new"));

        QTest::keyClick(menu, Qt::Key_Down);
        QTest::keyClick(menu, Qt::Key_Return);
        QCOMPARE(f.window().currentCluster(), &f.cluster);
        QCOMPARE(f.location().page, u"quotas"_s);
    }
    void the_switcher_stays_short_with_many_clusters() {
        ShellLayout f;
        for (int i = 0; i < 6; ++i) f.open("single", u"c%1"_s.arg(i));
        QVERIFY(QTest::qWaitForWindowActive(&f.window()));
        f.press(Qt::Key_K, Qt::ControlModifier | Qt::ShiftModifier);
        auto* menu = f.find<QMenu>("clusterSwitcherMenu");
        QCOMPARE_LE(std::ranges::count(menu->actions(), false, &QAction::isSeparator), 12);
        menu->close();
    }
    void the_sidebar_works_by_keyboard_and_remembers_collapsed_sections() {
        ShellLayout f;
        f.cluster.go(u"topics"_s);
        QVERIFY(QTest::qWaitForWindowActive(&f.window()));
        QVERIFY(f.hasFocusIn(*f.window().pageArea()));
        f.press(Qt::Key_F6);
        QVERIFY(f.hasFocusIn(f.window().inspector()));
        f.press(Qt::Key_F6);
        QVERIFY(f.list().hasFocus());
        f.press(Qt::Key_Down);
        QCOMPARE_NE(f.location().page, "topics"_L1);
        QVERIFY(f.list().hasFocus());
        f.press(Qt::Key_Up);
        f.press(Qt::Key_Return);
        QCOMPARE(f.location().page, u"topics"_s);
        QVERIFY(f.hasFocusIn(*f.window().pageArea()));

        f.cluster.go(u"home"_s);
        f.list().setFocus();
        f.list().setCurrentItem(f.row(u"Topics"_s));
        f.press(Qt::Key_Left);
        f.press(Qt::Key_Left);
        f.renewWindow();
        QVERIFY(!f.row(u"Data"_s)->isExpanded());
        f.cluster.go(u"topic"_s, {u"orders"_s});
        QVERIFY(f.row(u"Data"_s)->isExpanded());
        QVERIFY(f.row(u"Workspace"_s)->isSelected());
    }
    void the_panel_collapses_to_its_tabs_and_remembers_its_state() {
        ShellLayout f;
        QVERIFY(QTest::qWaitForWindowActive(&f.window()));
        const int collapsed = f.window().inspector().height();
        QCOMPARE_LT(collapsed, 3 * f.window().fontMetrics().height());

        auto* tabs = f.find<QTabBar>("panelTabs");
        QTest::mouseClick(tabs, Qt::LeftButton, {}, tabs->tabRect(1).center());
        QTRY_COMPARE_GT(f.window().inspector().height(), 4 * collapsed);

        f.renewWindow();
        QVERIFY(f.window().inspector().isVisible());
        QCOMPARE(f.window().inspector().currentPane(), u"timeline"_s);

        QVERIFY(QTest::qWaitForWindowActive(&f.window()));
        f.window().inspector().reveal(u"timeline"_s);
        QVERIFY(f.hasFocusIn(f.window().inspector()));

        f.press(Qt::Key_J, Qt::ControlModifier);
        QTRY_COMPARE(f.window().inspector().height(), collapsed);
        QVERIFY(f.hasFocusIn(*f.window().pageArea()));
    }
    void a_problem_is_counted_but_does_not_replace_the_tab_in_use() {
        ShellLayout f;
        f.window().inspector().reveal(u"timeline"_s);
        f.cluster.bridge().submit(api::CutAz{"b"});
        QTRY_VERIFY(f.find<QTabBar>("panelTabs")->tabText(0).back().isDigit());
        QCOMPARE(f.window().inspector().currentPane(), u"timeline"_s);
        QVERIFY(!f.find<QLabel>("latestEvent")->text().isEmpty());
    }
    void produce_shows_five_lines_of_the_value_at_1100_by_700() {
        ShellLayout f;
        f.window().resize(1100, 700);
        for (const ui::PaneInfo* visited : f.window().registry().panes(ui::PaneArea::page))
            f.cluster.go(visited->id);

        f.cluster.go(u"topic"_s, {u"orders"_s, u"records"_s});
        f.cluster.run(u"produce.show"_s);
        support::settle(f);

        const auto* value = qobject_cast<QPlainTextEdit*>(f.window().focusWidget());
        QVERIFY(value);
        QCOMPARE(value->accessibleName(), "Value"_L1);
        QCOMPARE_GE(value->viewport()->visibleRegion().boundingRect().height(),
                    5 * value->fontMetrics().lineSpacing());
    }
    void ten_records_are_visible_at_1100_by_700_with_the_panel_open() {
        ShellLayout f;
        f.window().resize(1100, 700);
        f.cluster.go(u"topic"_s, {u"orders"_s, u"records"_s});
        auto* table = f.window().findChild<ui::RecordsTab*>()->findChild<ui::DataTable*>();
        QTRY_COMPARE_GE(table->model()->rowCount(), 10);

        const auto visibleRows = [table] {
            return table->viewport()->visibleRegion().boundingRect().height() / table->rowHeight(0);
        };

        for (const bool selected : {false, true}) {
            for (const QString& tab : {u"problems"_s, u"timeline"_s}) {
                if (selected) table->setCurrentIndex(table->model()->index(0, 0));
                f.window().inspector().reveal(tab);
                support::settle(f);

                QCOMPARE(f.window().size(), QSize(1100, 700));
                QCOMPARE_GE(f.window().inspector().height(), 160);
                QTRY_VERIFY2(visibleRows() >= 10, qPrintable(u"%1: %2 rows"_s.arg(tab).arg(visibleRows())));
            }
        }
    }
    void opening_the_data_folder_of_an_open_cluster_returns_that_cluster() {
        support::WindowFixture f;
        ui::ClusterContext& cluster = f.open();

        const QString link = f.dir().filePath(u"link"_s);
        QVERIFY(QDir().mkpath(cluster.dataDir()));
        QVERIFY(QFile::link(cluster.dataDir(), link));

        for (const QString& path : QStringList{cluster.dataDir(), link}) {
            f.documents[path] = cluster.layout();
            QCOMPARE(f.window().openClusters().open(path), &cluster);
        }
    }
};

RIPARIUM_TEST(ShellLayoutTest)
#include "shell_layout_test.moc"
