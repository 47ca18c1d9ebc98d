#include "ui/features/msk/aws_account_page.h"

#include "ui/core/style/theme.h"
#include "ui/core/widgets/empty_state.h"

#include <QCheckBox>
#include <QGridLayout>
#include <QLabel>

namespace ui {

using namespace Qt::StringLiterals;

AwsAccountPage::AwsAccountPage(ClusterContext& cluster, QWidget* parent) : AccountPage(cluster, parent) {
    QVBoxLayout* column = beginPage(this, tr("AWS account"), {}, {});
    column->addWidget(&banner());
    auto* grid = new QGridLayout;
    grid->setColumnStretch(1, 1);
    grid->setHorizontalSpacing(16);
    const auto add = [&](const QString& key, const QString& title, const QString& about) {
        QCheckBox* box = checkBoxes_[key] = new QCheckBox(title, this);
        box->setObjectName(key);
        const int row = grid->rowCount();
        grid->addWidget(box, row, 0);
        auto* label = new QLabel(about, this);
        label->setWordWrap(true);
        style::setTone(label, style::Tone::muted);
        grid->addWidget(label, row, 1);
        connect(box, &QCheckBox::clicked, this, [this, key](bool on) {
            aws::AnyRequest request = aws::riparium::PutSettings();
            request.input[key.toStdString()] = on;
            change(request);
        });
    };
    add(u"anyCredentials"_s, tr("Accept any credentials"),
        tr("Unknown access keys act as the root, but only for your own operating-system user."));
    add(u"strict"_s, tr("Strict"), tr("Reject unknown subnets, keys and configurations, as AWS does."));
    add(u"slow"_s, tr("Realistic delays"),
        tr("Creating a cluster takes 25 minutes, and a restart 10 minutes per broker."));
    add(u"enforce"_s, tr("Enforce broker types"),
        tr("Throttle clients to the throughput that AWS documents for the type (none for t3.small)."));
    add(u"skipCooldown"_s, tr("Skip storage cooldown"),
        tr("Allow another storage increase without waiting six hours."));
    add(u"enforceVolumeSize"_s, tr("Enforce volume size"),
        tr("A broker with a full volume refuses writes until its storage grows."));
    column->addLayout(grid);
    column->addWidget(warnings_ = new TableCard(u"mskNotes"_s, tr("Warnings"),
                                                {{tr("Time")}, {tr("API call")}, {tr("Warning")}},
                                                {100, 150, -300}, this),
                      1);
    warnings_->empty().set(u"check"_s, tr("No warnings"),
                           tr("Parameters without effect and IDs that exist only on AWS are listed here."),
                           {});
    warnings_->empty().setCompact();
}

void AwsAccountPage::refresh() {
    callAws(aws::riparium::GetAccount(), [this](const auto& response) { showAccount(response); });
}

void AwsAccountPage::showAccount(const aws::riparium::Account& account) {
    const base::JsonObject settings = base::to_json(account);
    for (const auto& [key, box] : checkBoxes_) box->setChecked(base::flag_at(settings, key.toStdString()));
    std::vector<Line> lines;
    for (const aws::riparium::Note& note : *account.notes) {
        const QString text = qt(*note.text);
        lines.push_back({u"%1 %2"_s.arg(*note.time).arg(text),
                         {timeCell(*note.time), {qt(*note.operation_)}, {text, {}, text}}});
    }
    warnings_->set(std::move(lines));
}

} // namespace ui
