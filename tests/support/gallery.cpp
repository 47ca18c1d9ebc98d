#include "support/gallery.h"

#include "support/painted_text.h"
#include "support/scenes.h"
#include "ui/core/style/colors.h"
#include "ui/core/style/language.h"

#include <QApplication>
#include <QDir>
#include <QFontDatabase>
#include <QLocale>
#include <QPainter>
#include <QTextStream>

using namespace Qt::StringLiterals;

namespace support {
namespace {

using ui::style::Theme;

struct RenderVariant {
    QSize size;
    Theme::Mode mode;
    QString language;
    QString family;

    QString name() const {
        return u"%1x%2-%3-%4-%5"_s.arg(size.width())
            .arg(size.height())
            .arg(mode == Theme::Mode::dark ? u"dark"_s : u"light"_s, language,
                 QString(family).remove(u' ').toLower());
    }
};

constexpr QSize small(1100, 700), large(1440, 900);

/// Each size, theme, language and font occurs in two of the four variants.
std::vector<RenderVariant> contactSheetVariants(const QStringList& families) {
    const QString &plain = families.front(), &fine = families.back();
    return {{small, Theme::Mode::light, u"en"_s, plain},
            {small, Theme::Mode::dark, u"vi"_s, plain},
            {large, Theme::Mode::light, u"vi"_s, fine},
            {large, Theme::Mode::dark, u"en"_s, fine}};
}

void paintSheet(const QDir& folder, const QString& scene, const QStringList& families) {
    constexpr int gap = 16;
    QImage sheet(2 * large.width() + 3 * gap, small.height() + large.height() + 3 * gap,
                 QImage::Format_RGB32);
    sheet.fill(Qt::gray);

    QPainter painter(&sheet);
    int place = 0;
    for (const RenderVariant& look : contactSheetVariants(families)) {
        const int column = place % 2, row = place / 2;
        painter.drawImage(gap + column * (large.width() + gap), gap + row * (small.height() + gap),
                          QImage(folder.filePath(look.name() + u'/' + scene + u".png"_s)));
        ++place;
    }
    painter.end();

    sheet.save(folder.filePath(u"sheets/"_s + scene + u".png"_s));
}

bool isWanted(const QString& scene, const QStringList& wanted) {
    return wanted.isEmpty() ||
           std::any_of(wanted.begin(), wanted.end(), [&](const QString& it) { return scene.startsWith(it); });
}

} // namespace

QStringList fontFamilies() {
    const QString inter = u"Inter"_s;
    return {u"DejaVu Sans"_s, QFontDatabase::hasFamily(inter) ? inter : u"DejaVu Serif"_s};
}

QImage pictureOf(QWidget& window) {
    QImage picture = window.grab().toImage();
    QWidget* dialog = dialogOver(window);
    if (!dialog) return picture;

    QPainter painter(&picture);
    painter.fillRect(picture.rect(), QColor(0, 0, 0, 90));

    const QRect place(
        QPoint((window.width() - dialog->width()) / 2, (window.height() - dialog->height()) / 2),
        dialog->size());
    painter.drawPixmap(place, dialog->grab());
    painter.setPen(QPen(ui::style::colors().textFaint, 1));
    painter.drawRect(place.adjusted(-1, -1, 0, 0));
    return picture;
}

int paintGallery(const QString& to, const QStringList& wanted) {
    const QDir folder(to);
    folder.mkpath(u"sheets"_s);

    const QStringList families = fontFamilies();
    QTextStream out(stdout);
    if (families.back() != "Inter"_L1) out << "Without Inter: install fonts-inter to see both.\n";

    int unreadable = 0;
    for (const Scene& scene : scenes()) {
        const QString name = QLatin1StringView(scene.name);
        if (!isWanted(name, wanted)) continue;

        for (const QString& family : families) {
            for (const QString& language : {u"en"_s, u"vi"_s}) {
                for (const QSize& size : {small, large}) {
                    ui::style::applyLanguage(QLocale(language));
                    WindowFixture fixture({}, family);
                    fixture.window().resize(size);
                    scene.play(fixture);

                    for (const Theme::Mode mode : {Theme::Mode::light, Theme::Mode::dark}) {
                        const RenderVariant look{size, mode, language, family};
                        Theme::instance().setMode(mode);
                        folder.mkpath(look.name());
                        settle(fixture);
                        pictureOf(fixture.window())
                            .save(folder.filePath(look.name() + u'/' + name + u".png"_s), "PNG", 80);
                    }

                    QWidget* dialog = dialogOver(fixture.window());
                    for (const QString& it : unreadableTexts(dialog ? *dialog : fixture.window())) {
                        out << name << ' ' << size.width() << ' ' << language << ' ' << family << ": " << it
                            << '\n';
                        ++unreadable;
                    }
                }
            }
        }

        paintSheet(folder, name, families);
        out.flush();
    }

    return unreadable;
}

} // namespace support
