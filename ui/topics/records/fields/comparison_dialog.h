#pragma once
// Compares the values of a field with those in another topic, which can be of another open cluster. The
// topics are read one after the other, so that only one is being counted in memory. UI thread.

#include "profile/comparison.h"
#include "ui/core/panes/dialog_frame.h"
#include "ui/topics/records/fields/profile_reader.h"

class QButtonGroup;

namespace ui {

class FiguresTable;

class ComparisonDialog : public DialogFrame {
    Q_OBJECT
public:
    struct Side {
        ClusterContext& cluster;
        api::ScanRecords selection;
        QString field;
    };

    /// Starts at once. `filter` describes the selection of `here`.
    ComparisonDialog(const Side& here, const Side& there, const QString& filter, QWidget* parent);

    /// Lists the topics of all open clusters below `anchor`, and opens the dialog for the chosen one.
    static void prompt(QWidget* anchor, const Side& here, const QString& filter,
                       const std::function<void(const QString& condition)>& showRecords);

signals:
    /// The user wants the records of the first topic that meet this condition.
    void recordsRequested(const QString& condition);

private:
    void start();
    void read(ProfileReader& reader, const Side& side);
    void promptForOtherField();
    void onProgress();
    /// Why the reader's result cannot be compared, or an empty text.
    QString problemOf(const ProfileReader& reader, const Side& side);
    /// Compares the two results on a pool thread, because they can have millions of rows.
    void compare(profile::RowOrder order);
    void showComparison();
    void openRecords(std::size_t row);

    Side here_, there_;
    ProfileReader hereReader_{here_.cluster}, thereReader_{there_.cluster};
    ProfileReader fieldsReader_{there_.cluster}; ///< For promptForOtherField().
    bool readsAll_ = false;
    int generation_ = 0; ///< Identifies the comparison that is being computed.
    std::shared_ptr<const profile::Comparison> comparison_;
    profile::RowOrder order_;

    QPushButton* otherField_;
    QButtonGroup* differences_;
    FiguresTable* table_;
    QLabel* note_;
    QPushButton *readAll_, *export_;
};

} // namespace ui
