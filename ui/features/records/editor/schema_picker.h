#pragma once
// Chooses the subject, the version and the Protobuf message that encode a key or value. UI thread.

#include "api/commands/schema_commands.h"
#include "serde/schema/encoder.h"

#include <QWidget>

class QComboBox;
class QPushButton;
class QTimer;

namespace ui {

class SessionBridge;

/// Replaces the items of an editable box with the registry's subjects when they arrive, and keeps its text.
void fillSubjects(SessionBridge& bridge, QComboBox* box);

class SchemaPicker : public QWidget {
    Q_OBJECT
public:
    struct Choice {
        QString subject;
        int version = serde::latest_version;
        std::string message; ///< Empty for the first message.
        bool operator==(const Choice&) const = default;
    };

    /// `title` names the key or value. It sends no command while it is hidden.
    SchemaPicker(SessionBridge& bridge, const QString& title, QWidget* parent);

    const Choice& choice() const { return choice_; }
    void choose(Choice choice);
    /// Null while there is a problem().
    const serde::Encoder* encoder() const { return encoder_ ? &*encoder_ : nullptr; }
    const QString& problem() const { return problem_; }

signals:
    void changed();
    /// choose() was called, by the user or by code.
    void chosen();
    void sampleRequested();

protected:
    void showEvent(QShowEvent* event) override;

private:
    void load();
    void onSchema(const api::SchemaResponse& response);
    void setResult(std::optional<serde::Encoder> encoder, const QString& problem);
    void showVersionMenu(const api::SubjectResponse& subject);

    SessionBridge& bridge_;
    QComboBox* subject_;
    QPushButton* version_;
    QPushButton* sample_;
    QTimer* loadTimer_;
    Choice choice_;
    QString problem_;
    std::optional<serde::Encoder> encoder_;
    int generation_ = 0; ///< Identifies the responses that are still wanted.
};

} // namespace ui
