#include "ui/shell/help/about.h"

#include "libraries.h"
#include "ui/core/panes/dialog_frame.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/panes/pane_registry.h"
#include "ui/core/style/icons.h"
#include "ui/core/widgets/layouts.h"

#include <QCoreApplication>

namespace ui {
namespace {

using namespace Qt::StringLiterals;

struct About {
    Q_DECLARE_TR_FUNCTIONS(ui::About)
};

} // namespace

void showAbout(QWidget* over) {
    auto* dialog = withName(new DialogFrame(About::tr("About Riparium"), {}, over), "about");

    auto* icon = new QLabel(dialog);
    icon->setPixmap(style::applicationIcon().pixmap(40, 40));
    auto* title = makeLabel(u"Riparium %1"_s.arg(QCoreApplication::applicationVersion()), dialog,
                            style::Text::headline);
    dialog->body().addLayout(lineOf({icon, title}, {}));

    dialog->addText(
        About::tr("A multi-AZ, Kafka-compatible cluster that runs in this process. Any Kafka "
                  "client on this machine can connect to it.\n\nFree software: GNU General Public "
                  "License, version 3 or later. Apache Kafka and Amazon MSK are trademarks of "
                  "their owners; this program is not affiliated with either."));

    auto* parts = new QGridLayout;
    parts->setVerticalSpacing(2);
    for (int place = 0; const QString& cell : QStringLiteral(RIPARIUM_LIBRARIES).split(u'|')) {
        auto* label = new QLabel(cell, dialog);
        style::styleLabel(label, style::Text::caption,
                          place % 3 == 0 ? style::Tone::normal : style::Tone::muted);
        parts->addWidget(label, place / 3, place % 3);
        ++place;
    }

    auto* built = makeLabel(About::tr("Built with"), dialog, style::Text::strong);
    dialog->body().addWidget(built);
    dialog->body().addLayout(parts);
    dialog->openStandalone();
}

void showShortcuts(const PaneRegistry& registry, QWidget* over) {
    auto* dialog = withName(new DialogFrame(About::tr("Keyboard shortcuts"), {}, over), "shortcuts");

    auto* grid = new QGridLayout;
    grid->setHorizontalSpacing(24);
    grid->setVerticalSpacing(6);

    int row = 0;
    const auto line = [&](const QString& title, const QKeySequence& keys) {
        if (keys.isEmpty()) return;
        auto* key =
            makeLabel(keys.toString(QKeySequence::NativeText), dialog, style::Text::mono, style::Tone::muted);
        grid->addWidget(new QLabel(title, dialog), row, 0);
        grid->addWidget(key, row++, 1);
    };

    for (const ActionInfo& action : registry.actions()) line(action.title, action.shortcut);
    for (const PaneArea area : {PaneArea::page, PaneArea::inspector})
        for (const PaneInfo* pane : registry.panes(area)) line(pane->title, pane->shortcut);

    dialog->body().addLayout(grid);
    dialog->openStandalone();
}

} // namespace ui
