#pragma once
// The card at the right of a page that shows the selected item. A window shows one inspector at a time. UI
// thread.

#include "ui/core/widgets/card.h"
#include "ui/core/widgets/status_pill.h"

namespace ui {

class WrapLayout;

/// Hidden at first. The page shows it while something is selected, and fills its body().
class Inspector : public Card {
    Q_OBJECT
public:
    explicit Inspector(QWidget* parent);

    /// The name is elided, and the summary wraps.
    void setHeading(const QString& name, const QString& summary = {});
    /// An empty `text` hides the pill.
    void setStatus(const QString& text, const style::StateColors& colors) { pill_->set(text, colors); }
    /// Appends buttons to the row at the bottom, which wraps.
    void addActions(std::initializer_list<QWidget*> actions);
    /// The content between the heading and the actions. It scrolls if it does not fit.
    QVBoxLayout* body() { return content_; }

    /// Hides the inspector and emits closed().
    void dismiss();

signals:
    /// The user closed it, or another inspector opened. The page must clear its selection.
    void closed();

protected:
    void showEvent(QShowEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    QLabel* name_;
    StatusPill* pill_;
    QLabel* summary_;
    QVBoxLayout* content_;
    WrapLayout* actions_;
};

enum class InspectorWidth {
    narrow, ///< For facts and sentences.
    wide,   ///< For tables, charts and code.
};

/// Returns a widget that holds `content` with `inspector` at its right. The user can drag the gap between
/// them. If the content would get less than its minimum width, the inspector lies over it.
QWidget* withInspector(QWidget* content, QWidget* inspector, InspectorWidth width = InspectorWidth::narrow);

} // namespace ui
