#pragma once
// The lines of the Fields panel: one for each field, and below the open field its marks, values, figures and
// actions. A new result changes the lines in place, so that the view keeps its position. UI thread.

#include "ui/topics/records/fields/profile_reader.h"

#include <QAbstractListModel>

namespace ui {

class FieldsModel : public QAbstractListModel {
    Q_OBJECT
public:
    enum class Kind { field, mark, type, value, more, fact, toggleColumn, toggleGroup, compare };
    struct Line {
        Kind kind = Kind::field;
        const profile::Field* field = nullptr;
        std::size_t item = 0; ///< The index of the mark, the type, the value or the fact.
    };
    /// The text at the right, and for a type or a value its share from 0 to 1.
    static constexpr int noteRole = Qt::UserRole, shareRole = Qt::UserRole + 1;

    /// What the lines show besides the result.
    struct Context {
        QStringList columns;
        std::vector<std::string> groupedBy;
        bool utc = false;
        bool operator==(const Context&) const = default;
    };

    using QAbstractListModel::QAbstractListModel;

    void setResult(ProfileResult result, Context context);
    /// Lists only the fields whose path contains the text.
    void setSearch(const QString& text);
    /// Opens the field and closes the other one, or closes it if it is open.
    void toggle(const std::string& path);
    void showAllValues();

    const Line& line(int row) const { return lines_[static_cast<std::size_t>(row)]; }
    bool isOpen(const profile::Field& field) const { return field.path == openPath_; }
    /// The field's line, or -1.
    int rowOf(const std::string& path) const;

    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;

private:
    void rebuild();
    void addDetails(const profile::Field& field, std::vector<Line>& lines) const;
    QString text(const Line& line) const;
    QString toolTip(const Line& line) const;
    /// The count of a type or a value, and that of all values of the field.
    static std::pair<std::int64_t, std::int64_t> counts(const Line& line);

    ProfileResult result_;
    Context context_;
    QString search_;
    std::string openPath_;
    bool showsAllValues_ = false;
    std::vector<Line> lines_;
};

} // namespace ui
