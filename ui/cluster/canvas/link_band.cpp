#include "ui/cluster/canvas/link_band.h"

#include "ui/core/style/colors.h"
#include "ui/core/style/format.h"
#include "ui/core/style/tabular.h"
#include "ui/core/style/theme.h"

#include <QContextMenuEvent>
#include <QPainter>
#include <QPainterPath>
#include <algorithm>
#include <cmath>
#include <utility>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

constexpr int pill_height = 22;
constexpr int arc_depth_step = 20; ///< The extra depth of an arc for each column that it spans.

// The line width grows logarithmically with the rate, so a busy link stands out without hiding the others.
qreal linkLineWidth(double rate) {
    return rate < 1 ? 1.2 : std::clamp(1.2 + 0.5 * std::log10(1 + rate / 1e3), 1.5, 4.0);
}

QString impairmentsText(const api::LinkState& state) {
    QStringList parts;
    if (state.latency_ms > 0) parts << LinkPill::tr("+%1 ms").arg(state.latency_ms);
    if (state.loss > 0) parts << LinkPill::tr("%1 loss").arg(format::percent(state.loss));
    if (state.bandwidth > 0)
        parts << LinkPill::tr("≤ %1").arg(format::byteRate(static_cast<double>(state.bandwidth)));
    return parts.join(u" · "_s);
}

QFont pillFont() {
    QFont font = style::font(style::Text::caption);
    font.setWeight(QFont::Medium);
    return font;
}

} // namespace

LinkPill::LinkPill(std::string a, std::string b, QWidget* parent)
    : QAbstractButton(parent), firstAz_(std::move(a)), secondAz_(std::move(b)) {
    setFocusPolicy(Qt::StrongFocus);
    setCursor(Qt::PointingHandCursor);
    setAttribute(Qt::WA_Hover);
    connect(this, &QAbstractButton::clicked, this,
            [this] { emit menuRequested(mapToGlobal(QPoint(0, height()))); });
}

void LinkPill::setState(const api::LinkRow* there, const api::LinkRow* back) {
    static const api::LinkRow none;
    const api::LinkRow& f = there ? *there : none;
    const api::LinkRow& r = back ? *back : none;

    rate_ = f.bytes_rate + r.bytes_rate;
    cut_ = f.state.cut && r.state.cut;
    impaired_ = !f.state.ok() || !r.state.ok();

    const QString a = QString::fromStdString(firstAz_), b = QString::fromStdString(secondAz_);
    QStringList parts;
    if (cut_)
        parts << tr("✕ cut");
    else if (f.state.cut || r.state.cut)
        parts << (f.state.cut ? tr("✕ %1 → %2 cut").arg(a, b) : tr("✕ %1 → %2 cut").arg(b, a));
    if (!cut_) {
        parts << format::byteRate(rate_);

        const QString one = impairmentsText(f.state), other = impairmentsText(r.state);
        if (!one.isEmpty() && one == other) parts << one;
        if (!one.isEmpty() && one != other) parts << u"%1→%2 %3"_s.arg(a, b, one);
        if (!other.isEmpty() && one != other) parts << u"%1→%2 %3"_s.arg(b, a, other);
    }

    const QString caption = parts.join(u" · "_s);
    setAccessibleName(tr("Link between AZ %1 and AZ %2: %3").arg(a, b, caption));
    setToolTip(tr("AZ %1 → AZ %2: %3\nAZ %2 → AZ %1: %4\nClick to cut, slow or heal it")
                   .arg(a, b, format::byteRate(f.bytes_rate), format::byteRate(r.bytes_rate)));

    constexpr qsizetype max_name_length = 4;
    const QString names =
        std::max(a.size(), b.size()) > max_name_length ? QString() : u"%1 ↔ %2  "_s.arg(a, b);
    const QString label = impaired_ ? QString(names + caption) : QString();
    if (std::exchange(caption_, label) != label) update();
}

QSize LinkPill::sizeHint() const {
    return {qRound(style::tabularWidth(pillFont(), caption_) + 22), pill_height};
}

void LinkPill::paintEvent(QPaintEvent*) {
    const style::Colors& c = style::colors();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);

    const qreal inset = impaired_ ? 1 : underMouse() || hasFocus() ? 4 : 6.5;
    const QRectF pill = QRectF(rect()).adjusted(inset, inset, -inset, -inset);
    painter.setBrush(underMouse() ? c.raised : c.surface);
    painter.setPen(QPen(hasFocus()  ? c.accentLine
                        : cut_      ? c.bad.shape
                        : impaired_ ? c.warning.shape
                                    : c.textFaint,
                        hasFocus() ? 2 : 1));
    painter.drawRoundedRect(pill, pill.height() / 2, pill.height() / 2);

    painter.setFont(pillFont());
    painter.setPen(cut_ ? c.bad.text : impaired_ ? c.warning.text : c.textMuted);
    style::drawTabular(painter, pill, Qt::AlignHCenter, caption_);
}

