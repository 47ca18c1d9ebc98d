#include "ui/features/storage/remote_store_fields.h"

#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/style/format.h"

#include <QCheckBox>
#include <QFileDialog>
#include <QFormLayout>
#include <QLineEdit>

namespace ui {

using namespace Qt::StringLiterals;

RemoteStoreFields::RemoteStoreFields(const api::RemoteStoreConfig& initial, QWidget* parent)
    : QWidget(parent), form_(new QFormLayout(this)) {
    form_->setContentsMargins(0, 0, 0, 0);
    kind_ =
        new Choice(tr("Remote store"),
                   Choice::numbered({tr("In the data folder"), tr("Another folder"), tr("S3 bucket")}), this);
    kind_->setCurrentIndex(initial.is_s3() ? s3 : initial.location.empty() ? defaultFolder : otherFolder);
    form_->addRow(tr("Remote store"), kind_);
    folder_ = makeLine(tr("Folder"), initial.is_s3() ? "" : initial.location, u"/mnt/archive"_s);
    QPushButton* choose = makeButton(tr("Choose…"), "chooseRemoteFolder", this, [this] { chooseFolder(); });
    choose->setAutoDefault(false);
    folderRow_ = new QHBoxLayout;
    folderRow_->addWidget(folder_);
    folderRow_->addWidget(choose);
    form_->addRow(tr("Folder"), folderRow_);
    bucket_ = makeLine(tr("Bucket"), initial.is_s3() ? initial.location : "", u"s3://bucket/prefix"_s);
    endpoint_ = makeLine(tr("Endpoint"), initial.s3_endpoint, u"Amazon S3"_s);
    endpoint_->setToolTip(tr("The URL of another S3 server, such as http://localhost:9000"));
    region_ = makeLine(tr("Region"), initial.s3_region, tr("from the profile"));
    profile_ = makeLine(tr("AWS profile"), initial.aws_profile, tr("default credentials"));
    profile_->setToolTip(tr("A profile in ~/.aws. The cluster stores only its name."));
    for (QLineEdit* line : {bucket_, endpoint_, region_, profile_})
        form_->addRow(line->accessibleName(), line);
    connect(kind_, &Choice::changed, this, &RemoteStoreFields::showFieldsOfKind);
    showFieldsOfKind();
}

QLineEdit* RemoteStoreFields::makeLine(const QString& name, const std::string& text, const QString& example) {
    auto* line = new QLineEdit(qt(text), this);
    line->setAccessibleName(name);
    line->setPlaceholderText(example);
    connect(line, &QLineEdit::textChanged, this, &RemoteStoreFields::changed);
    return line;
}

void RemoteStoreFields::chooseFolder() {
    auto* dialog = new QFileDialog(this, tr("Remote store"), expandUserPath(folder_->text()));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::Directory);
    dialog->setOption(QFileDialog::ShowDirsOnly);
    connect(dialog, &QFileDialog::fileSelected, folder_, &QLineEdit::setText);
    dialog->open();
}

void RemoteStoreFields::showFieldsOfKind() {
    form_->setRowVisible(folderRow_, kind_->number() == otherFolder);
    for (QLineEdit* line : {bucket_, endpoint_, region_, profile_})
        form_->setRowVisible(line, kind_->number() == s3);
    form_->activate();
    emit changed();
}

api::RemoteStoreConfig RemoteStoreFields::config() const {
    if (kind_->number() == defaultFolder) return {};
    if (kind_->number() == otherFolder)
        return {.location = expandUserPath(folder_->text().trimmed()).toStdString()};
    const auto text = [](const QLineEdit* line) { return line->text().trimmed().toStdString(); };
    api::RemoteStoreConfig store{text(bucket_), text(endpoint_), text(region_), text(profile_)};
    if (!store.is_s3()) store.location = "s3://" + store.location;
    return store;
}

QString RemoteStoreFields::problem() const {
    const api::RemoteStoreConfig store = config();
    if (kind_->number() == otherFolder && !store.location.starts_with('/'))
        return tr("Enter the absolute path of the remote store's folder.");
    return store.location == "s3://" ? tr("Enter the name of the bucket.") : QString();
}

QCheckBox* makeVolumeLimitCheckBox(QWidget* parent) {
    auto* box = new QCheckBox(RemoteStoreFields::tr("Refuse writes on a full volume"), parent);
    box->setObjectName(u"enforceVolumeSize"_s);
    box->setToolTip(RemoteStoreFields::tr("As on MSK, a broker whose logs reach its storage size takes no "
                                          "writes until the storage grows (enforce_volume_size)"));
    box->setAccessibleDescription(box->toolTip());
    return box;
}

} // namespace ui
