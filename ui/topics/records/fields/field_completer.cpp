#include "ui/topics/records/fields/field_completer.h"

#include "serde/filter.h"
#include "ui/core/style/format.h"

#include <QAbstractItemView>
#include <QCoreApplication>
#include <QKeyEvent>
#include <QLineEdit>

namespace ui {

FieldCompleter::FieldCompleter(QLineEdit& filter) : QCompleter(&filter), filter_(filter) {
    setModel(&paths_);
    setWidget(&filter);
    setCompletionMode(UnfilteredPopupCompletion);
    connect(&filter, &QLineEdit::textEdited, this, &FieldCompleter::offer);
    connect(this, qOverload<const QString&>(&QCompleter::activated), this, &FieldCompleter::insert);
}

qsizetype FieldCompleter::wordStart() const {
    const QString text = filter_.text();
    qsizetype start = filter_.cursorPosition();
    while (start > 0 && !QStringView(u" ()!&|=<>~").contains(text[start - 1])) --start;
    return start;
}

void FieldCompleter::offer() {
    constexpr qsizetype maxOffered = 100;
    const qsizetype start = wordStart();
    const QString before = filter_.text().left(start);
    const QString word = filter_.text().mid(start, filter_.cursorPosition() - start);

    // A plain search and a quoted text have no fields.
    const bool isOperand = start == 0 ? word.startsWith(u'$') || word.contains(u'.')
                                      : serde::Filter::looks_like_filter(filter_.text().toStdString());
    const bool startsLikeField = word.startsWith(u'$') || (word.size() > 1 && word[0].isLetter());
    const bool isQuoted = before.count(u'"') % 2 == 1;

    QStringList offered;
    if (fields_ && isOperand && startsLikeField && !isQuoted) {
        const QString part = word.startsWith(u"$.") ? word.mid(2) : word;
        for (const profile::Field& field : fields_->fields) {
            const QString path = qt(field.path);
            if (path != word && path.contains(part, Qt::CaseInsensitive)) offered << path;
            if (offered.size() == maxOffered) break;
        }
    }

    paths_.setStringList(offered);
    if (offered.isEmpty()) return popup()->hide();
    complete();
    popup()->setCurrentIndex({});
}

void FieldCompleter::insert(const QString& path) {
    const auto start = static_cast<int>(wordStart());
    filter_.setSelection(start, filter_.cursorPosition() - start);
    filter_.insert(path);
    popup()->hide();
}

/// Tab takes the first name. Enter takes one only if the user has moved to it, and otherwise reads.
bool FieldCompleter::eventFilter(QObject* watched, QEvent* event) {
    if (watched == &filter_ || event->type() != QEvent::KeyPress)
        return QCompleter::eventFilter(watched, event);

    const int key = static_cast<QKeyEvent*>(event)->key();
    const QModelIndex current = popup()->currentIndex();
    if (key != Qt::Key_Tab && key != Qt::Key_Return && key != Qt::Key_Enter)
        return QCompleter::eventFilter(watched, event);

    if (current.isValid() || key == Qt::Key_Tab) {
        insert(paths_.stringList().value(std::max(0, current.row())));
    } else {
        popup()->hide();
        QCoreApplication::sendEvent(&filter_, event);
    }
    return true;
}

} // namespace ui
