// The user guide: its links, the topic of each pane, and its window.

#include "support/test_program.h"
#include "support/window_fixture.h"
#include "ui/core/help/guide_browser.h"
#include "ui/core/help/guide_window.h"
#include "ui/core/help/help_actions.h"
#include "ui/core/style/colors.h"

#include <QDir>
#include <QLineEdit>
#include <QScrollBar>
#include <QTabWidget>
#include <QTextBlock>
#include <QToolButton>
#include <QTreeWidget>

using namespace Qt::StringLiterals;

class GuideTest : public QObject {
    Q_OBJECT

    std::vector<ui::GuideSection> guide_;

    static ui::GuideLink at(const QString& href) { return ui::resolveGuideLink(ui::guideIndex().file, href); }

    qsizetype sectionsAt(const ui::GuideLink& link) const {
        return std::ranges::count(guide_, link, &ui::GuideSection::link);
    }

    static QList<QTextCharFormat> formatsIn(const QTextDocument& document) {
        QList<QTextCharFormat> formats;
        for (QTextBlock block = document.begin(); block.isValid(); block = block.next())
            for (const auto& range : block.textFormats()) formats << range.format;
        return formats;
    }

    /// Tries more areas than PaneArea has, so that a new area is covered too.
    static std::vector<const ui::PaneInfo*> allPanes(const ui::PaneRegistry& registry) {
        std::vector<const ui::PaneInfo*> panes;
        for (int area = 0; area < 16; ++area)
            std::ranges::copy(registry.panes(static_cast<ui::PaneArea>(area)), std::back_inserter(panes));
        return panes;
    }

    static QString textAtTop(const ui::GuideBrowser& browser) {
        return browser.cursorForPosition({30, 8}).block().text();
    }

private slots:
    void initTestCase() { guide_ = ui::loadGuide(); }

    void every_pane_has_a_topic() {
        support::WindowFixture f;
        int panes = 0;
        for (const ui::PaneInfo* pane : allPanes(f.window().registry())) {
            QVERIFY2(pane->help, qPrintable(pane->id));
            FOR_CASE(pane->help, QCOMPARE(sectionsAt(at(QString::fromUtf8(pane->help))), 1));
            for (const auto& [tab, href] : pane->tabHelp)
                FOR_CASE(href, QCOMPARE(sectionsAt(at(QString::fromUtf8(href))), 1));
            ++panes;
        }

        QCOMPARE_GT(panes, 20);
    }

    void the_topics_of_dialogs_exist() {
        for (const QString& name : {u"external-clusters"_s, u"cluster-documents"_s, u"migration"_s})
            FOR_CASE(qPrintable(name), QCOMPARE(sectionsAt(ui::helpTopic(name)), 1));
    }

    void the_index_lists_every_file() {
        const QStringList files = QDir(at(u"."_s).file).entryList();
        QCOMPARE_GT(files.size(), 10);
        for (const QString& file : files) FOR_CASE(qPrintable(file), QCOMPARE(sectionsAt(at(file)), 1));
    }

    void every_link_anchor_and_picture_resolves() {
        int links = 0, pictures = 0;
        for (const ui::GuideSection& section : guide_) {
            if (section.level != 1) continue;

            const QString& file = section.link.file;
            QTextDocument document;
            document.setMarkdown(ui::readGuideFile(file));
            FOR_CASE(qPrintable(file), QCOMPARE(document.begin().blockFormat().headingLevel(), 1));

            for (const QString& href : ui::linksIn(document)) {
                FOR_CASE(qPrintable(file + u": "_s + href),
                         QCOMPARE(sectionsAt(ui::resolveGuideLink(file, href)), 1));
                ++links;
            }

            for (const QTextCharFormat& format : formatsIn(document)) {
                if (!format.isImageFormat()) continue;
                const QString name = format.toImageFormat().name();
                QVERIFY2(!QImage(ui::resolveGuideLink(file, name).file).isNull(), qPrintable(name));
                ++pictures;
            }
        }

        QCOMPARE_GT(links, 50);
        QCOMPARE_GT(pictures, 0);
    }

    void every_shortcut_of_the_window_is_listed() {
        support::WindowFixture f;
        const QString listed = ui::readGuideFile(at(u"keyboard.md"_s).file);
        QList<QKeySequence> shortcuts;
        for (const ui::ActionInfo& action : f.window().registry().actions()) shortcuts << action.shortcut;
        for (const ui::PaneInfo* pane : allPanes(f.window().registry())) shortcuts << pane->shortcut;
        for (const QKeySequence& keys : std::as_const(shortcuts)) {
            QVERIFY2(keys.isEmpty() || listed.contains(u"| %1 |"_s.arg(keys.toString())),
                     qPrintable(keys.toString()));
        }
    }

