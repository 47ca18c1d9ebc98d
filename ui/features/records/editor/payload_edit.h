#pragma once
// Editor for a record key or value as text, hex, null, or JSON that a schema encodes. An empty text is not
// null. UI thread.

#include "api/rows/rows.h"
#include "base/bytes.h"
#include "ui/features/records/editor/schema_picker.h"
#include "ui/features/records/subject_watch.h"

#include <QWidget>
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

    /// A key's field has a single line, and accepts no line feeds.
    PayloadEdit(SessionBridge& bridge, serde::RecordPart part, QWidget* parent = nullptr);

    /// Returns nullopt if the payload is null.
    Payload payload() const;
    /// Shows the payload as text if possible, and otherwise as hex.
    void setPayload(const Payload& payload);
    Form form() const;
    void setForm(Form form);
    /// Sets the target topic. If it has a subject, such as "orders-value", text is encoded with its schema
    /// unless the user has chosen otherwise for that topic. That choice is kept in QSettings "produce/".
    void setTopic(const api::TopicRow& topic);
    /// The input as it was typed, even if it is not valid.
    struct Draft {
        Form form = Form::text;
        QString text;
        SchemaPicker::Choice schema;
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
    struct Chosen {
        QString situation;
        Form form = Form::text; ///< Form::text or Form::schema.
        SchemaPicker::Choice schema;
    };

    void onFormSelected();
    void followSubject();
    /// Identifies the topic, which may be re-created under its name, and whether it has a subject.
    QString situation() const;
    /// The user's choice for this topic, unless it was made in another situation().
    const Chosen* chosen() const;
    QString settingsKey() const;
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
    SubjectWatch watch_;
    std::pair<std::string, base::TopicId> topic_;
    Chosen chosen_;
    bool isVerbatim_ = false; ///< The text is an unedited existing record, so it is not encoded.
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
