#pragma once
// The summary of the matching records: its table, and the chips that say what it groups and measures. UI
// thread.

#include "ui/topics/records/fields/profile_reader.h"

#include <QWidget>

class QLabel;
class QMenu;
class QStackedWidget;

namespace ui {

class EmptyState;
class FiguresTable;

/// Opens a list of the fields below `button`, and calls `then` with the chosen path. A `none` that is not
/// empty is the title of an item whose path is empty.
void promptForField(QWidget* button, const ProfileResult& fields, const QString& none,
                    const std::function<bool(const profile::Field&)>& isOffered,
                    const std::function<void(const std::string&)>& then);

class SummaryChips : public QWidget {
    Q_OBJECT
public:
    explicit SummaryChips(QWidget* parent);

    void setQuery(const profile::SummaryQuery& query, ProfileResult fields);

signals:
    void queryEdited(const profile::SummaryQuery& query);

private:
    void addChip(const QString& title, std::function<void(profile::SummaryQuery&)> remove);
    void fillAddMenu(QMenu& menu);
    void edit(const std::function<void(profile::SummaryQuery&)>& change);

    profile::SummaryQuery query_;
    ProfileResult fields_;
    QWidget* add_;
    QWidgetList chips_;
};

class SummaryView : public QWidget {
    Q_OBJECT
public:
    /// The table has no more. The engine chooses them in the query's order.
    static constexpr std::size_t maxRows = 50'000;

    explicit SummaryView(QWidget* parent);

    /// Shows the reader's summary in the order of `wanted`, or why there is none.
    void showSummary(const ProfileReader& reader, const profile::SummaryQuery& wanted, bool utc);
    bool hasRows() const;
    /// `name` is the proposed name of the file, without an ending.
    void exportRows(QString name);

signals:
    void conditionChosen(const QString& condition);
    void orderRequested(profile::RowOrder order);

private:
    QStackedWidget* stack_;
    FiguresTable* table_;
    EmptyState* empty_;
    QLabel* note_;

    // What the table shows.
    ProfileResult result_;
    profile::SummaryQuery query_;
    profile::TimeZone zone_;
};

} // namespace ui
