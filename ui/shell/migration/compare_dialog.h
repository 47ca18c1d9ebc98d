#pragma once
// "Compare": the differences between the resources of any two open clusters, saved contexts or documents. It
// only reads. UI thread.

#include "ui/core/panes/dialog_frame.h"
#include "ui/core/panes/dialog_parts.h"
#include "ui/shell/migration/migration_host.h"
#include "ui/shell/migration/resource_text.h"

#include <array>

class QButtonGroup;
class QCheckBox;
class QLayout;

namespace ui {

class ChangeTable;
class ClusterPicker;

class CompareDialog : public DialogFrame {
    Q_OBJECT
public:
    /// `current` is the initial left side, and may be null.
    CompareDialog(MigrationHost host, ClusterContext* current, QWidget* parent);

private:
    struct Side {
        ClusterPicker* picker = nullptr;
        std::optional<ComparedSide> contents; ///< Unset until they have been read.
        QString failure;
        bool requested = false; ///< Reading the current selection has begun.
        int sequence = 0;       ///< Identifies the latest request.
    };

    QLayout* makePickerRow();
    QLayout* makeFilterRow();
    void restartReading(Side& side);
    /// Reads a document in the background, and a cluster as soon as it is running.
    void read(Side& side);
    void refresh();
    void compare();
    /// REQUIRES: both sides have been read.
    void findDifferences();
    /// Shows why there is no comparison yet. Returns false if both sides have been read.
    bool showPendingSide();
    std::vector<api::ResourceChange> filteredDifferences() const;
    QStringList filteredBrokerDifferences() const;
    void showDifferences();
    void copyDifferences();

    const MigrationHost host_;
    std::array<Side, 2> sides_;
    std::optional<std::vector<api::ResourceChange>> differences_;
    QStringList brokerDifferences_, comparisonNotes_; ///< Empty while `differences_` is unset.
    QButtonGroup* types_ = nullptr; ///< The ids are api::ResourceType values, and one for all types.
    QCheckBox* placement_ = nullptr;
    QLineEdit* filter_ = nullptr;
    ChangeTable* table_ = nullptr;
    QLabel* summary_ = nullptr;
    NotesView* brokers_ = nullptr;
    NotesView* notes_ = nullptr;
    QPushButton* copyButton_ = nullptr;
};

} // namespace ui
