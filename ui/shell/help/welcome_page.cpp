#include "ui/shell/help/welcome_page.h"

#include "ui/core/bridge/clock.h"
#include "ui/core/client_config/host_ports.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/style/icons.h"
#include "ui/core/widgets/painting.h"

#include <QAbstractButton>
#include <QDir>
#include <QFileInfo>
#include <QPainter>
#include <utility>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

QString shortPath(const QString& path) {
    const QString home = QDir::homePath();
    return path.startsWith(home + u'/') ? u'~' + path.mid(home.size()) : path;
}

// One recent cluster: a bar per AZ, its name, its path and when it was opened.
class RecentClusterRow : public QAbstractButton {
public:
    RecentClusterRow(const RecentCluster& recent, QString state, QWidget* parent)
        : QAbstractButton(parent), recent_(recent), state_(std::move(state)) {
        exists_ = QFileInfo::exists(recent_.document);
        setCursor(Qt::PointingHandCursor);
        setAttribute(Qt::WA_Hover);
        setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
        setAccessibleName(WelcomePage::tr("%1, %2").arg(recent_.name, line()));
        setToolTip(recent_.document);
        setEnabled(exists_);
    }
    QSize sizeHint() const override { return {320, 2 * fontMetrics().height() + 28}; }

protected:
    void paintEvent(QPaintEvent*) override {
        const style::Colors& c = style::colors();
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        drawCard(painter, rect(), {}, hasFocus() || underMouse() ? c.accentLine : QColor());

        const QRectF inside = QRectF(rect()).adjusted(16, 12, -16, -12);
        const int azs = std::clamp(recent_.azs, 1, 3);
        for (int i = 0; i < azs; ++i) {
            painter.setPen(Qt::NoPen);
            painter.setBrush(exists_ ? style::azColors(i).line : c.track);
            painter.drawRoundedRect(QRectF(inside.left() + i * 8, inside.top() + 3, 5, inside.height() - 6),
                                    2.5, 2.5);
        }

        const QRectF text = inside.adjusted(36, 0, 0, 0);
        painter.setFont(style::font(style::Text::caption));
        painter.setPen(c.textMuted);
        const QString when = format::relativeTime(recent_.openedMs, wallMs());
        painter.drawText(text, Qt::AlignRight | Qt::AlignTop, state_.isEmpty() ? when : state_);
        painter.drawText(text, Qt::AlignLeft | Qt::AlignBottom,
                         painter.fontMetrics().elidedText(line(), Qt::ElideMiddle, qRound(text.width())));

        painter.setFont(style::font(style::Text::strong));
        painter.setPen(exists_ ? c.text : c.textFaint);
        painter.drawText(text, Qt::AlignLeft | Qt::AlignTop, recent_.name);
    }

private:
    QString line() const {
        if (!exists_) return WelcomePage::tr("file not found: %1").arg(shortPath(recent_.document));
        const QString shape = WelcomePage::tr("%n AZ(s)", nullptr, recent_.azs) + u", "_s +
                              WelcomePage::tr("%n broker(s)", nullptr, recent_.brokers);
        return shape + u" · "_s + shortPath(recent_.document);
    }

    RecentCluster recent_;
    QString state_;
    bool exists_ = false;
};

} // namespace

WelcomePage::WelcomePage(RecentClusters& recent, std::function<QString(const QString&)> stateOf,
                         QWidget* parent)
    : Page(parent), recent_(recent), stateLabelOf_(std::move(stateOf)) {
    auto* content = new QWidget;

    auto* icon = new QLabel(content);
    icon->setPixmap(style::applicationIcon().pixmap(QSize(72, 72), devicePixelRatioF()));
    auto* title = makeLabel(tr("A Kafka cluster on your desktop"), content, style::Text::display);
    auto* message =
        makeNote(tr("Lay out availability zones and brokers, start them here, and connect any Kafka "
                    "client on this machine."),
                 content);

    QHBoxLayout* buttons =
        lineOf({makePrimaryButton(tr("New cluster…"), "welcomeNew", content, [this] { emit newClicked(); }),
                makeButton(tr("Open…"), "welcomeOpen", content, [this] { emit openClicked(); }),
                makeButton(tr("Add external cluster…"), "welcomeAddExternal", content,
                           [this] { emit addExternalClicked(); })},
               {});
    QHBoxLayout* practice =
        lineOf({makeButton(tr("Test your application with scenarios"), "welcomeScenarios", content,
                           [this] { emit scenariosClicked(); }),
                makeButton(tr("Learn with labs"), "welcomeLabs", content, [this] { emit labsClicked(); })},
               {});

    caption_ = makeLabel(tr("Recent clusters"), content, style::Text::title);
    list_ = new QWidget(content);
    (new QVBoxLayout(list_))->setContentsMargins(0, 0, 0, 0);
    auto* hint = makeLabel(tr("A .riparium file can also be dropped here."), content, style::Text::caption,
                           style::Tone::muted);

    auto* column = new QVBoxLayout;
    column->setSpacing(8);
    column->addStretch(2);
    column->addWidget(icon);
    column->addSpacing(8);
    column->addWidget(title);
    column->addWidget(message);
    column->addSpacing(8);
    column->addLayout(buttons);
    column->addLayout(practice);

    column->addSpacing(24);
    column->addWidget(caption_);
    column->addWidget(list_);
    column->addWidget(hint);
    hint->setHidden(isInBrowser());
    column->addLayout(sections_ = new QVBoxLayout);
    column->addStretch(3);

    auto* centre = new QHBoxLayout(content);
    centre->addStretch(1);
    centre->addLayout(column, 3);
    centre->addStretch(1);
    beginColumn(this)->addWidget(makeScrollArea(content, this));

    connect(&recent_, &RecentClusters::changed, this, &WelcomePage::refresh);
    refresh();
}

void WelcomePage::addSection(QWidget* section) {
    sections_->addWidget(section);
}

void WelcomePage::open(const QStringList&) {
    refresh();
}

void WelcomePage::refresh() {
    // A row's own click can get here through `remember`, so the rows must be deleted later.
    for (QAbstractButton* line : list_->findChildren<QAbstractButton*>()) {
        list_->layout()->removeWidget(line);
        line->hide();
        line->deleteLater();
    }

    for (const RecentCluster& recent : recent_.all()) {
        auto* line = new RecentClusterRow(recent, stateLabelOf_(recent.document), list_);
        list_->layout()->addWidget(line);

        connect(line, &QAbstractButton::clicked, this,
                [this, document = recent.document] { emit recentClusterClicked(document); });
        setContextMenu(line, [this, document = recent.document](QMenu& menu) {
            menu.addAction(tr("Remove from list (keeps the file)"), this,
                           [this, document] { recent_.forget(document); });
        });
    }

    caption_->setVisible(!recent_.all().empty());
    list_->setVisible(!recent_.all().empty());
}

} // namespace ui
