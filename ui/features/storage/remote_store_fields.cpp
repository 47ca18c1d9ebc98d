#include "ui/features/storage/remote_store_fields.h"

#include "ui/core/panes/dialogs.h"
#include "ui/core/style/format.h"
#include "ui/core/widgets/form_layout.h"

namespace ui {

using namespace Qt::StringLiterals;

RemoteStoreFields::RemoteStoreFields(const api::RemoteStoreConfig& initial, QWidget* parent)
    : QWidget(parent) {
    auto* form = new FormLayout(this);
    kind_ =
        form->addChoice(tr("Remote store"),
                        Choice::numbered({tr("In the data folder"), tr("Another folder"), tr("S3 bucket")}),
                        int{initial.is_s3()            ? s3
                            : initial.location.empty() ? defaultFolder
                                                       : otherFolder});

    folder_ = form->addPath(tr("Folder"), FormLayout::Path::folder,
                            initial.is_s3() ? QString() : qt(initial.location));
    folder_->setPlaceholderText(u"/mnt/archive"_s);

    bucket_ = form->addLine(tr("Bucket"), initial.is_s3() ? qt(initial.location) : QString(),
                            u"s3://bucket/prefix"_s);
    endpoint_ = form->addLine(tr("Endpoint"), qt(initial.s3_endpoint), u"Amazon S3"_s);
    endpoint_->setToolTip(tr("The URL of another S3 server, such as http://localhost:9000"));
    region_ = form->addLine(tr("Region"), qt(initial.s3_region), tr("from the profile"));
    profile_ = form->addLine(tr("AWS profile"), qt(initial.aws_profile), tr("default credentials"));
    profile_->setToolTip(tr("A profile in ~/.aws. The cluster stores only its name."));

    form->onChange([this, form] {
        form->setFieldVisible(folder_, kind_->number() == otherFolder);
        for (QLineEdit* line : {bucket_, endpoint_, region_, profile_})
            form->setFieldVisible(line, kind_->number() == s3);
    });
    connect(form, &FormLayout::changed, this, &RemoteStoreFields::changed);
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
