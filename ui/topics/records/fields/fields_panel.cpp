#include "ui/topics/records/fields/fields_panel.h"

#include "profile/conditions.h"
#include "ui/core/style/format.h"
#include "ui/core/style/icons.h"
#include "ui/core/widgets/cell_delegate.h"
#include "ui/core/widgets/form_layout.h"
#include "ui/core/widgets/layouts.h"
#include "ui/core/widgets/painting.h"

#include <QKeyEvent>
#include <QListView>
#include <QMouseEvent>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

using FieldLineKind = FieldsModel::Kind;

bool isCountedLine(FieldLineKind kind) {
    return kind == FieldLineKind::type || kind == FieldLineKind::value;
}

/// The square at the end of a line, whose icon starts the second action.
QRect secondActionArea(const QRect& line) {
    return {line.right() - line.height(), line.top(), line.height(), line.height()};
}

class FieldLineDelegate : public CellDelegate {
public:
    FieldLineDelegate(const FieldsModel& model, QObject* parent) : CellDelegate(parent), model_(model) {}

    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex&) const override {
        return {0, option.fontMetrics.height() + 8};
    }

private:
    void paintContent(QPainter& painter, const QStyleOptionViewItem& option,
                      const QModelIndex& index) const override {
        const style::Colors& c = style::colors();
        const FieldsModel::Line& line = model_.line(index.row());
        const bool isField = line.kind == FieldLineKind::field;
        QRect box = option.rect.adjusted(isField ? padding : 2 * padding, 0, -padding, 0);

        if (isField && model_.isOpen(*line.field)) painter.fillRect(option.rect, c.accentTint);
        const bool isPointedAt = option.state.testAnyFlags(QStyle::State_MouseOver | QStyle::State_HasFocus);
        const QRect corner = secondActionArea(option.rect);
        if (isCountedLine(line.kind) || (isField && isPointedAt)) box.setRight(corner.left());
        if (isPointedAt && (isField || isCountedLine(line.kind))) {
            style::icon(isField ? u"chart"_s : u"minus"_s, c.accent)
                .paint(&painter, corner.adjusted(5, 5, -5, -5));
        }

        if (isField || isCountedLine(line.kind)) paintNote(painter, box, index);

        const bool isFact = line.kind == FieldLineKind::fact;
        const bool isData = isField || line.kind == FieldLineKind::value;
        const bool isOpen = isField && model_.isOpen(*line.field);
        painter.setFont(style::font(isOpen   ? style::Text::strong
                                    : isFact ? style::Text::caption
                                             : style::Text::body));
        painter.setPen(isData                                       ? c.text
                       : isFact || line.kind == FieldLineKind::type ? c.textMuted
                       : line.kind == FieldLineKind::mark           ? c.warning.text
                                                                    : c.accent);
        drawElided(painter, box, index.data().toString(), isData ? Qt::ElideMiddle : Qt::ElideRight,
                   Qt::AlignLeft);
    }

    /// Takes the room of the note and the bar from `box`.
    void paintNote(QPainter& painter, QRect& box, const QModelIndex& index) const {
        const style::Colors& c = style::colors();
        const FieldsModel::Line& line = model_.line(index.row());
        const bool isField = line.kind == FieldLineKind::field;
        const QString note = index.data(FieldsModel::noteRole).toString();

        // A long name has priority over an ordinary note, but not over a mark.
        const bool isMarked = isField && !line.field->marks.empty();
        const int nameWidth =
            QFontMetrics(style::font(style::Text::strong)).horizontalAdvance(index.data().toString());
        painter.setFont(style::font(style::Text::caption));
        painter.setPen(isMarked ? c.warning.text : c.textMuted);

        const QFontMetrics metrics = painter.fontMetrics();
        const int room = std::max(box.width() - nameWidth - padding, box.width() * (isMarked ? 3 : 1) / 5);
        const int width = isField ? std::min(room, metrics.horizontalAdvance(note) + 2)
                                  : metrics.horizontalAdvance(u"> 999 %"_s);
        drawElided(painter, box.adjusted(box.width() - width, 0, 0, 0), note, Qt::ElideRight, Qt::AlignRight);
        box.setRight(box.right() - width - padding / 2);
        if (isField) return;

        constexpr int barHeight = 6;
        const int barWidth = box.width() / 3;
        const QRect bar(box.right() - barWidth, box.center().y() - barHeight / 2 + 1, barWidth, barHeight);
        drawMeter(painter, bar, index.data(FieldsModel::shareRole).toDouble(),
                  line.kind == FieldLineKind::value ? c.accent : c.textFaint);
        box.setRight(bar.left() - padding);
    }

    static void drawElided(QPainter& painter, const QRect& box, const QString& text,
                           Qt::TextElideMode elision, Qt::Alignment side) {
        painter.drawText(box, static_cast<int>(side | Qt::AlignVCenter),
                         painter.fontMetrics().elidedText(text, elision, box.width()));
    }

    const FieldsModel& model_;
};

} // namespace

