// The page about Kafka compatibility.

#include "support/test_program.h"
#include "support/window_fixture.h"
#include "ui/shell/help/fidelity_page.h"

#include <QLineEdit>
#include <QTextBrowser>

using namespace Qt::StringLiterals;

class FidelityTest : public QObject {
    Q_OBJECT
private slots:
    void lists_requests_clients_and_differences_and_can_be_searched() {
        support::WindowFixture f;
        f.window().navigator().go({QString(), u"fidelity"_s, {}});
        auto* page = f.window().findChild<ui::FidelityPage*>();
        QVERIFY(page);
        const auto& text = *page->findChild<QTextBrowser*>();
        for (const QString& word : {u"JoinGroup"_s, u"kafkajs"_s, u"min.insync.replicas"_s})
            QVERIFY2(text.toPlainText().contains(word), qPrintable(word));
        VERIFY_NOT_CONTAINS(text.toPlainText(), u"<!--"_s);

        QVERIFY(page->find());
        auto* words = page->findChild<QLineEdit*>();
        QTest::keyClicks(words, u"groups"_s);
        const int first = text.textCursor().selectionStart();
        QCOMPARE(text.textCursor().selectedText().toLower(), u"groups"_s);
        QTest::keyClick(words, Qt::Key_Return);
        QCOMPARE_GT(text.textCursor().selectionStart(), first);
        words->selectAll();
        QTest::keyClicks(words, u"kafkajs"_s);
        QCOMPARE(text.textCursor().selectedText(), u"kafkajs"_s);
    }
};

RIPARIUM_TEST(FidelityTest)
#include "fidelity_test.moc"
