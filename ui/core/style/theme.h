#pragma once
// The application's palette, fonts and style sheet. The mode (light, dark or system) is stored in the
// settings. UI thread.

#include <QFont>
#include <QObject>

class QApplication;
class QLabel;
class QWidget;

namespace ui::style {

class Theme : public QObject {
    Q_OBJECT
public:
    enum class Mode { system, light, dark };

    static Theme& instance();
    /// Applies the Fusion style, the stored mode and the fonts. Call it once, before creating a window.
    /// `family` overrides the default font, which is Inter if it is installed and the system font otherwise.
    void start(QApplication& app, const QString& family = {});
    Mode mode() const { return mode_; }
    void setMode(Mode mode);
    /// For a platform that does not tell Qt when its color scheme changes.
    void setSystemDark(bool dark);

signals:
    /// The colors changed. Anything that caches them must repaint.
    void changed();

private:
    Theme() = default;
    void apply();
    bool systemIsDark() const;

    QApplication* app_ = nullptr;
    Mode mode_ = Mode::system;
    bool platformDark_ = false;
    bool applied_ = false;
    bool appliedDark_ = false;
};

/// Sizes of the type scale relative to the application's font (13 at 96 dpi).
enum class Text {
    caption,  ///< 11.5 px
    body,     ///< 13 px
    strong,   ///< 13 px, semibold
    title,    ///< 15 px, semibold
    headline, ///< 20 px, semibold; for a prominent number
    display,  ///< 24 px, semibold; for page titles
    mono,     ///< 12.5 px, monospace; for records, offsets and code
};
QFont font(Text role);

/// Sets a dynamic property that the style sheet uses ("kind", "card", "bar", "banner", "invalid") and
/// repolishes the widget.
void setStyleProperty(QWidget* widget, const char* name, const QVariant& value);
/// Sets a button's kind: "primary", "danger", "link", "quiet", "segment", "dashed", or empty for plain.
void setKind(QWidget* button, QLatin1StringView kind);
/// A label's text color, as defined in the style sheet.
enum class Tone { normal, muted, faint, accent, ok, warning, bad };
void setTone(QWidget* widget, Tone tone);
/// Sets a label's font and tone.
void styleLabel(QLabel* label, Text role, Tone tone = Tone::normal);

} // namespace ui::style
