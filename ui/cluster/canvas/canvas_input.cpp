#include "ui/cluster/canvas/canvas_input.h"

#include "ui/cluster/canvas/az_canvas.h"
#include "ui/core/widgets/search_popup.h"

#include <QApplication>
#include <QMouseEvent>
#include <QToolTip>

namespace ui {

using namespace std::chrono_literals;

namespace {

QPoint arrowKeyDirection(int key) {
    return {(key == Qt::Key_Right) - (key == Qt::Key_Left), (key == Qt::Key_Down) - (key == Qt::Key_Up)};
}

/// Returns the nearest card in that direction, or null.
BrokerCard* neighborCard(const AzCanvas& canvas, const BrokerCard& card, const QPoint& direction) {
    BrokerCard* nearest = nullptr;
    int leastCost = std::numeric_limits<int>::max();
    for (const auto& [id, other] : canvas.cards()) {
        const QPoint offset = canvas.placeOf(*other).topLeft() - canvas.placeOf(card).topLeft();
        const int ahead = QPoint::dotProduct(offset, direction);
        const int aside = offset.manhattanLength() - ahead;
        const int cost = ahead + 2 * aside;
        if (ahead <= 0 || cost >= leastCost) continue;

        leastCost = cost;
        nearest = other;
    }
    return nearest;
}

} // namespace

CanvasInput::CanvasInput(AzCanvas& canvas) : canvas_(canvas) {
    scrollTimer_.callOnTimeout(this, [this] {
        drag_->scroll();
        applyMarks();
    });
}

void CanvasInput::select(std::set<std::int32_t> brokers) {
    selection_ = std::move(brokers);
    setCurrentPartition(std::nullopt);
}

void CanvasInput::dismiss() {
    select({});
    emit dismissed();
}

void CanvasInput::setCurrentPartition(std::optional<std::int32_t> partition) {
    current_ = partition;
    hovered_.reset();
    applyMarks();
}

void CanvasInput::markMemberPartitions(std::vector<std::int32_t> partitions) {
    memberPartitions_ = std::move(partitions);
    applyMarks();
}

void CanvasInput::forgetPartition() {
    endDrag();
    setCurrentPartition(std::nullopt);
}

void CanvasInput::revalidate() {
    std::erase_if(selection_, [this](std::int32_t id) { return !canvas_.card(id); });
    if (!canvas_.card(tabStop_) && !canvas_.cards().empty()) tabStop_ = canvas_.cards().begin()->first;

    if (canvas_.state().isPast) endDrag();
    if (drag_) drag_->checkTargets();
    applyMarks();
}

void CanvasInput::applyMarks() {
    for (const auto& [id, card] : canvas_.cards()) {
        CardMarks marks{.isSelected = selection_.contains(id),
                        .partition = markedPartition(),
                        .memberPartitions = memberPartitions_};
        if (drag_) drag_->addMarks(id, marks);

        card->setMarks(marks);
        card->setCurrentPartition(current_);
        card->setFocusPolicy(id == tabStop_ ? Qt::StrongFocus : Qt::ClickFocus);
    }
    emit marksChanged();
}

bool CanvasInput::eventFilter(QObject* watched, QEvent* event) {
    auto* card = qobject_cast<BrokerCard*>(watched);
    if (!card) return false;

    switch (event->type()) {
    case QEvent::MouseButtonPress:
    case QEvent::MouseButtonDblClick:
        press(*card, *static_cast<QMouseEvent*>(event));
        return true;
    case QEvent::MouseMove:
        move(*card, *static_cast<QMouseEvent*>(event));
        return true;
    case QEvent::MouseButtonRelease:
        release(*card, *static_cast<QMouseEvent*>(event));
        return true;
    case QEvent::KeyPress:
        return pressKey(*card, *static_cast<QKeyEvent*>(event));
    case QEvent::ContextMenu: {
        const auto* request = static_cast<QContextMenuEvent*>(event);
        const bool isByMouse = request->reason() == QContextMenuEvent::Mouse;
        openMenu(*card, isByMouse ? std::optional(request->pos()) : std::nullopt);
        return true;
    }
    case QEvent::Leave:
        if (std::exchange(hovered_, std::nullopt)) applyMarks();
        return false;
    case QEvent::FocusIn:
        tabStop_ = card->broker().id;
        applyMarks();
        return false;
    case QEvent::FocusOut:
    case QEvent::Hide:
        if (drag_ && drag_->source() == card->broker().id) endDrag();
        return false;
    default:
        return false;
    }
}

void CanvasInput::press(BrokerCard& card, const QMouseEvent& event) {
    endDrag();
    if (event.button() != Qt::LeftButton || card.overflowRect().contains(event.pos())) return;

    card.setFocus(Qt::MouseFocusReason);
    if (event.modifiers() & Qt::ControlModifier) return toggle(card.broker().id);
    if (event.modifiers() & Qt::ShiftModifier) return selectUpTo(card);

    isPlainClick_ = true;
    anchor_ = card.broker().id;
    if (const std::optional<std::int32_t> partition = card.partitionAt(event.pos())) {
        selection_.clear();
        setCurrentPartition(partition);
        pressedAt_ = event.pos();
    } else {
        select({anchor_});
    }
}

void CanvasInput::move(BrokerCard& card, const QMouseEvent& event) {
    if (!(event.buttons() & Qt::LeftButton)) endDrag(); // The release went to another window.

    const bool mayDrag = moveCheck_ && !canvas_.state().isPast;
    const bool hasLeftChip =
        pressedAt_ && (event.pos() - *pressedAt_).manhattanLength() >= QApplication::startDragDistance();
    if (!drag_ && mayDrag && hasLeftChip && currentReplica(card)) {
        QToolTip::hideText();
        drag_ = std::make_unique<ReplicaDrag>(canvas_, card, *current_, moveCheck_);
        scrollTimer_.start(50ms);
    }

    if (drag_) {
        card.setCursor(Qt::ClosedHandCursor);
        drag_->moveTo(card.mapToGlobal(event.pos()));
        return applyMarks();
    }
    if (pressedAt_) return;

    const std::optional<std::int32_t> partition = card.partitionAt(event.pos());
    if (card.overflowRect().contains(event.pos()))
        card.setCursor(Qt::PointingHandCursor);
    else
        card.setCursor(partition && mayDrag ? Qt::OpenHandCursor : Qt::ArrowCursor);
    if (std::exchange(hovered_, partition) != partition) applyMarks();
}

void CanvasInput::release(BrokerCard& card, const QMouseEvent& event) {
    if (event.button() != Qt::LeftButton) return;

    const bool isClick = std::exchange(isPlainClick_, false);
    if (!drag_) {
        pressedAt_.reset();
        if (card.overflowRect().contains(event.pos())) return listReplicas(card);
        if (isClick) activate(card);
        return;
    }

    // The target may have failed since the last check.
    drag_->moveTo(card.mapToGlobal(event.pos()));
    drag_->checkTargets();
    const api::PartitionKey key = drag_->key();
    const std::int32_t source = drag_->source();
    const std::optional<std::int32_t> target = drag_->target();

    endDrag();
    if (target) emit replicaDropped(key, source, *target);
}

void CanvasInput::endDrag() {
    pressedAt_.reset();
    if (!drag_) return;

    canvas_.card(drag_->source())->unsetCursor();
    isPlainClick_ = false;
    scrollTimer_.stop();
    drag_.reset();
    applyMarks();
    emit dragEnded();
}

bool CanvasInput::pressKey(BrokerCard& card, const QKeyEvent& event) {
    const int key = event.key();
    if (drag_) {
        if (key == Qt::Key_Escape) endDrag();
        return true;
    }

    const Qt::KeyboardModifiers modifiers = event.modifiers() & ~Qt::KeypadModifier;
    if (const QPoint direction = arrowKeyDirection(key); !direction.isNull()) {
        pressArrow(card, direction, modifiers);
    } else if (event.matches(QKeySequence::SelectAll)) {
        for (const auto& [id, other] : canvas_.cards()) selection_.insert(id);
        setCurrentPartition(std::nullopt);
    } else if (key == Qt::Key_Space && modifiers == Qt::ControlModifier) {
        toggle(card.broker().id);
    } else if (key == Qt::Key_Space) {
        openMenu(card, std::nullopt);
    } else if (key == Qt::Key_Return || key == Qt::Key_Enter) {
        activate(card);
    } else if (key == Qt::Key_Escape) {
        dismiss();
    } else if (key == Qt::Key_R && !modifiers) {
        listReplicas(card);
    } else {
        return !modifiers && !event.isAutoRepeat() && !canvas_.state().isPast && pressEditKey(card, key);
    }
    return true;
}

bool CanvasInput::pressEditKey(BrokerCard& card, int key) {
    const std::optional<api::PartitionKey> replica = currentReplica(card);
    if (key == Qt::Key_M && replica)
        emit moveRequested(*replica, card.broker().id);
    else if (key == Qt::Key_L && replica)
        emit leaderRequested(*replica, card.broker().id);
    else if (key == Qt::Key_Delete && !replica)
        emit removalRequested(brokersFor(card));
    else if (key == Qt::Key_Insert)
        emit additionRequested(std::string(card.broker().az));
    else
        return false;
    return true;
}

void CanvasInput::pressArrow(BrokerCard& card, const QPoint& direction, Qt::KeyboardModifiers modifiers) {
    const int step = card.density() == CardDensity::logs ? direction.y() : direction.x();
    if (!modifiers && step != 0 && stepAlongChips(card, step)) return;

    BrokerCard* next = neighborCard(canvas_, card, direction);
    if (!next) return;
    next->setFocus(Qt::OtherFocusReason);
    canvas_.scrollTo(canvas_.placeOf(*next).center());

    if (modifiers & Qt::ShiftModifier) {
        if (selection_.empty()) anchor_ = card.broker().id;
        selectUpTo(*next);
    } else if (modifiers & Qt::ControlModifier) {
        setCurrentPartition(std::nullopt);
    } else if (card.density() != CardDensity::logs || step != 0 || !currentReplica(*next)) {
        // Sideways among logs, the current partition stays, so that its replicas can be compared.
        anchor_ = next->broker().id;
        select({anchor_});
    }
}

/// The broker itself comes before its first chip. Returns false beyond either end.
bool CanvasInput::stepAlongChips(const BrokerCard& card, int step) {
    const std::vector<CanvasReplica>& replicas = card.broker().replicas;
    const CanvasReplica* current = current_ ? card.broker().findReplica(*current_) : nullptr;
    const std::ptrdiff_t next = (current ? current - replicas.data() : -1) + step;
    if (next < -1 || next >= std::ssize(replicas)) return false;

    if (next == -1) {
        select({card.broker().id});
    } else {
        selection_.clear();
        setCurrentPartition(replicas[static_cast<std::size_t>(next)].partition);
    }
    return true;
}

void CanvasInput::toggle(std::int32_t broker) {
    if (selection_.erase(broker) == 0) selection_.insert(broker);
    anchor_ = broker;
    setCurrentPartition(std::nullopt);
}

/// Selects the rectangle that the anchor and `card` span, such as the last two brokers of every AZ.
void CanvasInput::selectUpTo(const BrokerCard& card) {
    const BrokerCard* anchor = canvas_.card(anchor_);
    const QRect span = canvas_.placeOf(anchor ? *anchor : card) | canvas_.placeOf(card);
    if (!anchor) anchor_ = card.broker().id;

    std::set<std::int32_t> inside;
    for (const auto& [id, other] : canvas_.cards())
        if (span.intersects(canvas_.placeOf(*other))) inside.insert(id);
    select(std::move(inside));
}

/// An action on a selected card applies to the whole selection.
std::vector<std::int32_t> CanvasInput::brokersFor(const BrokerCard& card) const {
    if (!selection_.contains(card.broker().id)) return {card.broker().id};
    return {selection_.begin(), selection_.end()};
}

std::optional<api::PartitionKey> CanvasInput::currentReplica(const BrokerCard& card) const {
    if (!current_ || !card.broker().findReplica(*current_)) return std::nullopt;
    return api::PartitionKey{canvas_.state().topic, *current_};
}

void CanvasInput::activate(const BrokerCard& card) {
    if (const std::optional<api::PartitionKey> replica = currentReplica(card))
        emit replicaActivated(*replica);
    else if (card.broker().membership != CanvasBroker::Membership::joins)
        emit brokerActivated(card.broker().id);
}

void CanvasInput::openMenu(BrokerCard& card, std::optional<QPoint> pointer) {
    endDrag();
    if (pointer) setCurrentPartition(card.partitionAt(*pointer));

    const std::int32_t broker = card.broker().id;
    if (const std::optional<api::PartitionKey> replica = currentReplica(card)) {
        const QPoint at = pointer.value_or(card.chipRect(replica->partition).bottomLeft());
        return emit replicaMenu(*replica, broker, card.mapToGlobal(at));
    }

    if (!selection_.contains(broker)) select({broker});
    emit brokersMenu(brokersFor(card), card.mapToGlobal(pointer.value_or(card.rect().center())));
}

void CanvasInput::listReplicas(BrokerCard& card) {
    SearchPopup::Items items;
    for (const CanvasReplica& replica : card.broker().replicas)
        items.append({replicaDescription(card.broker().topic, replica), replica.partition});
    if (items.isEmpty()) return;

    auto* popup = new SearchPopup(tr("Filter replicas"), items, &card);
    connect(popup, &SearchPopup::chosen, this, [this, &card](const QVariant& partition) {
        card.setFocus(Qt::OtherFocusReason);
        selection_.clear();
        setCurrentPartition(partition.toInt());
    });
    popup->open(current_.value_or(-1));
}

} // namespace ui
