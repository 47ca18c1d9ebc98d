#include "ui/core/configuration/config_editor.h"

#include "api/commands/destructive_configs.h"
#include "ui/core/bridge/clock.h"
#include "ui/core/changes/undo.h"
#include "ui/core/configuration/config_delegate.h"
#include "ui/core/configuration/config_rules.h"
#include "ui/core/configuration/config_value_editor.h"
#include "ui/core/editors/open_editors.h"
#include "ui/core/models/column_id.h"
#include "ui/core/models/quantity.h"
#include "ui/core/panes/confirm_deletion.h"
#include "ui/core/panes/dialog_frame.h"
#include "ui/core/panes/drafts.h"
#include "ui/core/schemas/registry_access.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QListWidget>
#include <QStyle>
#include <set>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

enum class ConfigChangeColumn { key, current, edited };

} // namespace

ConfigEditor::ConfigEditor(ClusterContext& cluster, api::ConfigResource owner, QWidget* parent)
    : QWidget(parent), cluster_(cluster), resource_(std::move(owner)), model_(resource_.kind) {
    filter_.setSourceModel(&model_);

    const bool isTab =
        resource_.kind == api::ConfigResource::topic || resource_.kind == api::ConfigResource::group;
    QVBoxLayout* column = isTab ? beginTab(this) : beginColumn(this);
    column->addLayout(buildBar());
    column->addLayout(buildTable(), 1);
    column->addWidget(buildFoot());

    connect(&model_, &ConfigModel::changesChanged, this, [this] {
        brokerError_.clear();
        check();
        refresh();
    });
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, &ConfigEditor::onAvailabilityChanged);
    connect(&cluster_.bridge(), &SessionBridge::brokersChanged, this, &ConfigEditor::onAvailabilityChanged);
    connect(&cluster_.bridge(), &SessionBridge::faultsChanged, this,
            [this] { // A fault may have blocked validation.
                if (model_.changes().empty() || saving_) return;

                brokerError_.clear();
                check();
                refresh();
            });
    connect(&cluster_.bridge(), &SessionBridge::eventsArrived, this, &ConfigEditor::onEvents);

    addSubmitShortcut(*this, [this] {
        // If the typed value was rejected, saving the other changes would silently drop it.
        if (model_.problem().isEmpty()) review();
    });

    unavailableReason_ = unavailableReason();
    Drafts::of(cluster_).registerEditor(
        this, u"configuration/%1/%2"_s.arg(static_cast<int>(resource_.kind)).arg(qt(resource_.name)),
        [this] { return std::pair(model_.changes(), filterEdit_->text()); },
        [this](const auto& draft) {
            model_.restoreChanges(draft.first);
            filterEdit_->setText(draft.second);
        });

    refresh();
}

QLayout* ConfigEditor::buildBar() {
    filterEdit_ = new FilterEdit(tr("Filter the configuration"), this);
    connect(filterEdit_, &QLineEdit::textChanged, this, [this](const QString& text) {
        filter_.setText(text);
        refresh();
    });

    status_ = new ElidedLabel(Qt::ElideRight, this);
    style::styleLabel(status_, style::Text::body, style::Tone::muted);

    undoButton_ = makeLinkButton(tr("Undo"), "undoConfiguration", this, [this] {
        promptUndo(cluster_, this, savedChange_, [this] {
            savedChange_.reset();
            load();
        });
    });

    discardButton_ =
        makeButton(tr("Discard"), "discardConfiguration", this, [this] { model_.discardChanges(); });
    saveButton_ = makePrimaryButton(tr("Save…"), "saveConfiguration", this, [this] { review(); });

    return filterBar(filterEdit_, {}, {status_, undoButton_, discardButton_, saveButton_});
}

