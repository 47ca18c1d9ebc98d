#pragma once
// Shows the rows of a summary or a comparison. A click on a header asks for another order. UI thread.

#include "profile/table.h"
#include "ui/core/widgets/data_table.h"

namespace ui {

class FiguresTable : public DataTable {
    Q_OBJECT
public:
    struct Column {
        enum class Kind { value, time, count, figure };
        QString title;
        Kind kind = Kind::value;
        qint64 stepMs = 0; ///< Of a time.
        bool operator==(const Column&) const = default;
    };
    using Rows = std::shared_ptr<const profile::Table>;

    explicit FiguresTable(QWidget* parent);

    /// `order` is the one that the rows are in. The first count has a bar.
    void setRows(Rows rows, std::vector<Column> columns, profile::RowOrder order, bool utc);
    /// Null until setRows().
    const Rows& rows() const;
    /// Prompts for a file, and writes the rows as CSV or, if its name ends in .jsonl, as JSON lines.
    void exportRows(const QString& name, profile::TableWriter writer);

signals:
    void orderRequested(profile::RowOrder order);

private:
    class Model;
    Model* model_;
    profile::RowOrder order_;
};

} // namespace ui
