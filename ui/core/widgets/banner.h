#pragma once
// A dismissible message bar across the page, with at most one action button. UI thread.

#include <QFrame>
#include <functional>

class QLabel;
class QProgressBar;
class QPushButton;

namespace ui {

class Banner : public QFrame {
    Q_OBJECT
public:
    enum class Kind { info, warning, bad };
    enum class Shape {
        wrapped,
        line,        ///< As low as a button. The message is elided.
        lastingLine, ///< A line that cannot be dismissed.
    };
    explicit Banner(QWidget* parent = nullptr, Shape shape = Shape::wrapped);

    /// Shows a message, with a button unless `action` is empty. A click calls `run` if it is set, and
    /// otherwise emits triggered().
    void showMessage(Kind kind, const QString& message, const QString& action = {},
                     std::function<void()> run = {});
    /// Shows a message with a busy indicator.
    void progress(const QString& message, const QString& action = {});
    /// Shows a lasting warning, or hides the banner if it is empty. Once dismissed, it stays hidden until it
    /// changes.
    void setProblem(const QString& problem);
    QString message() const;
    /// Waits for the end of a click or a drag in the parent, whose contents would shift.
    void setVisible(bool visible) override;

signals:
    void triggered();
    void dismissed();

private:
    void display(const QString& kind, const QString& message, const QString& action, bool moving);

    Shape shape_;
    QString problem_;
    bool wantsVisible_ = false;
    QLabel* message_ = nullptr;
    QPushButton* actionButton_ = nullptr;
    QPushButton* closeButton_ = nullptr;
    QProgressBar* progressBar_ = nullptr;
    std::function<void()> actionCallback_;
};

} // namespace ui
