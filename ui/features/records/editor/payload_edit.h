#pragma once
// Editor for a record key or value as text, hex, null, or JSON that a schema encodes. An empty text is not
// null. UI thread.

#include "base/bytes.h"
#include "ui/features/records/editor/schema_picker.h"

#include <QTimer>
#include <QWidget>
#include <map>
#include <optional>
#include <vector>

class QComboBox;
class QLabel;
class QPlainTextEdit;

namespace ui {

class PayloadEdit : public QWidget {
    Q_OBJECT
public:
    enum class Form { text, hex, null, schema };
    using Payload = std::optional<std::vector<base::Byte>>;

    /// `lines` is the field's height. A single-line field accepts no line feeds.
    PayloadEdit(SessionBridge& bridge, const QString& title, int lines, QWidget* parent = nullptr);

    /// Returns nullopt if the payload is null.
    Payload payload() const;
    /// Shows the payload as text if possible, and otherwise as hex.
    void setPayload(const Payload& payload);
    Form form() const;
    void setForm(Form form);
    /// Sets the subject of the target topic, such as "orders-value". Text is then encoded with its schema if
    /// it has one, unless the user has chosen otherwise for that subject.
    void setSubject(const QString& subject);
    /// The input as it was typed, even if it is not valid.
    struct Draft {
        Form form = Form::text;
        QString text;
        SchemaPicker::Choice schema;
        std::map<QString, Form> chosenForms;
        bool isVerbatim = false;
    };
    Draft draft() const;
    void restore(const Draft& draft);
    /// Returns false while the hex input is incomplete or there is a schemaProblem().
    bool isValid() const;
    /// Why the JSON cannot be encoded, or that the subject is still being looked up. Otherwise empty.
    const QString& schemaProblem() const { return schemaProblem_; }
    SchemaPicker& schemaPicker() { return *picker_; }
    QPlainTextEdit* field() { return field_; }

signals:
    void changed();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void onFormSelected();
    void lookUpSubject();
    void onLookup(const api::ResponseBody& response);
    void followSubject();
    void recordChosenForm();
    /// Form::text or Form::schema, for the current subject.
    Form textForm() const;
    /// Changes the form without recording it as a choice.
    void proposeForm(Form form);
    void refresh();
    void buildSchemaRows(SessionBridge& bridge, const QString& title);
    void encode();
    void insertSample();

    SessionBridge& bridge_;
    QString subject_;
    std::optional<bool> subjectExists_ = false; ///< Nullopt until the registry has answered.
    std::map<QString, Form> chosenForms_;       ///< Form::text or Form::schema, by subject.
    std::map<QString, SchemaPicker::Choice> chosenSchemas_;
    bool isVerbatim_ = false; ///< The text is that of an existing record, so it is not encoded.
    QString lookupProblem_;   ///< Why `subjectExists_` is not known.
    QTimer lookupRetry_;
    QComboBox* encodingBox_;
    QLabel* validationLabel_;
    QPlainTextEdit* field_;
    bool singleLine_;
    SchemaPicker* picker_ = nullptr;
    QLabel* schemaLabel_ = nullptr;
    QString schemaProblem_;
    std::vector<base::Byte> encoded_;
    QString textBeforeNull_; ///< The text typed before Null was selected.
};

} // namespace ui
