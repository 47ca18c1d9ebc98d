#include "ui/shell/help/about.h"

#include "libraries.h"
#include "ui/core/panes/pane_registry.h"
#include "ui/core/style/icons.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/layouts.h"

#include <QCoreApplication>
#include <QDialog>
#include <QDialogButtonBox>
#include <QGridLayout>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace ui {
namespace {

using namespace Qt::StringLiterals;

struct About {
    Q_DECLARE_TR_FUNCTIONS(ui::About)
};

QDialog* makeInfoDialog(const QString& name, const QString& title, QWidget* over, QVBoxLayout*& column) {
    auto* dialog = new QDialog(over);
    dialog->setObjectName(name);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(title);
    column = new QVBoxLayout(dialog);
    column->setContentsMargins(24, 20, 24, 16);
    column->setSpacing(12);
    return dialog;
}

void finishInfoDialog(QDialog* dialog, QVBoxLayout* column) {
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, dialog);
    buttons->button(QDialogButtonBox::Close)->setText(About::tr("Close"));
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    column->addWidget(buttons);
    dialog->open();
}

} // namespace

void showAbout(QWidget* over) {
    QVBoxLayout* column = nullptr;
    QDialog* dialog = makeInfoDialog(u"about"_s, About::tr("About Riparium"), over, column);
    auto* icon = new QLabel(dialog);
    icon->setPixmap(style::applicationIcon().pixmap(64, 64));
    auto* title = makeLabel(u"Riparium %1"_s.arg(QCoreApplication::applicationVersion()), dialog,
                            style::Text::headline);
    auto* text =
        new QLabel(About::tr("A multi-AZ, Kafka-compatible cluster that runs in this process. Any Kafka "
                             "client on this machine can connect to it.\n\nFree software: GNU General Public "
                             "License, version 3 or later. Apache Kafka and Amazon MSK are trademarks of "
                             "their owners; this program is not affiliated with either."),
                   dialog);
    text->setWordWrap(true);
    text->setMinimumWidth(text->fontMetrics().averageCharWidth() * 60);
    column->addWidget(icon);
    column->addWidget(title);
    column->addWidget(text);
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
    column->addWidget(built);
    column->addLayout(parts);
    column->addStretch(1);
    finishInfoDialog(dialog, column);
}

void showShortcuts(const PaneRegistry& registry, QWidget* over) {
    QVBoxLayout* column = nullptr;
    QDialog* dialog = makeInfoDialog(u"shortcuts"_s, About::tr("Keyboard shortcuts"), over, column);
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
    for (const PaneInfo* pane : registry.panes(PaneArea::page)) line(pane->title, pane->shortcut);
    column->addLayout(grid);
    column->addStretch(1);
    finishInfoDialog(dialog, column);
}

} // namespace ui
