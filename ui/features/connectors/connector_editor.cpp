#include "ui/features/connectors/connector_editor.h"

#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/style/format.h"
#include "ui/core/widgets/open_editors.h"
#include "ui/features/connectors/connector_config.h"
#include "ui/features/connectors/connector_requests.h"
#include "ui/features/connectors/connector_text.h"
#include "ui/features/connectors/editor/config_text_tab.h"
#include "ui/features/connectors/editor/preview_tab.h"
#include "ui/features/connectors/editor/transforms_tab.h"
#include "ui/features/connectors/tab_parts.h"
#include "ui/features/migration/dialog_parts.h"

#include <QKeyEvent>
#include <QRegularExpression>
#include <algorithm>

namespace ui {

using namespace Qt::StringLiterals;

void ConnectorEditor::start(ClusterContext& cluster, QWidget* owner, const std::string& className) {
    auto* editor = new ConnectorEditor(cluster, {}, owner->window());
    connect(editor->draft_, &ConnectorDraft::pluginsLoaded, editor, [editor, className] {
        if (!editor->draft_->config().contains("connector.class")) editor->chooseClass(className);
    });
    openDialog(cluster, editor);
}

void ConnectorEditor::edit(ClusterContext& cluster, QWidget* owner, const api::ConnectorStatus& connector,
                           const QString& key) {
    auto* editor = new ConnectorEditor(cluster, connector, owner->window());
    editor->form_->search(key);
    editor->draft_->validate();
    openDialog(cluster, editor);
}

ConnectorEditor::ConnectorEditor(ClusterContext& cluster, const api::ConnectorStatus& existing,
                                 QWidget* parent)
    : QDialog(parent), cluster_(cluster), existing_(existing),
      draft_(new ConnectorDraft(cluster, existing, this)) {
    setObjectName(u"connectorEditor"_s);
    setWindowTitle(draft_->isNew() ? tr("Create connector")
                                   : tr("Edit connector %1").arg(qt(existing.ref.name)));
    QVBoxLayout* column = beginDialog(this, windowTitle(), qt(existing.connector_class));
    column->addWidget(identity_ = buildIdentity());
    identity_->setVisible(draft_->isNew());
    buildTabs();
    column->addWidget(tabs_, 1);
    column->addWidget(notices_ = makePlainLabel("editorNotices", style::Tone::muted, this));
    column->addWidget(status_ = makePlainLabel("validationStatus", style::Tone::muted, this));
    column->addWidget(banner_ = new Banner(this));
    save_ = endDialog(this, draft_->isNew() ? tr("Create connector") : tr("Save and restart tasks"),
                      "primary"_L1, [this] { save(); });
    save_->setObjectName(u"saveConnector"_s);
    addSubmitShortcut(*this, [this] { save_->click(); });
    connect(draft_, &ConnectorDraft::changed, this, &ConnectorEditor::refresh);
    connect(draft_, &ConnectorDraft::validated, this, &ConnectorEditor::onValidated);
    resizeInCharacters(this, 125, 42);
    refresh();
}

QWidget* ConnectorEditor::buildIdentity() {
    auto* identity = new QWidget(this);
    class_ = new Choice(tr("Connector class"), {}, identity);
    class_->setObjectName(u"connectorClass"_s);
    name_ = new QLineEdit(identity);
    name_->setObjectName(u"connectorName"_s);
    name_->setAccessibleName(tr("Name"));
    QHBoxLayout* row = lineOf({new QLabel(tr("Connector class")), class_, new QLabel(tr("Name")), name_}, {});
    row->setStretchFactor(class_, 1);
    row->setStretchFactor(name_, 1);
    row->setContentsMargins(0, 0, 0, 0);
    identity->setLayout(row);
    connect(class_, &QComboBox::activated, this, [this] { chooseClass(class_->text()); });
    connect(name_, &QLineEdit::textEdited, this, [this](const QString& name) {
        draft_->setValue("name", name.trimmed());
        text_->load();
        refresh();
    });
    return identity;
}

void ConnectorEditor::buildTabs() {
    tabs_ = makeTabs("editorTabs", this);
    tabs_->addTab(form_ = new SettingsForm(*draft_, this), tr("Settings"));
    tabs_->addTab(new TransformsTab(*draft_, this), tr("Transforms"));
    tabs_->addTab(text_ = new ConfigTextTab(*draft_, this), tr("Text"));
    if (!cluster_.isExternal())
        tabs_->addTab(new PreviewTab(cluster_, *draft_, existing_, this), tr("Preview"));
    connect(text_, &ConfigTextTab::edited, this, &ConnectorEditor::refresh);
    connect(tabs_, &QTabWidget::currentChanged, this, [this, wasText = false]() mutable {
        if (std::exchange(wasText, tabs_->currentWidget() == text_)) draft_->validate();
        if (wasText) text_->load();
        if (auto* preview = qobject_cast<PreviewTab*>(tabs_->currentWidget())) preview->run();
        refresh();
    });
}

void ConnectorEditor::keyPressEvent(QKeyEvent* event) {
    if (event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter) QDialog::keyPressEvent(event);
}

void ConnectorEditor::chooseClass(const std::string& className) {
    const auto plugin = std::ranges::find(draft_->plugins(), className, &api::ConnectPlugin::class_name);
    if (plugin == draft_->plugins().end() || qt(className) == settingOf(draft_->config(), "connector.class"))
        return;
    api::ConnectProperties config = startingConfig(
        *plugin, cluster_.isExternal() ? cluster_.bridge().cluster().bootstrap : std::string());
    if (name_->text().isEmpty() || name_->text() == proposedName_) {
        proposedName_ = simpleClassName(className)
                            .remove(u"Connector"_s)
                            .replace(QRegularExpression(u"\\B(Sink|Source)$"_s), u"-\\1"_s)
                            .toLower();
        config["name"] = proposedName_.toStdString();
    }
    draft_->setConfig(std::move(config));
    text_->load();
    draft_->validate();
}

void ConnectorEditor::showIdentity() {
    using Type = api::ConnectPlugin::Type;
    const QString chosen = settingOf(draft_->config(), "connector.class");
    Choice::Items items;
    for (const api::ConnectPlugin& plugin : draft_->plugins())
        if (plugin.type == Type::source || plugin.type == Type::sink)
            items.emplaceBack(simpleClassName(plugin.class_name), qt(plugin.class_name));
    if (std::ranges::count(draft_->plugins(), chosen.toStdString(), &api::ConnectPlugin::class_name) == 0)
        items.emplaceFront(chosen.isEmpty() ? tr("Choose…") : chosen, chosen);
    class_->setItems(items);
    class_->choose(chosen);
    if (const QString name = qt(draft_->ref().name); name != name_->text().trimmed()) name_->setText(name);
}

void ConnectorEditor::refresh() {
    showIdentity();
    const bool editing = step_ == Step::editing, hasClass = draft_->config().contains("connector.class");
    identity_->setEnabled(editing && text_->isValid());
    tabs_->setEnabled(editing);
    tabs_->tabBar()->setEnabled(text_->isValid());
    setOptionalText(notices_, toStringList(draft_->notices()).join(u'\n'));
    const QStringList invalid = draft_->invalidKeys();
    const auto showStatus = [this](const QString& text, style::Tone tone = style::Tone::muted) {
        setOptionalText(status_, text);
        style::setTone(status_, tone);
    };
    if (step_ == Step::saving)
        showStatus(tr("Saving…"));
    else if (draft_->isValidating())
        showStatus(tr("Validating…"));
    else if (!draft_->failure().isEmpty())
        showStatus(draft_->failure(), style::Tone::bad);
    else if (!hasClass)
        showStatus(draft_->plugins().empty() ? tr("Waiting for Kafka Connect…")
                                             : tr("Choose a connector class, or paste a configuration on the "
                                                  "Text tab. Each plugin that you install adds classes."));
    else if (tabs_->currentWidget() == text_)
        showStatus(tr("The configuration is validated when you save it or leave this tab."));
    else if (!invalid.isEmpty())
        showStatus(tr("Check these settings: %1").arg(invalid.join(u", "_s)), style::Tone::bad);
    else
        showStatus(tr("The configuration is valid."), style::Tone::ok);
    enableUnless(save_, !editing || !hasClass        ? status_->text()
                        : !text_->isValid()          ? tr("Correct the text first.")
                        : draft_->ref().name.empty() ? tr("Enter a name.")
                                                     : QString());
}

void ConnectorEditor::save() {
    banner_->hide();
    step_ = Step::validating;
    draft_->validate();
}

void ConnectorEditor::onValidated() {
    if (step_ != Step::validating) return;
    // Only errors at keys prevent saving, because MSK Connect cannot validate at all.
    const QStringList invalid = draft_->invalidKeys();
    step_ = invalid.isEmpty() ? Step::saving : Step::editing;
    refresh();
    if (!invalid.isEmpty()) {
        tabs_->setCurrentWidget(form_);
        form_->search({});
        return form_->focusKey(invalid.front());
    }
    const auto saved = [this](const QString& failure) { onSaved(failure); };
    if (draft_->isNew())
        submitConnectCommand(cluster_, api::PutConnector{draft_->ref(), draft_->config()}, this, saved);
    else
        updateConnector(cluster_, existing_, draft_->config(), this, saved);
}

void ConnectorEditor::onSaved(const QString& failure) {
    step_ = Step::editing;
    refresh();
    if (!failure.isEmpty()) return banner_->showMessage(Banner::Kind::bad, failure);
    accept();
    if (draft_->isNew())
        cluster_.navigator().open(
            {cluster_.key(), u"connectors"_s, {u"connectors"_s, qt(draft_->ref().name)}});
}

} // namespace ui
