#pragma once
// The listeners as a list with each one's switch, port, requirements and state, followed by the settings that
// apply to all. It only edits a ListenerPlan and does not access a cluster. UI thread.

#include "api/rows/security.h"
#include "ui/core/widgets/card.h"
#include "ui/core/widgets/form_layout.h"
#include "ui/core/widgets/status_pill.h"

#include <QGridLayout>
#include <map>

namespace ui {

class ListenerForm : public Card {
    Q_OBJECT
public:
    explicit ListenerForm(QWidget* parent);

    /// `row` is the current state and `plan` the desired one, which the controls show.
    void set(const api::SecurityRow& row, const api::ListenerPlan& plan);
    const api::ListenerPlan& plan() const { return plan_; }
    /// Disables the controls with `reason` as the tooltip. An empty reason enables them.
    void setReason(const QString& reason);

signals:
    /// The user changed a control.
    void changed();

private:
    struct Row {
        QCheckBox* open;
        QLabel *port, *requirements, *address;
        StatusPill* state;
    };
    void addListener(api::ListenerKind kind, QGridLayout& grid);
    void showListener(const api::ListenerRow& listener, const api::ListenerPlan& applied);
    void showReach(const api::SecurityRow& row);

    api::ListenerPlan plan_;
    std::map<api::ListenerKind, Row> rows_;
    FormLayout* form_;
    Choice *certificate_, *reach_;
    QCheckBox* interBrokerTls_;
    QLabel *reachNote_, *interBrokerNote_;
};

} // namespace ui
