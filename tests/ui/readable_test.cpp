#include "support/gallery.h"
#include "support/painted_text.h"
#include "support/scenes.h"
#include "support/test_program.h"
#include "ui/core/style/language.h"

#include <QLabel>
#include <QScopeGuard>

using namespace Qt::StringLiterals;

/// Whatever the window paints must be readable in each language, with a narrow and with a wide font.
class ReadableTest : public QObject {
    Q_OBJECT
private slots:
    void clipped_or_overlapping_text_is_detected() {
        QWidget window;
        auto* label = new QLabel(u"Under-replicated"_s, &window);
        window.resize(300, 60);
        window.show();
        label->adjustSize();
        QCOMPARE(support::unreadableTexts(window), QStringList());
        label->setFixedWidth(label->width() - 8);
        QCOMPARE(support::unreadableTexts(window).size(), 1);
    }
    void every_text_of_the_window_is_readable_data() {
        QTest::addColumn<int>("scene");
        QTest::addColumn<QString>("language");
        QTest::addColumn<QString>("family");

        // The default test uses the wide font, and ui/readable_second_font the other one.
        const bool secondFont = qEnvironmentVariableIsSet("RIPARIUM_SECOND_FONT");
        const QString family = support::fontFamilies().at(secondFont ? 1 : 0);
        for (const QString& language : {u"en"_s, u"vi"_s}) {
            for (std::size_t i = 0; i < support::scenes().size(); ++i) {
                QTest::addRow("%s, %s, %s", support::scenes()[i].name, qPrintable(language),
                              qPrintable(family))
                    << static_cast<int>(i) << language << family;
            }
        }
    }
    void every_text_of_the_window_is_readable() {
        QFETCH(const int, scene);
        QFETCH(const QString, language);
        QFETCH(const QString, family);

        ui::style::applyLanguage(QLocale(language));
        const auto speakEnglish = qScopeGuard([] { ui::style::applyLanguage(QLocale(QLocale::English)); });

        support::WindowFixture fixture({}, family);
        fixture.window().resize(1100, 700);
        support::scenes()[static_cast<std::size_t>(scene)].play(fixture);
        support::settle(fixture);

        QWidget* dialog = support::dialogOver(fixture.window());
        const QStringList found = support::unreadableTexts(dialog ? *dialog : fixture.window());
        QVERIFY2(found.isEmpty(), qPrintable(found.join(u'\n')));
    }
};

RIPARIUM_TEST(ReadableTest)
#include "readable_test.moc"