QLayout* ConfigEditor::buildTable() {
    categories_ = new QListWidget(this);
    categories_->setAccessibleName(tr("Categories"));
    categories_->setFrameShape(QFrame::NoFrame);
    categories_->setProperty("ground", u"none"_s);
    categories_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    categories_->hide(); // Shown once the entries are loaded.

    connect(categories_, &QListWidget::currentItemChanged, this, [this](const QListWidgetItem* item) {
        if (item) filter_.setChoice(item->data(Qt::UserRole).toInt());
        refresh();
    });

    auto* card = new TableCard(u"configuration"_s, tr("Configuration"), filter_, ConfigModel::name, this);
    table_ = &card->table();
    emptyState_ = &card->empty();
    table_->setItemDelegate(new ConfigDelegate(table_));
    table_->setEditTriggers(QAbstractItemView::DoubleClicked | QAbstractItemView::EditKeyPressed |
                            QAbstractItemView::AnyKeyPressed);

    connect(table_->selectionModel(), &QItemSelectionModel::currentChanged, this,
            [this](const QModelIndex& at) {
                // The keyboard edits in the value column, wherever the row was clicked.
                if (at.isValid() && at.column() != ConfigModel::value)
                    table_->setCurrentIndex(at.siblingAtColumn(ConfigModel::value));
                describeCurrent();
            });

    connect(table_, &DataTable::copyRequested, this, [this] {
        const api::ConfigEntry* it = model_.entry(current());
        if (it) {
            QGuiApplication::clipboard()->setText(
                qt(it->name + '=' + model_.effectiveValue(*it).value_or("")));
        }
    });

    auto* row = new QHBoxLayout;
    row->addWidget(categories_);
    row->addWidget(card, 1);
    return row;
}

QWidget* ConfigEditor::buildFoot() {
    auto* foot = new QWidget(this);

    documentation_ = new QLabel(foot);
    documentation_->setWordWrap(true);
    documentation_->setAlignment(Qt::AlignTop);
    documentation_->setMinimumHeight(2 * documentation_->fontMetrics().lineSpacing());
    style::styleLabel(documentation_, style::Text::caption, style::Tone::muted);

    valueEditor_ = new ConfigValueEditor(foot);
    connect(valueEditor_, &ConfigValueEditor::defaultChosen, this,
            [this] { model_.resetToDefault(current()); });
    connect(valueEditor_, &ConfigValueEditor::valueChosen, this, [this](const QString& text) {
        model_.setData(current().siblingAtColumn(ConfigModel::value), text, Qt::EditRole);
    });

    errorLabel_ = new QLabel(foot);
    errorLabel_->setWordWrap(true);

    auto* column = new QVBoxLayout(foot);
    column->setContentsMargins(4, 0, 4, 0);
    column->addWidget(documentation_);
    column->addWidget(valueEditor_);
    column->addWidget(errorLabel_);
    return foot;
}

void ConfigEditor::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    load();
}

QModelIndex ConfigEditor::current() const {
    return filter_.mapToSource(table_->currentIndex());
}

// ---- Broker requests

QString ConfigEditor::unavailableReason() const {
    const QString reason =
        cluster_.isExternal() ? notRunningReason(cluster_) : topicAdminDisabledReason(cluster_);
    const bool isOfBroker =
        resource_.kind == api::ConfigResource::broker || resource_.kind == api::ConfigResource::broker_logger;
    if (!reason.isEmpty() || !isOfBroker) return reason;

    const auto broker = cluster_.bridge().brokers().find({qt(resource_.name).toInt()});
    const bool runs =
        broker != cluster_.bridge().brokers().end() && broker->second.state != api::NodeState::offline;
    return runs ? QString()
                : tr("Broker %1 is offline, so its configuration cannot be read.").arg(qt(resource_.name));
}

void ConfigEditor::onAvailabilityChanged() {
    const QString reason = unavailableReason();
    if (reason == unavailableReason_) return refreshSaveButton(); // The cluster may have become read-only.
    unavailableReason_ = reason;
    if (reason.isEmpty() && isVisible()) load();
    refresh();
}

