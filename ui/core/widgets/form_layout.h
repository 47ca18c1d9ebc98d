#pragma once
// A form of labelled rows with hints and validation. A field's error appears below it only after the user has
// changed the field or tried to submit the form. UI thread.

#include "ui/core/widgets/choice.h"

#include <QCheckBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QSpinBox>
#include <functional>
#include <vector>

namespace ui {

/// Sets the object name, which tests and scenes use, and returns the widget.
template <class Widget>
Widget* withName(Widget* widget, const char* name) {
    widget->setObjectName(QLatin1StringView(name));
    return widget;
}

class FormLayout : public QFormLayout {
    Q_OBJECT
public:
    /// Returns what is wrong, or an empty string.
    using Rule = std::function<QString()>;
    enum class Path { file, folder };

    /// Without `parent`, add the form to a widget's layout before you add rows.
    explicit FormLayout(QWidget* parent = nullptr);

    /// Adds a row with `field`, followed by the `beside` widgets. The label becomes the field's buddy, and
    /// its accessible name unless it has one. A widget reports edits with a `changed()` signal or its user
    /// property.
    template <class Field>
    Field* add(const QString& label, Field* field, const QWidgetList& beside = {}) {
        addField(label, field, beside, false);
        return field;
    }
    /// Adds a row without a label that spans both columns.
    template <class Field>
    Field* addWide(Field* field) {
        addField({}, field, {}, true);
        return field;
    }
    QLineEdit* addLine(const QString& label, const QString& text = {}, const QString& placeholder = {});
    /// The minimum is shown as `special` unless that is empty.
    QSpinBox* addNumber(const QString& label, std::pair<int, int> range, int value,
                        const QString& suffix = {}, const QString& special = {});
    Choice* addChoice(const QString& label, const Choice::Items& items, const QVariant& value = {});
    /// Adds a combo box that also accepts other text than `suggestions`. It starts empty.
    QComboBox* addEditableChoice(const QString& label, const QStringList& suggestions,
                                 const QString& placeholder = {});
    QCheckBox* addCheck(const QString& text, bool checked = false);
    /// Adds a line with a button that opens a file dialog. Choosing a path emits returnPressed(). Read it
    /// with expandUserPath().
    QLineEdit* addPath(const QString& label, Path kind, const QString& text = {},
                       const QStringList& filters = {});

    // In the following functions, `field` is a widget that was added as a field or beside one.

    /// Sets the text below the field, which an error replaces.
    void setHint(QWidget* field, const QString& hint, bool isWarning = false);
    /// The rule applies while the field is enabled and its row is shown.
    void addRule(QWidget* field, Rule rule);
    /// Adds the rule that the field's text is not blank. `message` says what to enter.
    void require(QWidget* field, const QString& message);
    /// Shows a server's error below the field until the next edit. It does not prevent submitting again.
    void showError(QWidget* field, const QString& error);
    /// Shows or hides the field's row.
    void setFieldVisible(QWidget* field, bool visible);

    /// Calls `update` now, and after each edit before the rules are checked.
    void onChange(const std::function<void()>& update);

    struct Problem {
        QString message;          ///< Empty if all rules hold.
        QWidget* field = nullptr; ///< The first field that breaks a rule.
        bool isShown = false;     ///< Whether the message is below the field.
    };
    /// Checks the rules and updates the texts below the fields. Every edit does this too. With `touchAll`,
    /// fields that the user has not changed also show their errors from now on.
    Problem validate(bool touchAll = false);

signals:
    /// A field was edited, by the user or by code.
    void changed();

private slots:
    void onFieldChanged();

private:
    struct Row {
        QWidget* cell = nullptr; ///< Holds the field, the widgets beside it and the note.
        QLabel* note = nullptr;
        QString hint, serverError;
        bool isHintWarning = false, isTouched = false, isVisible = true;
        std::vector<std::pair<QWidget*, Rule>> rules;
    };

    void addField(const QString& label, QWidget* field, const QWidgetList& beside, bool isWide);
    Row& rowOf(const QWidget* field);
    static void showNote(const Row& row, const QString& error);

    std::vector<Row> rows_;
    std::vector<std::function<void()>> updates_;
};

} // namespace ui
