// Previews the window over a scripted session, without an engine.
//   riparium_look [SCENE] [light|dark] [WIDTHxHEIGHT] [PICTURE.png]   Show one scene or save it.
//   riparium_look --all FOLDER [PREFIX ...]   Render all variants of the matching scenes.
// LOOK_LOCALE=vi selects Vietnamese. The scenes are defined in support/scenes.cpp.

#include "support/gallery.h"
#include "support/offscreen.h"
#include "support/scenes.h"
#include "ui/core/style/language.h"

#include <QApplication>
#include <QLocale>
#include <QTextStream>
#include <QTimer>
#include <cstring>

using namespace Qt::StringLiterals;

namespace {

int showScene(const QStringList& args) {
    const QString wanted = args.value(1, u"home"_s);

    const auto& all = support::scenes();
    const auto scene = std::find_if(all.begin(), all.end(),
                                    [&](const auto& it) { return wanted == QLatin1StringView(it.name); });
    if (scene == all.end()) {
        QTextStream out(stderr);
        out << "No such scene. There are:";
        for (const support::Scene& it : all) out << ' ' << it.name;
        out << '\n';
        return 2;
    }

    ui::style::applyLanguage(QLocale(qEnvironmentVariable("LOOK_LOCALE", u"en"_s)));
    support::WindowFixture fixture;
    fixture.clock.release();
    ui::style::Theme::instance().setMode(args.value(2) == "dark"_L1 ? ui::style::Theme::Mode::dark
                                                                    : ui::style::Theme::Mode::light);
    const QStringList size = args.value(3, u"1440x900"_s).split(u'x');
    fixture.window().resize(size.value(0).toInt(), size.value(1).toInt());

    scene->play(fixture);
    support::settle(fixture);
    if (args.size() > 4) return support::pictureOf(fixture.window()).save(args.at(4)) ? 0 : 1;

    QTimer second;
    QObject::connect(&second, &QTimer::timeout, &fixture.window(), [&] {
        if (!fixture.sessions().empty()) fixture.session().tick();
    });
    second.start(1000);
    return QApplication::exec();
}

} // namespace

int main(int argc, char** argv) {
    const bool all = argc > 2 && std::strcmp(argv[1], "--all") == 0;
    if (all || argc > 4) support::useOffscreen({1920, 1080});
    QApplication app(argc, argv);
    const QStringList args = QApplication::arguments();
    if (!all) return showScene(args);
    const int unreadable = support::paintGallery(args.at(2), args.mid(3));
    QTextStream(stdout) << unreadable << " texts cannot be read\n";
    return unreadable == 0 ? 0 : 1;
}