void ConfigEditor::load() {
    unavailableReason_ = unavailableReason();
    if (!unavailableReason_.isEmpty()) return;

    cluster_.bridge().ask(api::DescribeConfig{resource_}, this, [this](Reply<api::ConfigResponse> reply) {
        if (reply) {
            model_.setEntries(reply->entries);
            setProperty("loadedAtMs", wallMs());
            fillCategories();
            if (!current().isValid()) table_->setCurrentIndex(filter_.index(0, ConfigModel::value));
        } else {
            brokerError_ = reply.error();
        }

        refresh();
        selectPendingKey();
    });
}

/// Reloads if another client changed this configuration or its defaults.
void ConfigEditor::onEvents(const std::vector<api::Event>& events) {
    const bool concerns = std::ranges::any_of(events, [this](const api::Event& event) {
        const auto* topic = std::get_if<api::TopicConfigChanged>(&event.body);
        return topic ? resource_.kind == api::ConfigResource::topic && topic->topic == resource_.name
                     : std::holds_alternative<api::BrokerConfigChanged>(event.body);
    });
    if (concerns && isVisible() && !saving_) load();
}

void ConfigEditor::check() {
    const int sequence = ++requestSequence_;
    if (model_.changes().empty() || !unavailableReason_.isEmpty()) return;

    cluster_.bridge().ask(api::AlterConfig{resource_, model_.changes(), true}, this,
                          [this, sequence](Reply<> reply) {
                              if (sequence != requestSequence_ || !reply.failed()) return;

                              brokerError_ = reply.error();
                              refresh();
                          });
}

void ConfigEditor::save() {
    ++requestSequence_;
    saving_ = true;
    refresh();

    cluster_.bridge().ask(api::AlterConfig{resource_, model_.changes()}, this, [this](Reply<> reply) {
        saving_ = false;
        if (reply.failed()) {
            brokerError_ = reply.error();
            return refresh();
        }

        model_.discardChanges();
        savedChange_ = cluster_.bridge().cluster().last_change_id;
        load();
    });
}

// ---- Review and save

QString ConfigEditor::warning() const {
    if (model_.isEmpty()) return {}; // A restored draft has changes before the entries are loaded.

    for (const auto& [name, value] : model_.changes()) {
        if (model_.entry(model_.find(name))->restarts)
            return tr("%1 is read at startup. Saving triggers a rolling restart.").arg(qt(name));
    }

    if (resource_.kind == api::ConfigResource::group && !model_.changes().empty())
        return tr("Members that use the classic protocol ignore group configs.");

    if (resource_.kind != api::ConfigResource::topic) return {};
    const auto wanted = model_.changes().find("min.insync.replicas");
    const auto topic = cluster_.bridge().topics().find({resource_.name});
    if (wanted == model_.changes().end() || !wanted->second || topic == cluster_.bridge().topics().end())
        return {};

    const int replicas = topic->second.replication_factor;
    if (qt(*wanted->second).toInt() <= replicas) return {};
    return tr("The topic has %1 replica(s), so writes with acks=all would be rejected.", nullptr,
              format::plural(replicas))
        .arg(replicas);
}

