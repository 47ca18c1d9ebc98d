#include "ui/features/home/top_topics.h"

#include "analysis/figures.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/style/format.h"
#include "ui/core/style/tabular.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/painting.h"

#include <QAbstractButton>
#include <QHBoxLayout>
#include <QPushButton>
#include <QVBoxLayout>
#include <algorithm>

namespace ui {

using namespace Qt::StringLiterals;

// One topic: a button painted as a line of text over a bar.
class TopTopics::Line : public QAbstractButton {
public:
    explicit Line(QWidget* parent) : QAbstractButton(parent) {
        setCursor(Qt::PointingHandCursor);
        setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
        setAttribute(Qt::WA_Hover);
    }

    void set(const api::TopicRow& row, bool isUpperBound, double largest) {
        name_ = qt(row.name);
        setText(readableName(row.name));

        rate_ =
            row.records_in_rate > 0 ? format::recordRate(row.records_in_rate)
            : row.records_unknown
                ? QString(format::none)
                : (isUpperBound ? TopTopics::tr("at most %1 record(s)", nullptr, format::plural(row.records))
                                : TopTopics::tr("%1 record(s)", nullptr, format::plural(row.records)))
                      .arg(format::shortNumber(static_cast<double>(row.records)));
        barFraction_ = largest > 0 ? row.records_in_rate / largest : 0;

        setAccessibleName(text() + u", "_s + rate_);
        update();
    }
    const QString& name() const { return name_; }
    QSize sizeHint() const override { return {120, fontMetrics().height() + 15}; }

protected:
    void paintEvent(QPaintEvent*) override {
        const style::Colors& c = style::colors();
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);

        const QRectF text(0, 2, width(), fontMetrics().height());
        painter.setFont(style::font(style::Text::caption));
        painter.setPen(c.textMuted);
        style::drawTabular(painter, text, Qt::AlignRight, rate_);
        const qreal used = style::tabularWidth(painter.font(), rate_) + 12;

        QFont font = style::font(style::Text::body);
        font.setUnderline(hasFocus());
        painter.setFont(font);
        painter.setPen(underMouse() || hasFocus() ? c.accent : c.text);
        const QString shown =
            QFontMetricsF(font).elidedText(this->text(), Qt::ElideMiddle, text.width() - used);
        painter.drawText(text, Qt::AlignLeft | Qt::AlignVCenter, shown);

        drawMeter(painter, {0, text.bottom() + 4, text.width(), 4}, barFraction_, c.accentLine);
    }

private:
    QString name_;
    QString rate_;
    double barFraction_ = 0;
};

TopTopics::TopTopics(ClusterContext& cluster, QWidget* parent)
    : Card(tr("Busiest topics"), parent), cluster_(cluster) {
    auto* all = new QPushButton(tr("All topics"), this);
    style::setKind(all, "link"_L1);
    header()->addWidget(all);
    connect(all, &QPushButton::clicked, this, [this] { cluster_.go(u"topics"_s); });

    for (std::size_t i = 0; i < max_lines; ++i) {
        auto* line = new Line(this);
        line->hide();
        body()->addWidget(line);
        lines_.push_back(line);

        connect(line, &QAbstractButton::clicked, this,
                [this, line] { cluster_.go(u"topic"_s, {line->name()}); });
    }
    body()->addStretch(1);

    connect(&cluster_.bridge(), &SessionBridge::topicsChanged, this, &TopTopics::refresh);
    connect(&cluster_.bridge(), &SessionBridge::reset, this, &TopTopics::refresh);
    refresh();
}

void TopTopics::leaveEvent(QEvent* event) {
    Card::leaveEvent(event);
    refresh();
}

void TopTopics::refresh() {
    std::vector<const api::TopicRow*> rows;
    for (const auto& [key, row] : cluster_.bridge().topics())
        if (!isTopicHidden(key.name)) rows.push_back(&row);

    const std::size_t shown = std::min(rows.size(), max_lines);
    std::ranges::partial_sort(rows, rows.begin() + static_cast<std::ptrdiff_t>(shown),
                              [](const auto* a, const auto* b) {
                                  return std::tuple(-a->records_in_rate, -a->records, a->name) <
                                         std::tuple(-b->records_in_rate, -b->records, b->name);
                              });

    const double largest = rows.empty() ? 0 : rows.front()->records_in_rate;

    // Under the pointer, each line keeps its topic, so that a click opens the intended one.
    if (underMouse()) {
        for (std::size_t i = 0; i < shown && !lines_[i]->isHidden(); ++i) {
            const auto held = std::ranges::find(rows, lines_[i]->name().toStdString(), &api::TopicRow::name);
            if (held != rows.end()) std::swap(rows[i], *held);
        }
    }

    for (std::size_t i = 0; i < lines_.size(); ++i) {
        lines_[i]->setVisible(i < shown);
        if (i < shown) {
            lines_[i]->set(*rows[i], api::is_record_count_upper_bound(cluster_.bridge().rows(), *rows[i]),
                           largest);
        }
    }
}

} // namespace ui
