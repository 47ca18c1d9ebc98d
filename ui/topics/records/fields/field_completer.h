#pragma once
// Completes the names of fields while a filter is typed. UI thread.

#include "ui/topics/records/fields/profile_reader.h"

#include <QCompleter>
#include <QStringListModel>

class QLineEdit;

namespace ui {

class FieldCompleter : public QCompleter {
    Q_OBJECT
public:
    explicit FieldCompleter(QLineEdit& filter);

    void setFields(ProfileResult fields) { fields_ = std::move(fields); }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    /// Where the word before the cursor starts.
    qsizetype wordStart() const;
    void offer();
    void insert(const QString& path);

    QLineEdit& filter_;
    ProfileResult fields_;
    QStringListModel paths_;
};

} // namespace ui
