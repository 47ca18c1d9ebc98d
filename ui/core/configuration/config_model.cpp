#include "ui/core/configuration/config_model.h"

#include "ui/core/configuration/config_rules.h"
#include "ui/core/models/column_id.h"
#include "ui/core/models/lines_model.h"
#include "ui/core/style/colors.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"

#include <algorithm>

namespace ui {

ConfigModel::ConfigModel(api::ConfigResource::Kind owner, QObject* parent)
    : QAbstractTableModel(parent), overrideSource_(api::override_source(owner)) {}

void ConfigModel::setEntries(std::vector<api::ConfigEntry> entries) {
    // The values for all brokers are read from one of them.
    if (overrideSource_ == api::ConfigSource::dynamic_default_broker)
        std::erase_if(entries, [](const api::ConfigEntry& it) { return isPerBrokerKey(it.name); });
    for (api::ConfigEntry& it : entries)
        it.documentation = plainDocumentation(qt(it.documentation)).toStdString();

    // Reset the model only if the keys changed, so that selection and scrolling survive a reload.
    const bool same =
        std::ranges::equal(entries, entries_, {}, &api::ConfigEntry::name, &api::ConfigEntry::name);
    if (!same) beginResetModel();
    entries_ = std::move(entries);
    std::erase_if(changes_, [&](const auto& change) {
        const auto at = std::ranges::find(entries_, change.first, &api::ConfigEntry::name);
        return at == entries_.end() ||
               (change.second ? at->value == change.second : at->source != overrideSource_);
    });

    if (!same)
        endResetModel();
    else
        repaint();
    emit changesChanged();
}

void ConfigModel::repaint() {
    if (!entries_.empty()) emit dataChanged(index(0, firstColumn), index(rowCount() - 1, columns - 1));
}

void ConfigModel::discardChanges() {
    changes_.clear();
    validationError_.clear();
    repaint();
    emit changesChanged();
}

const api::ConfigEntry* ConfigModel::entry(const QModelIndex& index) const {
    if (!index.isValid() || index.row() >= rowCount()) return nullptr;
    return &entries_[static_cast<std::size_t>(index.row())];
}

QModelIndex ConfigModel::find(const std::string& wanted, int column) const {
    const auto found = std::ranges::find(entries_, wanted, &api::ConfigEntry::name);
    return found == entries_.end() ? QModelIndex()
                                   : index(static_cast<int>(found - entries_.begin()), column);
}

bool ConfigModel::isOverridden(const api::ConfigEntry& it) const {
    const auto change = changes_.find(it.name);
    return change == changes_.end() ? it.source == overrideSource_ : change->second.has_value();
}

bool ConfigModel::canReset(const QModelIndex& index) const {
    const api::ConfigEntry* it = entry(index);
    return it && !it->read_only && isOverridden(*it);
}

void ConfigModel::resetToDefault(const QModelIndex& index) {
    if (!canReset(index)) return;
    // If there is no saved override, only discard the edit.
    if (entry(index)->source == overrideSource_)
        change(index, std::optional<std::string>());
    else
        change(index, std::nullopt);
}

void ConfigModel::change(const QModelIndex& index, std::optional<std::optional<std::string>> to) {
    const api::ConfigEntry& it = *entry(index);
    if (to)
        changes_[it.name] = *to;
    else
        changes_.erase(it.name);
    validationError_.clear();
    emit dataChanged(this->index(index.row(), firstColumn), this->index(index.row(), columns - 1));
    emit changesChanged();
}

bool ConfigModel::setData(const QModelIndex& index, const QVariant& newValue, int role) {
    const api::ConfigEntry* it = entry(index);
    if (!it || role != Qt::EditRole || index.column() != value || it->read_only) return false;

    validationError_ = configValueError(*it, newValue.toString());
    if (!validationError_.isEmpty()) {
        validationError_ = tr("%1: %2").arg(qt(it->name), validationError_);
        emit changesChanged();
        return false;
    }

    std::string text = toStoredValue(*it, newValue.toString()).toStdString();
    // Typing the current value does not create an override, even if that value is inherited.
    if (it->value == text)
        change(index, std::nullopt);
    else
        change(index, std::optional(std::move(text)));
    return true;
}

std::optional<std::string> ConfigModel::effectiveValue(const api::ConfigEntry& it) const {
    const auto change = changes_.find(it.name);
    if (change == changes_.end()) return it.value;
    return change->second ? change->second : it.default_value;
}

int ConfigModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(entries_.size());
}

int ConfigModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : columns;
}

QString ConfigModel::textOf(const api::ConfigEntry& it, int column) const {
    const auto text = effectiveValue(it);
    switch (column) {
    case name:
        return qt(it.name);
    case value:
        if (it.sensitive && !text) return tr("(hidden)");
        return text && !text->empty() ? qt(*text) : QString(format::none);
    case meaning:
        return text ? readableValueText(qt(it.name), qt(*text)) : QString();
    default:
        if (changes_.contains(it.name)) return tr("Not saved");
        return sourceLabel(it.source);
    }
}

QString ConfigModel::toolTipOf(const api::ConfigEntry& it, int column) const {
    if (column == value && it.read_only)
        return tr("This setting is read at startup and cannot be changed dynamically.");
    if (column == source)
        return changes_.contains(it.name) ? tr("Not applied until you save.") : sourceHelp(it.source);
    return column == value ? textOf(it, value) : qt(it.documentation);
}

QVariant ConfigModel::data(const QModelIndex& index, int role) const {
    const api::ConfigEntry* it = entry(index);
    if (!it) return {};

    const int column = index.column();
    const bool isEdited = changes_.contains(it->name);
    switch (role) {
    case Qt::EditRole:
        return column == value ? QVariant(toEditText(*it, effectiveValue(*it).value_or(""))) : QVariant();
    case Qt::DisplayRole:
        return textOf(*it, column);
    case Qt::ToolTipRole:
        return toolTipOf(*it, column);
    case Qt::FontRole:
        return column == meaning || column == source ? QVariant() : style::font(style::Text::mono);
    case Qt::ForegroundRole:
        if (isEdited && column != name) return style::colors().accent;
        return column == meaning || it->read_only ? QVariant(style::colors().textMuted) : QVariant();
    case pillRole:
        if (column != source) return {};
        return pillValue(isEdited            ? style::colors().warning
                         : isOverridden(*it) ? style::colors().info
                                             : style::colors().neutral);
    case choicesRole:
        return choicesOf(*it);
    case editedRole:
        return isEdited;
    case overriddenRole:
        return isOverridden(*it);
    case categoryRole:
        return static_cast<int>(categoryOf(qt(it->name)));
    case searchRole:
        return QString(textOf(*it, name) + u'\n' + textOf(*it, value) + u'\n' + qt(it->documentation));
    }
    return {};
}

Qt::ItemFlags ConfigModel::flags(const QModelIndex& index) const {
    Qt::ItemFlags flags = QAbstractTableModel::flags(index);
    const api::ConfigEntry* it = entry(index);
    if (it && !it->read_only && index.column() == value) flags |= Qt::ItemIsEditable;
    return flags;
}

QVariant ConfigModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) return {};

    switch (section) {
    case name:
        return tr("Key");
    case value:
        return tr("Value");
    case meaning:
        return tr("Readable");
    case source:
        return tr("Source");
    }
    return {};
}

// ---- ConfigFilter

void ConfigFilter::setText(const QString& text) {
    filterText_ = text.trimmed();
    invalidateFilter();
}

void ConfigFilter::setChoice(int choice) {
    selectedCategory_ = choice;
    invalidateFilter();
}

bool ConfigFilter::filterAcceptsRow(int row, const QModelIndex& parent) const {
    const QModelIndex at = sourceModel()->index(row, ConfigModel::name, parent);
    const bool isEdited = at.data(ConfigModel::editedRole).toBool();

    // An override that is being deleted stays visible until the change is saved.
    if (selectedCategory_ == own && !isEdited && !at.data(ConfigModel::overriddenRole).toBool()) return false;
    if (selectedCategory_ == edited && !isEdited) return false;
    if (selectedCategory_ >= 0 && at.data(ConfigModel::categoryRole).toInt() != selectedCategory_)
        return false;
    return filterText_.isEmpty() ||
           at.data(ConfigModel::searchRole).toString().contains(filterText_, Qt::CaseInsensitive);
}

/// Sorts numbers numerically and before text.
bool ConfigFilter::lessThan(const QModelIndex& left, const QModelIndex& right) const {
    const QString a = left.data().toString(), b = right.data().toString();
    bool aIsNumber = false, bIsNumber = false;
    const double x = a.toDouble(&aIsNumber), y = b.toDouble(&bIsNumber);
    if (aIsNumber != bIsNumber) return aIsNumber;
    return aIsNumber ? x < y : a.compare(b, Qt::CaseInsensitive) < 0;
}

} // namespace ui
