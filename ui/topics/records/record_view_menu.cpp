#include "ui/topics/records/record_view_menu.h"

#include "platform/decoder_command.h"
#include "ui/core/panes/dialog_frame.h"
#include "ui/core/style/format.h"
#include "ui/topics/records/format_text.h"

#include <QActionGroup>
#include <QCoreApplication>
#include <QFileInfo>
#include <QMenu>
#include <QPointer>

namespace ui {
namespace {

using serde::Format;
using Part = TopicViewSettings::Part;

struct RecordViewMenu {
    Q_DECLARE_TR_FUNCTIONS(ui::RecordViewMenu)
};

void choose(TopicViewSettings* reading, Part part, const QString& spec, QWidget* window) {
    const QString problem = reading->choose(part, spec);
    if (!problem.isEmpty()) showMessageBox(window, RecordViewMenu::tr("This schema cannot be used"), problem);
}

void addFormat(QMenu* menu, QActionGroup* group, TopicViewSettings* reading, Part part, Format format) {
    const serde::Decoder& now = reading->decoder(part);
    QAction* action = menu->addAction(formatName(format));
    action->setCheckable(true);
    action->setChecked(now.format() == format);
    group->addAction(action);

    QObject::connect(action, &QAction::triggered, reading, [reading, part, format] {
        const std::string_view word = name(format);
        reading->choose(part, format == Format::automatic
                                  ? QString()
                                  : QString::fromLatin1(word.data(), static_cast<qsizetype>(word.size())));
    });
}

/// Adds a format that the user describes in a dialog.
void addPromptedFormat(QMenu* menu, QActionGroup* group, const QString& text, bool isChosen,
                       TopicViewSettings* reading, const std::function<void()>& prompt) {
    QAction* action = menu->addAction(text);
    action->setCheckable(true);
    action->setChecked(isChosen);
    group->addAction(action);
    QObject::connect(action, &QAction::triggered, reading, prompt);
}

void promptForEncoding(TopicViewSettings* reading, Part part, QWidget* window) {
    auto* dialog = new DialogFrame(formatName(Format::encoding), {}, window);

    const serde::Decoder& now = reading->decoder(part);
    QLineEdit* encoding = dialog->form().addLine(
        RecordViewMenu::tr("Encoding"), now.format() == Format::encoding ? qt(now.spec()) : QString(),
        QStringLiteral("windows-1252"));
    dialog->form().addRule(encoding, [encoding] {
        const std::string spec = encoding->text().trimmed().toStdString();
        const bool isEncoding =
            !spec.contains(':') && !serde::find_format(spec) && serde::Decoder::from_spec(spec);
        return isEncoding
                   ? QString()
                   : RecordViewMenu::tr("Use a name such as latin1, windows-1252, utf-16le or shift_jis.");
    });

    dialog->setSubmit(RecordViewMenu::tr("Decode"),
                      [=] { dialog->finish(reading->choose(part, encoding->text().trimmed())); });
    QObject::connect(reading, &QObject::destroyed, dialog, &QDialog::reject);
    dialog->openStandalone();
}

void promptForCommand(TopicViewSettings* reading, Part part, QWidget* window) {
    auto* dialog = new DialogFrame(
        formatName(Format::command),
        RecordViewMenu::tr(
            "The command runs with your permissions. It must answer each line of base64 with one "
            "line of JSON or text, and flush its output. All topics share one command."),
        window);

    QLineEdit* command =
        dialog->form().addLine(RecordViewMenu::tr("Shell command"), qt(platform::saved_decoder_command()),
                               QStringLiteral("python3 ~/decode.py"));
    command->setFont(style::font(style::Text::mono));
    dialog->form().addRule(command, [command] {
        return command->text().trimmed().isEmpty() ? RecordViewMenu::tr("Enter a command.") : QString();
    });

    dialog->setSubmit(RecordViewMenu::tr("Decode"), [=] {
        const auto saved = platform::save_decoder_command(command->text().trimmed().toStdString());
        dialog->finish(saved ? reading->choose(part, qt(name(Format::command))) : qt(saved.error().detail));
    });
    QObject::connect(reading, &QObject::destroyed, dialog, &QDialog::reject);
    dialog->openStandalone();
}

/// Adds the current schema, if any, and an action to choose another.
void addSchemaFormat(QMenu* menu, QActionGroup* group, TopicViewSettings* reading, Part part, Format format,
                     QWidget* window) {
    const serde::Decoder& now = reading->decoder(part);
    const QString spec = qt(now.spec());

    if (now.format() == format) {
        const QString file = spec.section(u':', 1).section(u'#', 0, 0);
        QAction* action =
            menu->addAction(QStringLiteral("%1: %2").arg(formatName(format), QFileInfo(file).fileName()));

        action->setCheckable(true);
        action->setChecked(true);
        action->setToolTip(file);
        group->addAction(action);
    }

    const std::vector<std::string> messages =
        now.format() == format ? now.messages() : std::vector<std::string>();
    if (messages.size() > 1) {
        QMenu* which = menu->addMenu(RecordViewMenu::tr("Message"));
        for (const std::string& message : messages) {
            const QString chosen = spec.section(u'#', 0, 0) + u'#' + qt(message);

            QAction* action = which->addAction(qt(message));
            action->setCheckable(true);
            action->setChecked(spec == chosen || (!spec.contains(u'#') && message == messages.front()));
            QObject::connect(action, &QAction::triggered, reading,
                             [=] { choose(reading, part, chosen, window); });
        }
    }

    const bool avro = format == Format::avro;
    QAction* other = menu->addAction(avro ? RecordViewMenu::tr("Avro with a schema…")
                                          : RecordViewMenu::tr("Protobuf with a schema…"));
    QObject::connect(other, &QAction::triggered, reading, [=] {
        const QStringList filters =
            avro ? QStringList{RecordViewMenu::tr("Avro schemas (*.avsc *.json)"),
                               RecordViewMenu::tr("All files (*)")}
                 : QStringList{
                       RecordViewMenu::tr("Protobuf files and descriptor sets (*.proto *.desc *.pb *.binpb)"),
                       RecordViewMenu::tr("All files (*)")};
        promptOpenPath(window, RecordViewMenu::tr("Schema of the records"), filters,
                       [=, settings = QPointer(reading)](const QString& path) {
                           if (!settings) return; // Its tab was closed.
                           choose(settings, part,
                                  (avro ? QStringLiteral("avro:") : QStringLiteral("protobuf:")) + path,
                                  window);
                       });
    });
}

void addSwitch(QMenu* menu, TopicViewSettings* reading, const QString& text, const QString& help,
               bool TopicViewSettings::ReadOptions::* which) {
    QAction* action = menu->addAction(text);
    action->setToolTip(help);
    action->setCheckable(true);
    action->setChecked(reading->readOptions().*which);

    QObject::connect(action, &QAction::triggered, reading, [reading, which](bool on) {
        TopicViewSettings::ReadOptions extras = reading->readOptions();
        extras.*which = on;
        reading->setReadOptions(extras);
    });
}

void addIsolation(QMenu* menu, TopicViewSettings* reading) {
    auto* group = new QActionGroup(menu);
    for (const bool committed : {true, false}) {
        QAction* action = menu->addAction(committed ? RecordViewMenu::tr("Committed records (read_committed)")
                                                    : RecordViewMenu::tr("All records (read_uncommitted)"));
        action->setToolTip(committed
                               ? RecordViewMenu::tr("Exclude aborted and open transactions")
                               : RecordViewMenu::tr("Include aborted and open transactions, and mark them"));
        action->setCheckable(true);
        action->setChecked(reading->readOptions().markAborted != committed);
        group->addAction(action);

        QObject::connect(action, &QAction::triggered, reading, [reading, committed] {
            TopicViewSettings::ReadOptions extras = reading->readOptions();
            extras.markAborted = !committed;
            reading->setReadOptions(extras);
        });
    }
}

} // namespace

void fillFormatMenu(QMenu* menu, TopicViewSettings* reading, Part part, QWidget* window) {
    menu->clear();
    menu->setToolTipsVisible(true);
    auto* group = new QActionGroup(menu);
    for (const Format format : {Format::automatic, Format::text, Format::json, Format::uuid, Format::hex})
        addFormat(menu, group, reading, part, format);

    QMenu* numbers = menu->addMenu(RecordViewMenu::tr("Number"));
    for (int format = static_cast<int>(Format::int8); format <= static_cast<int>(Format::float64_le);
         ++format)
        addFormat(numbers, group, reading, part, static_cast<Format>(format));

    const Format chosen = reading->decoder(part).format();
    addPromptedFormat(menu, group, RecordViewMenu::tr("Text in another encoding…"),
                      chosen == Format::encoding, reading, [=] { promptForEncoding(reading, part, window); });
    for (const Format format : {Format::gzip, Format::zstd, Format::message_pack, Format::cbor})
        addFormat(menu, group, reading, part, format);

    addSchemaFormat(menu, group, reading, part, Format::avro, window);
    addSchemaFormat(menu, group, reading, part, Format::protobuf, window);
    addFormat(menu, group, reading, part, Format::protobuf_raw);
    addPromptedFormat(menu, group, RecordViewMenu::tr("Decoder command…"), chosen == Format::command, reading,
                      [=] { promptForCommand(reading, part, window); });
}

void promptForColumn(TopicViewSettings* reading, QWidget* window) {
    auto* dialog = new DialogFrame(
        RecordViewMenu::tr("Add a column"),
        RecordViewMenu::tr("A field or a header, such as $.items[0].sku, key.id or headers.source."), window);

    QLineEdit* path = dialog->form().addLine(RecordViewMenu::tr("Path"), {}, QStringLiteral("$.total"));
    path->setFont(style::font(style::Text::mono));
    dialog->form().addRule(path, [path] {
        return TopicViewSettings::isColumnPath(path->text())
                   ? QString()
                   : RecordViewMenu::tr("Start with $, key or headers, and continue with .name or [0].");
    });

    dialog->setSubmit(RecordViewMenu::tr("Add the column"), [=] {
        reading->addColumn(path->text().trimmed());
        dialog->accept();
    });
    QObject::connect(reading, &QObject::destroyed, dialog, &QDialog::reject);
    dialog->openStandalone();
}

void fillViewMenu(QMenu* menu, TopicViewSettings* reading, QWidget* window) {
    menu->setToolTipsVisible(true);
    menu->addAction(RecordViewMenu::tr("Add a column…"), reading, [=] { promptForColumn(reading, window); });

    QMenu* removals = menu->addMenu(RecordViewMenu::tr("Remove a column"));
    removals->setEnabled(!reading->columns().isEmpty());
    for (const QString& path : reading->columns())
        removals->addAction(path, reading, [=] { reading->removeColumn(path); });

    menu->addSeparator();
    const auto format = [&](Part part, const QString& title) {
        QMenu* formats = menu->addMenu(title.arg(formatName(reading->decoder(part).format())));
        fillFormatMenu(formats, reading, part, window);
    };
    format(TopicViewSettings::key, RecordViewMenu::tr("Key: %1"));
    format(TopicViewSettings::value, RecordViewMenu::tr("Value: %1"));

    QAction* utc = menu->addAction(RecordViewMenu::tr("Times in UTC"), reading, &TopicViewSettings::setUtc);
    utc->setCheckable(true);
    utc->setChecked(reading->isUtc());

    menu->addSeparator();
    addIsolation(menu, reading);

    menu->addSeparator();
    addSwitch(menu, reading, RecordViewMenu::tr("Show control records"),
              RecordViewMenu::tr("Transaction commit and abort markers"),
              &TopicViewSettings::ReadOptions::control);
    addSwitch(menu, reading, RecordViewMenu::tr("Show batches"),
              RecordViewMenu::tr("A dashed line where a partition's next batch begins"),
              &TopicViewSettings::ReadOptions::batches);
}

} // namespace ui
