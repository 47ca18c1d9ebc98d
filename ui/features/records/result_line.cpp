#include "ui/features/records/result_line.h"

#include "ui/core/panes/page_parts.h"

namespace ui {

using namespace Qt::StringLiterals;

ResultLine::ResultLine(QWidget* parent) : QWidget(parent) {
    text_ = makeSummary(this, style::Text::caption);
    text_->setAccessibleName(tr("Scan progress"));
    page_ = makeLabel({}, this, style::Text::caption, style::Tone::muted);

    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);

    const auto link = [&](const QString& text, auto signal) {
        return makeLinkButton(text, "", this, std::bind_front(signal, this));
    };
    notice_ = link({}, &ResultLine::readRequested);
    previous_ = link(u"‹"_s, &ResultLine::previousRequested);
    previous_->setAccessibleName(tr("Previous page"));
    next_ = link(u"›"_s, &ResultLine::nextRequested);
    next_->setAccessibleName(tr("Next page"));

    view_ = makeLinkButton(tr("View"), "recordView", this, [this] {
        emit viewMenuRequested(view_->mapToGlobal(QPoint(0, view_->height())));
    });
    view_->setToolTip(tr("Formats, columns, isolation level and control records"));
    export_ = link({}, &ResultLine::exportRequested);
    resend_ = link(tr("Resend…"), &ResultLine::resendRequested);

    row->addWidget(notice_);
    row->addWidget(text_, 1);
    for (QWidget* it : std::initializer_list<QWidget*>{previous_, page_, next_, view_, export_, resend_})
        row->addWidget(it);

    notice_->hide();
    setRows(0);
}

void ResultLine::setText(const QString& text, bool bad) {
    text_->setText(text);
    text_->setToolTip(text);
    style::setTone(text_, bad ? style::Tone::bad : style::Tone::muted);
}

void ResultLine::setNotice(const QString& notice, const QString& help) {
    notice_->setText(QString(notice).replace(u'&', "&&"_L1)); // Avoid a mnemonic.
    notice_->setToolTip(help);
    notice_->setVisible(!notice.isEmpty());
}

QString ResultLine::notice() const {
    return notice_->text().replace("&&"_L1, "&"_L1);
}

void ResultLine::setPage(int page, const QString& previousDisabledReason, const QString& nextDisabledReason) {
    page_->setText(tr("Page %1").arg(page));
    const bool only = !previousDisabledReason.isEmpty() && !nextDisabledReason.isEmpty();
    for (QWidget* it : std::initializer_list<QWidget*>{previous_, page_, next_}) it->setVisible(!only);
    enableUnless(previous_, previousDisabledReason, tr("Previous page (Alt+Page Up)"));
    enableUnless(next_, nextDisabledReason, tr("Next page (Alt+Page Down)"));
}

void ResultLine::setRows(int rows) {
    export_->setText(rows > 0 ? tr("Export %1…").arg(format::number(rows)) : tr("Export…"));
    enableUnless(export_, rows > 0 ? QString() : tr("There are no records to export."),
                 tr("These records as JSON lines or CSV"));
}

void ResultLine::setResend(int count, const QString& reason) {
    resend_->setText(count > 1 ? tr("Resend %1…").arg(format::number(count)) : tr("Resend…"));
    enableUnless(resend_, reason,
                 count > 1 ? tr("Resend the selected records to this or another topic")
                           : tr("Copy this record into the Produce dock"));
}

} // namespace ui