FieldsPanel::FieldsPanel(QWidget* parent)
    : Card(parent), list_(withName(new QListView(this), "fieldList")),
      note_(makeNote("fieldsNote", style::Tone::muted, this)) {
    auto* search = withName(new QLineEdit(this), "fieldSearch");
    search->setPlaceholderText(tr("Find a field"));
    search->setAccessibleName(search->placeholderText());
    search->setClearButtonEnabled(true);
    connect(search, &QLineEdit::textChanged, &model_, &FieldsModel::setSearch);
    setTabOrder(search, list_);

    list_->setAccessibleName(tr("Fields"));
    list_->setModel(&model_);
    list_->setItemDelegate(new FieldLineDelegate(model_, list_));
    list_->setUniformItemSizes(true);
    list_->setSelectionMode(QAbstractItemView::NoSelection);
    list_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    list_->setFrameShape(QFrame::NoFrame);
    list_->setMouseTracking(true);
    list_->installEventFilter(this);
    list_->viewport()->installEventFilter(this);

    note_->setTextFormat(Qt::PlainText);
    body()->setContentsMargins(6, 8, 6, 8);
    body()->addWidget(search);
    body()->addWidget(note_);
    body()->addWidget(list_, 1);
}

void FieldsPanel::showResult(ProfileResult result, FieldsModel::Context context, const QString& note) {
    result_ = result;
    model_.setResult(std::move(result), std::move(context));
    setOptionalText(note_, note);
}

bool FieldsPanel::eventFilter(QObject* watched, QEvent* event) {
    // The second press of a double click would act on whatever the first one has moved under the pointer.
    if (watched == list_->viewport() && event->type() == QEvent::MouseButtonPress) {
        const auto* click = static_cast<QMouseEvent*>(event);
        const QModelIndex index = list_->indexAt(click->pos());
        if (!index.isValid() || click->button() != Qt::LeftButton) return false;

        list_->setCurrentIndex(index);
        activate(index.row(), secondActionArea(list_->visualRect(index)).contains(click->pos()));
        return true;
    }
    if (watched != list_ || event->type() != QEvent::KeyPress || !list_->currentIndex().isValid())
        return false;

    const auto* press = static_cast<QKeyEvent*>(event);
    const int row = list_->currentIndex().row();
    const int secondKey = model_.line(row).kind == FieldLineKind::field ? Qt::Key_G : Qt::Key_Minus;
    const bool isFirstKey = std::ranges::contains(
        std::array{Qt::Key_Return, Qt::Key_Enter, Qt::Key_Space, Qt::Key_Plus}, press->key());
    if (!isFirstKey && press->key() != secondKey) return false;

    activate(row, !isFirstKey);
    return true;
}

void FieldsPanel::activate(int row, bool isSecondAction) {
    const ProfileResult kept = result_; // A receiver may replace it.
    const FieldsModel::Line line = model_.line(row);
    const profile::Field& field = *line.field;

    switch (line.kind) {
    case FieldLineKind::field:
        if (isSecondAction) return emit groupToggled(qt(field.path));
        model_.toggle(field.path);
        return list_->setCurrentIndex(model_.index(model_.rowOf(field.path)));
    case FieldLineKind::mark:
        return emit markChosen(field, field.marks[line.item]);
    case FieldLineKind::type:
        return emit conditionChosen(
            qt(profile::type_condition(field.path, field.types[line.item].type, isSecondAction)));
    case FieldLineKind::value:
        return emit conditionChosen(
            qt(profile::value_condition(field.path, field.top[line.item].value, isSecondAction)));
    case FieldLineKind::more:
        return model_.showAllValues();
    case FieldLineKind::toggleColumn:
        return emit columnToggled(qt(field.path));
    case FieldLineKind::toggleGroup:
        return emit groupToggled(qt(field.path));
    case FieldLineKind::compare:
        return emit comparisonRequested(qt(field.path));
    case FieldLineKind::fact:
        return;
    }
}

} // namespace ui
