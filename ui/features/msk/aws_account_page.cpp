#include "ui/features/msk/aws_account_page.h"

#include "aws/types/kafka.h"
#include "ui/core/editors/copy_field.h"

#include <QCheckBox>
#include <QGridLayout>
#include <QPushButton>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

enum class AccountClusterColumn { cluster, state, type, arn };
enum class AccountWarningColumn { time, apiCall, warning };
enum class AccountPlaceholderColumn { type, id, state, region, stack, created };

struct AccountWarningKey {
    std::int64_t timeMs = 0;
    QString text;
    std::strong_ordering operator<=>(const AccountWarningKey&) const = default;
};

struct AccountPlaceholderKey {
    std::string type, id, region;
    std::strong_ordering operator<=>(const AccountPlaceholderKey&) const = default;
};

} // namespace

AwsAccountPage::AwsAccountPage(ClusterContext& cluster, QWidget* parent) : AccountPage(cluster, parent) {
    QWidget* endpoint = buildEndpoint();
    QPushButton* create = makeButton(tr("New MSK-style cluster…"), "newAccountCluster", this,
                                     [&cluster] { cluster.run(u"cluster.new_msk"_s); });
    QVBoxLayout* column = beginPage(this, {endpointSwitch_}, {create});
    column->addWidget(&banner());
    column->addWidget(endpoint);
    column->addWidget(tabs_ = new QTabWidget(this), 1);

    clusters_ = new TableCard(u"accountClusters"_s, tr("Clusters"),
                              {{AccountClusterColumn::cluster, tr("Cluster")},
                               {AccountClusterColumn::state, tr("State")},
                               {AccountClusterColumn::type, tr("Type")},
                               {AccountClusterColumn::arn, u"ARN"_s}},
                              this);

    warnings_ = new TableCard(u"mskNotes"_s, tr("Warnings"),
                              {{AccountWarningColumn::time, tr("Time")},
                               {AccountWarningColumn::apiCall, tr("API call")},
                               {AccountWarningColumn::warning, tr("Warning")}},
                              this);
    warnings_->empty().set(u"check"_s, tr("No warnings"),
                           tr("Parameters without effect and IDs that exist only on AWS are listed here."),
                           {});
    warnings_->empty().setCompact();

    tabs_->setDocumentMode(true);
    tabs_->addTab(clusters_, tr("Clusters"));
    tabs_->addTab(buildSettings(), tr("Settings"));
    tabs_->addTab(warnings_, tr("Warnings"));
    tabs_->addTab(buildPlaceholders(), tr("Placeholders"));

    showEndpoint({});
}

QWidget* AwsAccountPage::buildEndpoint() {
    auto* card = new Card(this);
    endpointSwitch_ =
        new FeatureSwitch(tr("Enable the AWS endpoint"), "toggleEndpoint", tr("AWS endpoint"), this);

    connect(endpointSwitch_, &FeatureSwitch::requested, this, [this](bool on) {
        const auto failed = [this](const QString& why) {
            banner().showMessage(Banner::Kind::bad, why);
            poll();
        };
        cluster().account().setEndpointEnabled(on, this, [this](const auto&) { poll(); }, failed);
    });

    card->body()->addWidget(endpointState_ = new QLabel(card));
    endpointState_->setWordWrap(true);

    environment_ =
        new CopyField(tr("environment variables for the AWS CLI and SDKs"), CopyField::Lines::many, card);
    environment_->setObjectName(u"endpoint"_s);
    environment_->setFixedHeight(6 * fontMetrics().lineSpacing());
    card->body()->addWidget(environment_);
    return card;
}

void AwsAccountPage::showEndpoint(const aws::riparium::Account& account) {
    const QString url = qt(*account.endpoint);
    endpointSwitch_->setState(!url.isEmpty(), url);
    endpointState_->setText(
        url.isEmpty() ? tr("Serve the AWS API on loopback, now and at every later launch. Callers with "
                           "account credentials can manage every cluster in this window.")
                      : tr("Set these variables for the AWS CLI and SDKs:"));

    // boto3 reads AWS_DEFAULT_REGION, and the other SDKs read AWS_REGION.
    QString variables =
        u"export AWS_ENDPOINT_URL=%1\nexport AWS_DEFAULT_REGION=%2 AWS_REGION=%2"_s.arg(url, region());
    if (*account.any_credentials) variables += u"\nexport AWS_ACCESS_KEY_ID=any AWS_SECRET_ACCESS_KEY=any"_s;
    if (variables != environment_->text()) environment_->setText(variables);
    environment_->setVisible(!url.isEmpty());
}

