#include "ui/shell/new_cluster/draft_controls.h"

#include "ui/core/panes/page_parts.h"
#include "ui/core/panes/reasons.h"

#include <QButtonGroup>
#include <QCoreApplication>
#include <QKeyEvent>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

struct DraftControls {
    Q_DECLARE_TR_FUNCTIONS(ui::DraftControls)
};

class DraftUndoKeys : public QObject {
public:
    explicit DraftUndoKeys(LayoutDraft& draft) : QObject(&draft), draft_(draft) {}

protected:
    bool eventFilter(QObject*, QEvent* event) override {
        if (event->type() != QEvent::KeyPress && event->type() != QEvent::ShortcutOverride) return false;

        const QKeyCombination keys = static_cast<QKeyEvent*>(event)->keyCombination();
        const bool undoes = keys == (Qt::CTRL | Qt::Key_Z);
        const bool redoes = keys == (Qt::CTRL | Qt::SHIFT | Qt::Key_Z) || keys == (Qt::CTRL | Qt::Key_Y);
        if (!undoes && !redoes) return false;

        event->accept();
        if (event->type() == QEvent::ShortcutOverride) return true;

        // Queued, because the change deletes a card that has received the key.
        QMetaObject::invokeMethod(&draft_, undoes ? &LayoutDraft::undo : &LayoutDraft::redo,
                                  Qt::QueuedConnection);
        return true;
    }

private:
    LayoutDraft& draft_;
};

QSpinBox* makeDraftNumber(const QString& title, const char* name, int maximum) {
    QSpinBox* field = withName(new QSpinBox, name);
    field->setAccessibleName(title);
    field->setRange(1, maximum);
    return field;
}

} // namespace

QWidget* makeSegmentButton(const QString& text, const QString& name, QButtonGroup& group, int id) {
    auto* button = new QPushButton(text);
    button->setObjectName(name);
    button->setAccessibleName(text);
    button->setCheckable(true);
    style::setKind(button, "segment"_L1);
    group.addButton(button, id);
    return button;
}

void addDraftSizeFields(FormLayout& form, LayoutDraft& draft) {
    auto* azs = new QButtonGroup(&form);
    QWidgetList row;
    for (int count = 1; count <= int{api::max_local_azs}; ++count) {
        row << makeSegmentButton(QString::number(count), u"azs%1"_s.arg(count), *azs, count);
        row.back()->setAccessibleName(DraftControls::tr("%n availability zone(s)", nullptr, count));
    }

    form.add(DraftControls::tr("Zones"), row.front(), row.mid(1));

    QSpinBox* brokers =
        makeDraftNumber(DraftControls::tr("Brokers"), "brokerCount", int{api::max_local_brokers});
    QSpinBox* storage = makeDraftNumber(DraftControls::tr("Storage per broker"), "storage", 16384);
    storage->setSuffix(DraftControls::tr(" GiB"));
    storage->setToolTip(DraftControls::tr("The size of each broker's volume. No disk space is reserved."));

    auto* storageLabel = new QLabel(storage->accessibleName());
    storageLabel->setIndent(12);
    form.add(brokers->accessibleName(), brokers, {storageLabel, storage});

    const auto show = [&draft, azs, brokers, storage] {
        const int count = static_cast<int>(draft.layout().broker_count());
        if (brokers->value() != count) {
            brokers->setMinimum(std::min(count, 1));
            brokers->setValue(count);
        }

        azs->button(static_cast<int>(draft.layout().azs.size()))->setChecked(true);
        if (storage->value() != draft.storageGib()) storage->setValue(draft.storageGib());
    };
    show();

    QObject::connect(&draft, &LayoutDraft::changed, azs, show);
    QObject::connect(azs, &QButtonGroup::idClicked, &draft, &LayoutDraft::setAzCount);
    QObject::connect(brokers, &QSpinBox::valueChanged, &draft, &LayoutDraft::setBrokerCount);
    QObject::connect(storage, &QSpinBox::valueChanged, &draft, &LayoutDraft::setStorageGib);
}

void addDraftUndo(DialogFrame& dialog, LayoutDraft& draft) {
    constexpr auto on_the_left = QDialogButtonBox::ResetRole;
    QPushButton* undo =
        dialog.addButton(DraftControls::tr("Undo"), "undo", [&draft] { draft.undo(); }, on_the_left);
    QPushButton* redo =
        dialog.addButton(DraftControls::tr("Redo"), "redo", [&draft] { draft.redo(); }, on_the_left);
    for (QPushButton* button : {undo, redo}) style::setKind(button, "link"_L1);

    const auto show = [&draft, undo, redo] {
        enableUnless(undo,
                     draft.undoText().isEmpty() ? DraftControls::tr("There is nothing to undo.") : QString(),
                     DraftControls::tr("Undo: %1 (Ctrl+Z)").arg(draft.undoText()));
        enableUnless(redo,
                     draft.redoText().isEmpty() ? DraftControls::tr("There is nothing to redo.") : QString(),
                     DraftControls::tr("Redo: %1 (Ctrl+Shift+Z)").arg(draft.redoText()));
    };
    show();
    QObject::connect(&draft, &LayoutDraft::changed, undo, show);

    auto* keys = new DraftUndoKeys(draft);
    dialog.installEventFilter(keys);
    for (QWidget* child : dialog.findChildren<QWidget*>()) child->installEventFilter(keys);
}

} // namespace ui