void LinkPill::contextMenuEvent(QContextMenuEvent* event) {
    emit menuRequested(event->reason() == QContextMenuEvent::Keyboard ? mapToGlobal(QPoint(0, height()))
                                                                      : event->globalPos());
}

LinkBand::LinkBand(QWidget* parent) : QWidget(parent) {
    setAccessibleName(tr("Links between availability zones"));
}

int LinkBand::heightFor(int azs) {
    return azs < 2 ? 0 : 4 + pill_height + arc_depth_step * (azs - 2);
}

int LinkBand::distance(const LinkPill& pill) const {
    const auto from = columnEdges_.find(pill.a()), to = columnEdges_.find(pill.b());
    if (from == columnEdges_.end() || to == columnEdges_.end()) return 1;
    return static_cast<int>(
        std::abs(std::distance(columnEdges_.begin(), from) - std::distance(columnEdges_.begin(), to)));
}

void LinkBand::setLinks(const std::map<api::LinkKey, api::LinkRow>& links) {
    const auto find = [&](const std::string& from, const std::string& to) {
        const auto found = links.find({from, to});
        return found == links.end() ? nullptr : &found->second;
    };

    std::erase_if(pills_, [&](LinkPill* pill) {
        if (find(pill->a(), pill->b())) return false;
        pill->hide();
        pill->deleteLater();
        return true;
    });

    for (const auto& [key, row] : links) {
        if (key.from_az >= key.to_az) continue;

        const bool known = std::any_of(pills_.begin(), pills_.end(), [&](const LinkPill* pill) {
            return pill->a() == key.from_az && pill->b() == key.to_az;
        });
        if (known) continue;

        auto* pill = new LinkPill(key.from_az, key.to_az, this);
        connect(pill, &LinkPill::menuRequested, this,
                [this, pill](const QPoint& at) { emit menuRequested(pill->a(), pill->b(), at); });
        pill->show();
        pills_.push_back(pill);
    }

    for (LinkPill* pill : pills_) pill->setState(find(pill->a(), pill->b()), find(pill->b(), pill->a()));
    place();
    update();
}

void LinkBand::setColumns(std::map<std::string, std::pair<int, int>> columns) {
    if (columns == columnEdges_) return;
    columnEdges_ = std::move(columns);
    place();
    update();
}

LinkBand::Arc LinkBand::arcOf(const LinkPill& pill) const {
    const auto centre = [&](const std::string& az, int side) -> qreal {
        const auto found = columnEdges_.find(az);
        if (found == columnEdges_.end()) return 0;

        const auto [left, right] = found->second;
        // The middle of a column is left to the routes of the consumers.
        return (left + right) / 2.0 + side * (right - left) * (distance(pill) == 1 ? 0.22 : 0.16);
    };

    return {centre(pill.a(), 1), centre(pill.b(), -1),
            4.0 + pill_height / 2.0 + arc_depth_step * (distance(pill) - 1)};
}

void LinkBand::place() {
    for (LinkPill* pill : pills_) {
        const Arc arc = arcOf(*pill);
        const QSize size = pill->sizeHint();
        const auto column = columnEdges_.find(pill->a());
        const int gap = column == columnEdges_.end() ? 0 : column->second.second + 4;
        const int x = gap - size.width() / 2;
        pill->setGeometry(std::clamp(x, 0, std::max(0, width() - size.width())),
                          qRound(arc.depth - size.height() / 2.0), size.width(), size.height());
    }
}

void LinkBand::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    place();
}

void LinkBand::paintEvent(QPaintEvent*) {
    const style::Colors& c = style::colors();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setBrush(Qt::NoBrush);

    for (const LinkPill* pill : pills_) {
        const Arc arc = arcOf(*pill);
        QPen pen(pill->isCut()        ? c.bad.shape
                 : pill->isImpaired() ? c.warning.shape
                                      : c.line,
                 pill->isCut() ? 1.5 : linkLineWidth(pill->rate()));
        if (pill->isCut()) pen.setStyle(Qt::DashLine);
        pen.setCapStyle(Qt::FlatCap);
        painter.setPen(pen);

        const qreal bend = std::min(arc.depth, (arc.to - arc.from) / 2);
        QPainterPath path(QPointF(arc.from, 0));
        path.cubicTo(QPointF(arc.from, arc.depth * 0.8), QPointF(arc.from + bend * 0.4, arc.depth),
                     QPointF(arc.from + bend, arc.depth));
        path.lineTo(arc.to - bend, arc.depth);
        path.cubicTo(QPointF(arc.to - bend * 0.4, arc.depth), QPointF(arc.to, arc.depth * 0.8),
                     QPointF(arc.to, 0));
        painter.drawPath(path);
    }
}

} // namespace ui
