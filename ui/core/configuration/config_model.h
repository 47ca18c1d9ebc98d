#pragma once
// Table model of the configuration of any api::ConfigResource. Edits are type-checked and held here
// until they are saved together. UI thread.

#include "api/commands/command.h"
#include "api/commands/config_commands.h"

#include <QAbstractTableModel>
#include <QSortFilterProxyModel>
#include <map>

namespace ui {

class ConfigModel : public QAbstractTableModel {
    Q_OBJECT
public:
    enum Column { name, value, meaning, source, columns };
    /// The allowed values as a QStringList. Empty for free text.
    static constexpr int choicesRole = Qt::UserRole;
    /// True for an entry whose value differs from what the broker has.
    static constexpr int editedRole = Qt::UserRole + 1;
    /// True for an entry that is overridden on this resource.
    static constexpr int overriddenRole = Qt::UserRole + 2;
    /// The ConfigCategory as an int.
    static constexpr int categoryRole = Qt::UserRole + 3;
    /// The searchable text: key, value and documentation.
    static constexpr int searchRole = Qt::UserRole + 4;

    using Changes = std::map<std::string, std::optional<std::string>>;

    explicit ConfigModel(api::ConfigResource::Kind owner, QObject* parent = nullptr);

    /// Sets the entries from DescribeConfigs. Pending edits of entries that still exist are kept.
    void setEntries(std::vector<api::ConfigEntry> entries);
    bool isEmpty() const { return entries_.empty(); }

    /// The pending edits: a value to set, or nullopt to delete the override.
    const Changes& changes() const { return changes_; }
    /// Sets the pending edits before the entries are loaded. setEntries() drops those that no longer apply.
    void restoreChanges(Changes changes) { changes_ = std::move(changes); }
    void discardChanges();
    bool canReset(const QModelIndex& index) const;
    /// Deletes the override, so that the entry shows its default.
    void resetToDefault(const QModelIndex& index);
    /// Why the last setData() was rejected. Empty if it was accepted.
    const QString& problem() const { return validationError_; }

    const api::ConfigEntry* entry(const QModelIndex& index) const;
    /// The value after the pending edits. Nullopt if it is sensitive or unset.
    std::optional<std::string> effectiveValue(const api::ConfigEntry& entry) const;
    /// Whether the entry is overridden on this resource after the pending edits.
    bool isOverridden(const api::ConfigEntry& entry) const;
    QModelIndex find(const std::string& name, int column = ConfigModel::name) const;

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    bool setData(const QModelIndex& index, const QVariant& value, int role) override;
    Qt::ItemFlags flags(const QModelIndex& index) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

signals:
    void changesChanged();

private:
    void change(const QModelIndex& index, std::optional<std::optional<std::string>> to);
    void repaint();
    QString textOf(const api::ConfigEntry& entry, int column) const;
    QString toolTipOf(const api::ConfigEntry& entry, int column) const;

    api::ConfigSource overrideSource_;
    std::vector<api::ConfigEntry> entries_;
    Changes changes_;
    QString validationError_;
};

/// Filters a ConfigModel by text and by category, overrides or pending edits.
class ConfigFilter : public QSortFilterProxyModel {
    Q_OBJECT
public:
    /// Special choices. Categories use non-negative values.
    enum Choice { all = -1, own = -2, edited = -3 };

    using QSortFilterProxyModel::QSortFilterProxyModel;
    void setText(const QString& text);
    void setChoice(int choice);

protected:
    bool filterAcceptsRow(int row, const QModelIndex& parent) const override;
    bool lessThan(const QModelIndex& left, const QModelIndex& right) const override;

private:
    QString filterText_;
    int selectedCategory_ = all;
};

} // namespace ui
