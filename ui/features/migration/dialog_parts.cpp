#include "ui/features/migration/dialog_parts.h"

#include "ui/core/bridge/run_in_pool.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/style/format.h"
#include "ui/features/help/guide_window.h"
#include "ui/features/help/help_actions.h"

#include <QCoreApplication>
#include <QLabel>
#include <QShortcut>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

struct DialogParts {
    Q_DECLARE_TR_FUNCTIONS(ui::DialogParts)
};

} // namespace

NotesView::NotesView(const QString& name, int visibleLines, QWidget* parent) : QPlainTextEdit(parent) {
    setObjectName(u"notes"_s);
    setAccessibleName(name);
    setReadOnly(true);
    setTabChangesFocus(true);
    setFixedHeight(fontMetrics().lineSpacing() * visibleLines + 20);
    hide();
}

void NotesView::setNotes(const QStringList& notes) {
    const QString text = notes.isEmpty() ? QString() : u"• "_s + notes.join(u"\n• "_s);
    if (text != toPlainText()) setPlainText(text);
    setVisible(!notes.isEmpty());
}

QLabel* makePlainLabel(const char* name, style::Tone tone, QWidget* parent) {
    auto* label = new QLabel(parent);
    label->setObjectName(QLatin1StringView(name));
    label->setTextFormat(Qt::PlainText);
    label->setWordWrap(true);
    style::setTone(label, tone);
    return label;
}

Banner* makePlainBanner(QWidget* parent) {
    auto* banner = new Banner(parent);
    for (QLabel* label : banner->findChildren<QLabel*>()) label->setTextFormat(Qt::PlainText);
    for (QPushButton* button : banner->findChildren<QPushButton*>()) button->setAutoDefault(false);
    return banner;
}

QPushButton* makeDialogButton(const QString& text, const char* name, QWidget* dialog,
                              std::function<void()> pressed) {
    QPushButton* button = makeButton(text, name, dialog, std::move(pressed));
    button->setAutoDefault(false);
    return button;
}

QDialogButtonBox* addDialogButtons(QDialog* dialog, const QString& dismissText, const QString& helpId) {
    // The guide is a child of the dialog, because a modal dialog blocks every other window.
    const auto showHelp = [dialog, helpId] { GuideWindow::showFor(dialog, helpTopic(helpId)); };
    QObject::connect(new QShortcut(Qt::Key_F1, dialog), &QShortcut::activated, dialog, showHelp);
    auto* box = new QDialogButtonBox(dialog);
    box->addButton(makeDialogButton(DialogParts::tr("Help"), "help", dialog, showHelp),
                   QDialogButtonBox::HelpRole);
    box->addButton(makeDialogButton(dismissText, "dismiss", dialog, [dialog] { dialog->reject(); }),
                   QDialogButtonBox::RejectRole);
    dialog->layout()->addWidget(box);
    return box;
}

QPushButton* addPrimaryButton(QDialogButtonBox* box, const QString& text, const char* name,
                              std::function<void()> pressed) {
    QPushButton* button = makeButton(text, name, box, std::move(pressed));
    box->addButton(button, QDialogButtonBox::AcceptRole);
    style::setKind(button, "primary"_L1);
    button->setDefault(true);
    return button;
}

void resizeInCharacters(QDialog* dialog, int columns, int lines) {
    const QFontMetrics metrics = dialog->fontMetrics();
    const QSize wanted(metrics.averageCharWidth() * columns, metrics.height() * lines);
    const QWidget* parent = dialog->parentWidget();
    dialog->resize(parent ? wanted.boundedTo(parent->size() - QSize(24, 24)) : wanted);
}

void showIndependentDialog(QDialog* dialog) {
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setProperty("modeless", true); // For moveModelessDialogs().
    dialog->show();
}

QStringList toStringList(const std::vector<std::string>& texts) {
    QStringList list;
    for (const std::string& text : texts) list << qt(text);
    return list;
}

QStringList documentFilters() {
    return {DialogParts::tr("Cluster documents (*.riparium *.yaml *.yml *.json)"),
            DialogParts::tr("All files (*)")};
}

void loadDocumentInPool(const MigrationPort& port, const QString& path, QObject* owner,
                        ResultCallback<api::ClusterDocument> done) {
    runInPool([load = port.loadDocument, path] { return load(path); }, owner, std::move(done));
}

} // namespace ui
