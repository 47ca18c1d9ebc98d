#pragma once
// An editor for a few key-value pairs, such as record headers (whose values may be null) or config overrides.
// "Add" appends a row and Del removes one. UI thread.

#include <QWidget>
#include <optional>
#include <vector>

class QPushButton;
class QTableWidget;

namespace ui {

class PairTable : public QWidget {
    Q_OBJECT
public:
    struct Pair {
        QString key;
        std::optional<QString> value; ///< nullopt represents a null value.
        bool operator==(const Pair&) const = default;
    };

    /// If `nullable` is set, a third column lets the user mark a value as null.
    PairTable(const QString& title, const QString& keyTitle, bool nullable, QWidget* parent = nullptr);

    /// Sizes the key column to fit `key`.
    void makeRoomFor(const QString& key);
    /// The rows that have a key or a value.
    std::vector<Pair> pairs() const;
    void setPairs(const std::vector<Pair>& pairs);
    /// Adds an empty row and starts editing it.
    void add();
    QTableWidget* table() { return table_; }

signals:
    void changed();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void addLine(const Pair& pair);
    void removeCurrent();
    void fit();

    bool nullable_;
    QTableWidget* table_;
    QPushButton* addButton_;
};

} // namespace ui
