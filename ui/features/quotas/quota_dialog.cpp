#include "ui/features/quotas/quota_dialog.h"

#include "ui/core/models/event_text.h"
#include "ui/core/panes/confirm_deletion.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"
#include "ui/features/quotas/quota_text.h"

#include <QComboBox>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <algorithm>

namespace ui {

using namespace Qt::StringLiterals;

QuotaDialog::QuotaDialog(ClusterContext& cluster, api::Quota before, QWidget* parent)
    : QDialog(parent), cluster_(cluster), original_(std::move(before)) {
    const bool isNew = original_.owner.empty();
    auto* column =
        beginDialog(this, isNew ? tr("Add quota") : tr("Quota of %1").arg(quotaEntityText(original_.owner)),
                    tr("Clients that exceed a quota are throttled. No data is lost."));
    if (isNew) column->addWidget(buildEntityFields());
    column->addWidget(buildLimits());
    note_ = new QLabel(this);
    note_->setWordWrap(true);
    note_->setMinimumHeight(2 * note_->fontMetrics().lineSpacing());
    note_->setAlignment(Qt::AlignTop);
    column->addWidget(note_);
    column->addStretch();
    save_ = endDialog(this, tr("Save"), "primary"_L1, [this] { save(); });
    setMinimumWidth(460);
    updateForm();
}

QWidget* QuotaDialog::buildEntityFields() {
    auto* whole = new QWidget(this);
    entityType_ = new QComboBox(whole);
    entityType_->setAccessibleName(tr("Entity type"));
    entityType_->addItem(tr("Client ID"), int{client});
    entityType_->addItem(tr("User"), int{user});
    entityType_->addItem(tr("User and client ID"), int{clientOfUser});
    entityType_->addItem(tr("IP address"), int{address});
    user_ = new QLineEdit(whole);
    user_->setAccessibleName(tr("User"));
    name_ = new QLineEdit(whole);
    name_->setAccessibleName(tr("Name"));
    auto* row = new QHBoxLayout(whole);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(entityType_);
    row->addWidget(user_, 1);
    row->addWidget(name_, 1);
    connect(entityType_, &QComboBox::currentIndexChanged, this, &QuotaDialog::updateForm);
    return whole;
}

QWidget* QuotaDialog::buildLimits() {
    auto* whole = new QWidget(this);
    auto* grid = new QGridLayout(whole);
    grid->setContentsMargins(0, 0, 0, 0);
    for (const std::string key : quotaKeys) {
        Field& field = fields_[key];
        field.title = new QLabel(quotaTitle(key), whole);
        field.title->setToolTip(quotaHelp(key));
        field.line = new QLineEdit(whole);
        field.line->setAccessibleName(quotaTitle(key));
        field.line->setToolTip(quotaHelp(key));
        field.line->setPlaceholderText(tr("no limit"));
        field.title->setBuddy(field.line);
        const auto limit = original_.limits.find(key);
        if (limit != original_.limits.end()) field.line->setText(quotaText(key, limit->second));
        connect(field.line, &QLineEdit::textChanged, this, &QuotaDialog::updateForm);
        const int row = grid->rowCount();
        grid->addWidget(field.title, row, 0);
        grid->addWidget(field.line, row, 1);
    }
    grid->setColumnStretch(1, 1);
    return whole;
}

QuotaDialog::Kind QuotaDialog::kind() const {
    if (entityType_) return static_cast<Kind>(entityType_->currentData().toInt());
    return original_.owner.contains("ip") ? address : client;
}

api::ClientQuotaEntity QuotaDialog::owner() const {
    if (!entityType_) return original_.owner;
    const auto named = [](const QLineEdit* line) {
        const QString name = line->text().trimmed();
        return name.isEmpty() ? std::nullopt : std::optional(name.toStdString());
    };
    switch (kind()) {
    case client:
        return {{"client-id", named(name_)}};
    case user:
        return {{"user", named(user_)}};
    case clientOfUser:
        return {{"user", named(user_)}, {"client-id", named(name_)}};
    case address:
        return {{"ip", named(name_)}};
    }
    return {};
}

std::optional<std::map<std::string, std::optional<double>>> QuotaDialog::changes() const {
    std::map<std::string, std::optional<double>> changes;
    for (const auto& [key, field] : fields_) {
        if (field.line->isHidden()) continue;
        const bool isEmpty = field.line->text().trimmed().isEmpty();
        const auto limit = isEmpty ? std::nullopt : parseQuota(key, field.line->text());
        if (!isEmpty && !limit) return std::nullopt;
        const auto before = original_.limits.find(key);
        const bool same = before == original_.limits.end() ? !limit : limit == before->second;
        if (!same) changes[key] = limit;
    }
    return changes;
}

void QuotaDialog::updateForm() {
    const Kind now = kind();
    for (const auto& [key, field] : fields_) {
        const bool fits = isIpQuota(key) == (now == address);
        field.title->setVisible(fits);
        field.line->setVisible(fits);
        const bool wrong = !field.line->text().trimmed().isEmpty() && !parseQuota(key, field.line->text());
        style::setStyleProperty(field.line, "invalid", wrong);
    }
    if (entityType_) {
        user_->setVisible(now == user || now == clientOfUser);
        name_->setVisible(now != user);
        user_->setPlaceholderText(tr("default user"));
        name_->setPlaceholderText(now == address ? tr("default IP") : tr("default client ID"));
    }
    const auto wanted = changes();
    style::styleLabel(note_, style::Text::caption, style::Tone::muted);
    note_->setText(now == user || now == clientOfUser ? tr("Unauthenticated clients are the user ANONYMOUS.")
                   : now == client                    ? tr("Matches the client.id that a client sends.")
                                                      : QString());
    enableUnless(save_, !wanted           ? tr("Type limits such as 10 MB/s, 50 % or 5.")
                        : wanted->empty() ? tr("No changes.")
                                          : QString());
}

void QuotaDialog::save() {
    const auto wanted = changes();
    if (!wanted || wanted->empty()) return;
    const api::AlterQuota command{owner(), *wanted};
    if (std::ranges::all_of(*wanted, [](const auto& change) { return change.second.has_value(); }))
        return submit(command);
    const Deletion deletion{quotaEntityName(command.owner),
                            tr("Remove limits of %1?").arg(quotaEntityText(command.owner)),
                            tr("The limits that you cleared are removed."), tr("Remove limits")};
    confirmDeletionInProduction(cluster_, this, deletion, [this, command] { submit(command); });
}

void QuotaDialog::submit(const api::AlterQuota& command) {
    enableUnless(save_, tr("Saving…"));
    cluster_.bridge().submit(command, this, [this](const api::ResponseBody& response) {
        const auto* failed = response.get_if<api::Failed>();
        if (!failed) return accept();
        updateForm();
        note_->setText(failureMessage(*failed));
        style::setTone(note_, style::Tone::bad);
    });
}

} // namespace ui