QWidget* AwsAccountPage::buildSettings() {
    auto* tab = new Card(this);
    auto* grid = new QGridLayout;
    tab->body()->addLayout(grid);
    grid->setColumnStretch(1, 1);
    grid->setHorizontalSpacing(16);

    const auto add = [&](const QString& key, const QString& title, const QString& about) {
        QCheckBox* box = checkBoxes_[key] = new QCheckBox(title, this);
        box->setObjectName(key);

        const int row = grid->rowCount();
        grid->addWidget(box, row, 0);
        auto* label = makeNote(about, this);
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
    add(u"placeholders"_s, tr("Placeholders"),
        tr("Store resources that cannot run here, such as EC2 instances, instead of refusing them."));
    add(u"slow"_s, tr("Realistic delays"),
        tr("Creating a cluster takes 25 minutes, and a restart 10 minutes per broker."));
    add(u"enforce"_s, tr("Enforce broker types"),
        tr("Throttle clients to the throughput that AWS documents for the type (none for t3.small)."));
    add(u"skipCooldown"_s, tr("Skip storage cooldown"),
        tr("Allow another storage increase without waiting six hours."));
    add(u"enforceVolumeSize"_s, tr("Enforce volume size"),
        tr("A broker with a full volume refuses writes until its storage grows."));

    grid->setRowStretch(grid->rowCount(), 1);
    return tab;
}

QWidget* AwsAccountPage::buildPlaceholders() {
    placeholders_ = new TableCard(u"accountPlaceholders"_s, tr("Placeholders"),
                                  {{AccountPlaceholderColumn::type, tr("Type")},
                                   {AccountPlaceholderColumn::id, u"ID"_s},
                                   {AccountPlaceholderColumn::state, tr("State")},
                                   {AccountPlaceholderColumn::region, tr("Region")},
                                   {AccountPlaceholderColumn::stack, tr("Stack")},
                                   {AccountPlaceholderColumn::created, tr("Created")}},
                                  this);
    placeholders_->empty().set(
        u"check"_s, tr("No placeholders"),
        tr("With the setting Placeholders, resources that cannot run here are stored and listed."), {});
    placeholders_->empty().setCompact();
    return placeholders_;
}

void AwsAccountPage::showPlaceholders(const aws::riparium::PlaceholderList& list) {
    std::vector<Line> lines;
    for (const aws::riparium::Placeholder& it : *list.placeholders) {
        const QString id = qt(*it.id);

        Line line(RowKey::of(AccountPlaceholderKey{*it.type, *it.id, *it.region}));
        line[AccountPlaceholderColumn::type] = {qt(*it.type)};
        line[AccountPlaceholderColumn::id] = {id, {}, id};
        line[AccountPlaceholderColumn::state] = {tr("Not running")};
        line[AccountPlaceholderColumn::region] = {qt(*it.region)};
        line[AccountPlaceholderColumn::stack] = {qt(*it.stack)};
        line[AccountPlaceholderColumn::created] = timeCell(*it.created);
        lines.push_back(std::move(line));
    }

    showCount(placeholders_, tr("Placeholders"), lines.size());
    placeholders_->set(std::move(lines));
}

void AwsAccountPage::showCount(QWidget* tab, const QString& title, std::size_t count) {
    tabs_->setTabText(tabs_->indexOf(tab), count == 0 ? title : u"%1 %2"_s.arg(title).arg(count));
}

void AwsAccountPage::refresh() {
    callAws(aws::riparium::ListPlaceholders(), [this](const auto& response) { showPlaceholders(response); });
    callAws(aws::riparium::GetAccount(), [this](const auto& response) { showAccount(response); });
    using aws::kafka::ListClustersV2;
    listAllPages(
        *this, ListClustersV2(), &ListClustersV2::Response::cluster_info_list, [this](const auto& clusters) {
            std::vector<Line> lines;
            for (const aws::kafka::Cluster& it : clusters) {
                const QString id = qt(*it.cluster_arn);

                Line line(id);
                line[AccountClusterColumn::cluster] = {qt(*it.cluster_name)};
                line[AccountClusterColumn::state] = clusterStateCell(*it.state, *it.state_info->code);
                line[AccountClusterColumn::type] = {qt(*it.cluster_type)};
                line[AccountClusterColumn::arn] = {id, {}, id};
                lines.push_back(std::move(line));
            }
            clusters_->set(std::move(lines));
            tabs_->setTabText(tabs_->indexOf(clusters_), tr("Clusters in %1").arg(region()));
        });
}

void AwsAccountPage::showAccount(const aws::riparium::Account& account) {
    showEndpoint(account);
    const base::JsonObject settings = base::to_json(account);
    for (const auto& [key, box] : checkBoxes_) box->setChecked(base::flag_at(settings, key.toStdString()));
    std::vector<Line> lines;
    for (const aws::riparium::Note& note : *account.notes) {
        const QString text = qt(*note.text);

        Line line(RowKey::of(AccountWarningKey{*note.time, text}));
        line[AccountWarningColumn::time] = timeCell(*note.time);
        line[AccountWarningColumn::apiCall] = {qt(*note.operation_)};
        line[AccountWarningColumn::warning] = {text, {}, text};
        lines.push_back(std::move(line));
    }
    showCount(warnings_, tr("Warnings"), lines.size());
    warnings_->set(std::move(lines));
}

} // namespace ui