    void f1_opens_the_topic_of_the_current_tab_and_keeps_the_page() {
        support::WindowFixture f;
        f.openRunning().go(u"acls"_s);
        f.window().activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&f.window()));

        QTest::keyClick(&f.window(), Qt::Key_F1);
        auto* guide = f.window().findChild<ui::GuideWindow*>();
        QVERIFY(guide);
        QVERIFY(guide->isVisible());
        QTRY_COMPARE(textAtTop(*guide->findChild<ui::GuideBrowser*>()), u"Control access with ACLs"_s);
        QCOMPARE(guide->findChild<QTreeWidget*>()->currentItem()->text(0), u"Control access with ACLs"_s);
        QCOMPARE(f.window().navigator().current().page, u"acls"_s);

        QCOMPARE(ui::GuideWindow::showFor(&f.window(), ui::guideIndex()), guide);
    }

    void f1_in_the_inspector_opens_the_topic_of_its_pane() {
        support::WindowFixture f;
        f.openRunning();
        f.window().activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&f.window()));

        ui::showInInspector(&f.window(), u"problems"_s);
        QTest::keyClick(&f.window(), Qt::Key_F1);
        auto* guide = f.window().findChild<ui::GuideWindow*>();
        QVERIFY(guide);
        QCOMPARE(guide->current().anchor, u"see-what-happened"_s);
    }

    void the_topic_follows_the_tab_that_the_user_selects() {
        support::WindowFixture f;
        ui::ClusterContext& cluster = f.openRunning();
        f.session().add_topic("orders", 3, 10);
        cluster.bridge().drainNow();

        const auto anchorsOfTabs = [&](const QString& page, const QStringList& path) {
            cluster.go(page, path);
            QStringList anchors;
            for (auto* tabs : f.window().findChildren<QTabWidget*>()) {
                for (int tab = 0; tabs->isVisible() && tab < tabs->count(); ++tab) {
                    tabs->setCurrentIndex(tab);
                    anchors << ui::paneHelp(f.window().registry().pane(page), f.window()).anchor;
                }
            }

            anchors.removeDuplicates();
            return anchors;
        };

        QCOMPARE(anchorsOfTabs(u"topic"_s, {u"orders"_s}),
                 QStringList({u"read-records"_s, u"inspect-a-topic"_s, u"configure-a-topic"_s,
                              u"watch-the-tiers-in-the-window"_s, u"control-access-with-acls"_s}));
    }

    void back_returns_to_where_a_link_was_followed() {
        support::WindowFixture f;
        auto* guide = ui::GuideWindow::showFor(&f.window(), at(u"security.md"_s));
        auto* browser = guide->findChild<ui::GuideBrowser*>();
        auto* back = guide->findChild<QToolButton*>(u"guideBack"_s);
        QVERIFY(!back->isEnabled());

        browser->verticalScrollBar()->setValue(900);
        emit browser->anchorClicked(QUrl(u"records.md#read-records"_s));
        QCOMPARE(textAtTop(*browser), u"Read records"_s);

        back->click();
        QCOMPARE(guide->current(), at(u"security.md"_s));
        QCOMPARE(browser->verticalScrollBar()->value(), 900);

        guide->findChild<QToolButton*>(u"guideForward"_s)->click();
        QCOMPARE(textAtTop(*browser), u"Read records"_s);
    }

    void search_finds_sections_of_other_topics_and_highlights_the_words() {
        support::WindowFixture f;
        auto* guide = ui::GuideWindow::showFor(&f.window(), ui::guideIndex());
        auto* search = guide->findChild<QLineEdit*>();
        const auto* list = guide->findChild<QTreeWidget*>();
        const int topics = list->topLevelItemCount();

        QTest::keyClicks(search, u"OFFSETS reset"_s);
        QTest::keyClick(search, Qt::Key_Return);
        QCOMPARE(guide->current(), at(u"groups.md#reset-offsets"_s));
        QVERIFY(guide->isVisible());
        QVERIFY(!guide->findChild<ui::GuideBrowser*>()->extraSelections().isEmpty());

        QTest::keyClicks(search, u" xyzzy"_s);
        QCOMPARE(list->topLevelItemCount(), 0);
        QTest::keyClick(search, Qt::Key_Return);

        search->clear();
        QCOMPARE(list->topLevelItemCount(), topics);
    }

    void pictures_fit_the_window_and_links_follow_the_theme() {
        support::WindowFixture f;
        auto* guide = ui::GuideWindow::showFor(&f.window(), at(u"records.md"_s));
        const auto* browser = guide->findChild<ui::GuideBrowser*>();
        guide->resize(760, 500);

        for (const auto mode : {ui::style::Theme::Mode::dark, ui::style::Theme::Mode::light}) {
            ui::style::Theme::instance().setMode(mode);
            int pictures = 0;
            for (const QTextCharFormat& format : formatsIn(*browser->document())) {
                if (!format.anchorHref().isEmpty())
                    QCOMPARE(format.foreground().color(), ui::style::colors().accent);

                if (!format.isImageFormat()) continue;
                const qreal width = format.toImageFormat().width();
                QCOMPARE_GT(width, 200);
                QCOMPARE_LT(width, browser->viewport()->width());
                ++pictures;
            }

            QCOMPARE(pictures, 1);
        }
    }
};

RIPARIUM_TEST(GuideTest)
#include "guide_test.moc"
