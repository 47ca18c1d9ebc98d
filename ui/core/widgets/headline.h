#pragma once
// The answer to a page's one question: a word such as "At risk", and one sentence. UI thread.

#include "ui/core/style/theme.h"

#include <QLabel>

namespace ui {

/// It takes the free width of its row. Its height fits two lines, so a longer sentence moves nothing.
class Headline : public QWidget {
    Q_OBJECT
public:
    explicit Headline(QWidget* parent);

    void set(const QString& word, style::Tone tone, const QString& sentence);
    QString word() const { return word_->text(); }
    QString sentence() const { return sentence_->text(); }

private:
    QLabel* word_;
    QLabel* sentence_;
};

} // namespace ui
