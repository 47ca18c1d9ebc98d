#pragma once
// The placeholder for an empty list: an icon, a title, a message and a button for the next step. UI thread.

#include <QWidget>
#include <functional>

class QHBoxLayout;
class QLabel;
class QPushButton;

namespace ui {

class EmptyState : public QWidget {
    Q_OBJECT
public:
    explicit EmptyState(QWidget* parent = nullptr);
    /// There is no button if `action` is empty. `second` labels a plain button beside the primary one.
    EmptyState(const QString& icon, const QString& title, const QString& message, const QString& action,
               QWidget* parent = nullptr);

    void set(const QString& icon, const QString& title, const QString& message, const QString& action,
             const QString& second = {});
    /// Like set(), but the button calls `run` instead of emitting triggered().
    void offer(const QString& icon, const QString& title, const QString& message = {},
               const QString& action = {}, std::function<void()> run = {});
    /// Adds a plain button to the last offer().
    void offerSecond(const QString& action, std::function<void()> run);
    /// Always hides the icon. Otherwise it is hidden only when the widget is too short.
    void setCompact();
    QPushButton* button() { return button_; }

signals:
    void triggered();
    void secondTriggered();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void drawIcon();
    void fitHeight();
    void setReducedHeight(bool low);
    int heightOf(const QLabel* words) const;

    QString iconName_;
    QLabel* icon_ = nullptr;
    QLabel* title_ = nullptr;
    QLabel* message_ = nullptr;
    QPushButton* button_ = nullptr;
    QPushButton* secondButton_ = nullptr;
    std::function<void()> run_, runSecond_;
    bool compact_ = false;
    bool reducedHeight_ = false;
};

} // namespace ui
