#pragma once
// The fields of the matching records, beside the table. A click on a value or a mark asks for its records.
// UI thread.

#include "ui/core/widgets/card.h"
#include "ui/topics/records/fields/fields_model.h"

class QListView;

namespace ui {

class FieldsPanel : public Card {
    Q_OBJECT
public:
    explicit FieldsPanel(QWidget* parent);

    /// `note` says why there are no fields, or which are missing.
    void showResult(ProfileResult result, FieldsModel::Context context, const QString& note);

signals:
    void conditionChosen(const QString& condition);
    void markChosen(const profile::Field& field, const profile::Mark& mark);
    void columnToggled(const QString& path);
    void groupToggled(const QString& path);
    void comparisonRequested(const QString& path);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    /// The second action of a line excludes its value, or groups by its field.
    void activate(int row, bool isSecondAction);

    FieldsModel model_;
    ProfileResult result_;
    QListView* list_;
    QLabel* note_;
};

} // namespace ui