void ConfigEditor::review() {
    if (!saveDisabledReason().isEmpty()) return;
    const auto count = static_cast<qint64>(model_.changes().size());
    auto* dialog =
        new DialogFrame(tr("Save %1 change(s)?", nullptr, format::plural(count)).arg(format::number(count)),
                        warning(), window());
    auto* lines = new LinesModel({{ConfigChangeColumn::key, tr("Key")},
                                  {ConfigChangeColumn::current, tr("Current")},
                                  {ConfigChangeColumn::edited, tr("New")}},
                                 dialog);
    std::vector<Line> all;
    for (const auto& [name, value] : model_.changes()) {
        const api::ConfigEntry& it = *model_.entry(model_.find(name));
        const auto cell = [&it](const std::optional<std::string>& text) {
            return LineCell{
                text ? toEditText(it, *text) : QString(format::none), {}, text ? qt(*text) : u""_s};
        };
        LineCell then = cell(model_.effectiveValue(it));
        if (!value) then.text = tr("%1 (default)").arg(then.text);

        Line line(qt(name));
        line[ConfigChangeColumn::key] = {qt(name), {}, qt(it.documentation)};
        line[ConfigChangeColumn::current] = cell(it.value);
        line[ConfigChangeColumn::edited] = then;
        all.push_back(std::move(line));
    }
    lines->set(std::move(all));
    auto* table = new DataTable(QString(), dialog);
    table->setAccessibleName(tr("Changes"));
    table->setUp(lines, false);
    table->setMinimumSize(560, 180);
    dialog->body().addWidget(table, 1);
    addStakes(*dialog, cluster_, api::AlterConfig{resource_, model_.changes()});
    dialog->openWithAction(cluster_, tr("Save"), [this, dialog] {
        dialog->accept();
        confirmIfDestructive(model_.changes(), [this] {
            if (saveDisabledReason().isEmpty()) save();
        });
    });
}

void ConfigEditor::confirmIfDestructive(const ConfigModel::Changes& changes, std::function<void()> then) {
    const auto& topics = cluster_.bridge().topics();
    const auto topic = topics.find({resource_.name});
    const auto tiering = changes.find("remote.storage.enable");
    const bool disablesTiering = topic != topics.end() && topic->second.remote_storage &&
                                 tiering != changes.end() && tiering->second != "true";

    const api::AlterConfig command{resource_, changes};
    if (!disablesTiering && !api::endangers_schemas(command))
        return confirmJob(cluster_, this, command.impact(), std::move(then));

    const QString name = qt(resource_.name);
    const QString consequences =
        disablesTiering ? tr("All remote segments of the topic are deleted. This cannot be undone.")
                        : schemasTopicWarning(resource_.name);
    confirmDeletion(cluster_, this,
                    {name, tr("Change the retention of %1?").arg(name), consequences, tr("Save")},
                    std::move(then));
}

QString ConfigEditor::saveDisabledReason() const {
    if (cluster_.isReadOnly()) return readOnlyReason(cluster_);
    if (model_.changes().empty()) return tr("No changes.");
    if (saving_) return tr("Saving…");
    if (model_.isEmpty() && unavailableReason_.isEmpty() && brokerError_.isEmpty()) return tr("Loading…");
    return brokerError_.isEmpty() ? unavailableReason_ : brokerError_;
}

// ---- Display

void ConfigEditor::fillCategories() {
    if (resource_.kind == api::ConfigResource::group || resource_.kind == api::ConfigResource::broker_logger)
        return;

    std::set<int> used;
    for (int row = 0; row < model_.rowCount(); ++row)
        used.insert(model_.index(row, firstColumn).data(ConfigModel::categoryRole).toInt());

    std::vector<std::pair<int, QString>> wanted{{ConfigFilter::all, tr("All")},
                                                {ConfigFilter::own, tr("Overrides")}};
    for (const int category : used)
        wanted.emplace_back(category, categoryTitle(static_cast<ConfigCategory>(category)));
    if (categories_->count() == static_cast<int>(wanted.size())) return;

    const QSignalBlocker quiet(categories_);
    categories_->clear();
    for (const auto& [id, title] : wanted) {
        auto* item = new QListWidgetItem(title, categories_);
        item->setData(Qt::UserRole, id);
    }
    categories_->setCurrentRow(0);

    const int bar = categories_->style()->pixelMetric(QStyle::PM_ScrollBarExtent, nullptr, categories_);
    categories_->setFixedWidth(categories_->sizeHintForColumn(firstColumn) + bar + 4);
    categories_->show();
}

void ConfigEditor::describeCurrent() {
    const api::ConfigEntry* it = model_.entry(current());
    if (!it) {
        valueEditor_->clear();
        documentation_->setText(tr("Select a key to see its documentation. Press F2 or type to edit it."));
        return;
    }

    QString text = qt(it->documentation);
    if (it->source == api::ConfigSource::broker_logger) text = sourceHelp(it->source);
    if (text.isEmpty()) text = tr("%1 has no description.").arg(qt(it->name));

    QString reason = unavailableReason_;
    if (it->read_only) {
        reason = cluster_.isExternal() ? tr("This setting cannot be changed while the broker runs.")
                 : resource_.kind != api::ConfigResource::all_brokers
                     ? tr("This setting is read at startup. Change it under All brokers.")
                     : tr("This setting is derived from the cluster’s topology and listeners.");
        text += u' ' + reason;
    }

    documentation_->setText(text);
    valueEditor_->setEntry(*it, model_.effectiveValue(*it), model_.isOverridden(*it), reason);
}

void ConfigEditor::showEmptyState() {
    if (!model_.isEmpty()) {
        emptyState_->offer(u"search"_s, tr("No key matches"),
                           tr("The filter matches keys, values and documentation."), tr("Show all"), [this] {
                               filterEdit_->clear();
                               categories_->setCurrentRow(0);
                           });
    } else if (!showUnavailable(*emptyState_, cluster_, u"settings"_s, tr("No configuration to show"),
                                unavailableReason_)) {
        emptyState_->set(u"settings"_s,
                         brokerError_.isEmpty() ? tr("Loading…") : tr("Could not load the configuration"),
                         brokerError_, {});
    }
}

void ConfigEditor::refresh() {
    describeCurrent();
    if (filter_.rowCount() == 0) showEmptyState();

    const auto count = static_cast<qint64>(model_.changes().size());
    QString status;
    if (saving_)
        status = tr("Saving…");
    else if (count > 0)
        status = tr("%1 change(s) are not saved", nullptr, format::plural(count)).arg(count);
    else if (savedChange_)
        status = tr("Saved");
    else if (const qint64 loadedAt = property("loadedAtMs").toLongLong();
             loadedAt > 0 && cluster_.isExternal())
        status = tr("Read at %1").arg(QDateTime::fromMSecsSinceEpoch(loadedAt).toString(u"HH:mm:ss"_s));
    status_->setText(status);

    const QString wrong = model_.problem().isEmpty() ? brokerError_ : model_.problem();
    const QString notice = wrong.isEmpty() ? warning() : wrong;
    errorLabel_->setText(notice);
    errorLabel_->setVisible(!notice.isEmpty() && !model_.isEmpty());
    style::setTone(errorLabel_, wrong.isEmpty() ? style::Tone::warning : style::Tone::bad);

    undoButton_->setVisible(savedChange_ && count == 0 && !saving_);
    discardButton_->setVisible(count > 0);
    refreshSaveButton();
}

void ConfigEditor::refreshSaveButton() {
    enableUnless(saveButton_, saveDisabledReason(), tr("Review and save the changes (Ctrl+Enter)"));
}

void ConfigEditor::showKey(const QString& key) {
    keyToSelect_ = key;
    categories_->setCurrentRow(0);
    filterEdit_->setText(key);
    // Queued, because the page is shown and focused after it is opened.
    QMetaObject::invokeMethod(this, &ConfigEditor::selectPendingKey, Qt::QueuedConnection);
}

void ConfigEditor::selectPendingKey() {
    if (keyToSelect_.isEmpty() || model_.isEmpty()) return;
    const std::string key = std::exchange(keyToSelect_, {}).toStdString();
    const QModelIndex at = filter_.mapFromSource(model_.find(key, ConfigModel::value));
    if (!at.isValid() || !isVisible()) return;
    table_->setCurrentIndex(at);
    table_->setFocus(Qt::OtherFocusReason);
}

} // namespace ui
