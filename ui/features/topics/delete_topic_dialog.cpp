#include "ui/features/topics/delete_topic_dialog.h"

#include "api/commands/topic_commands.h"
#include "ui/core/models/event_text.h"
#include "ui/core/models/problem_text.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

/// The name need not be typed for a temporary cluster or an empty topic, except in production.
bool mustTypeName(const ClusterContext& cluster, const api::TopicRow& topic) {
    return cluster.isProduction() || (!cluster.bridge().cluster().data_dir_is_temporary && topic.records > 0);
}

} // namespace

DestructiveDialog::DestructiveDialog(ClusterContext& cluster, const api::TopicRow& topic, bool typeName,
                                     QWidget* parent)
    : QDialog(parent), cluster_(cluster), topic_(topic), mustTypeName_(typeName) {
    column_ = new QVBoxLayout(this);
    column_->setContentsMargins(20, 18, 20, 16);
    column_->setSpacing(8);
}

void DestructiveDialog::build(const QString& title, const QString& message, const QString& verb) {
    setWindowTitle(title);
    auto* head = new QLabel(title, this);
    style::styleLabel(head, style::Text::title);
    auto* what = new QLabel(message, this);
    what->setWordWrap(true);
    what->setMinimumWidth(420);
    column_->insertWidget(0, head);
    column_->insertWidget(1, what);
    const QString warning = serviceTopicWarning(topic_.name);
    if (!warning.isEmpty()) {
        what->setText(message + u"\n\n"_s + warning);
        style::setTone(what, style::Tone::bad);
        mustTypeName_ = true;
    }
    if (mustTypeName_) {
        const QString topic = QString::fromStdString(topic_.name);
        auto* ask = new QLabel(tr("Type “%1” to confirm:").arg(topic), this);
        style::styleLabel(ask, style::Text::caption, style::Tone::muted);
        name_ = new QLineEdit(this);
        name_->setAccessibleName(ask->text());
        column_->addWidget(ask);
        column_->addWidget(name_);
        connect(name_, &QLineEdit::textChanged, this, &DestructiveDialog::check);
    }
    errorLabel_ = new QLabel(this);
    errorLabel_->setWordWrap(true);
    style::setTone(errorLabel_, style::Tone::bad);
    errorLabel_->hide();
    column_->addWidget(errorLabel_);
    auto* buttons = new QDialogButtonBox(this);
    auto* cancel = buttons->addButton(tr("Cancel"), QDialogButtonBox::RejectRole);
    submitButton_ = buttons->addButton(verb, QDialogButtonBox::AcceptRole);
    style::setKind(submitButton_, "danger"_L1);
    connect(buttons, &QDialogButtonBox::accepted, this, &DestructiveDialog::submit);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    column_->addSpacing(6);
    column_->addWidget(buttons);
    // Enter triggers the deletion only if the user had to type the name.
    submitButton_->setDefault(mustTypeName_);
    cancel->setDefault(!mustTypeName_);
    check();
    if (name_)
        name_->setFocus();
    else
        cancel->setFocus();
}

void DestructiveDialog::check() {
    if (!submitButton_) return;
    const bool named = !name_ || name_->text() == QString::fromStdString(topic_.name);
    submitButton_->setEnabled(named && isComplete());
    submitButton_->setToolTip(named ? QString() : tr("Type the name of the topic first."));
}

void DestructiveDialog::submit() {
    if (!submitButton_->isEnabled()) return;
    submitButton_->setEnabled(false);
    cluster_.bridge().submit(command(), this, [this](const api::ResponseBody& response) {
        const auto* failed = response.get_if<api::Failed>();
        if (!failed) return accept();
        errorLabel_->setText(failureMessage(*failed));
        errorLabel_->show();
        check();
    });
}

DeleteTopicDialog::DeleteTopicDialog(ClusterContext& cluster, const api::TopicRow& topic, QWidget* parent)
    : DestructiveDialog(cluster, topic, mustTypeName(cluster, topic), parent) {
    const QString name = QString::fromStdString(topic.name);
    build(tr("Delete %1?").arg(name), tr("%1: %2. This cannot be undone.").arg(name, topicContents(topic)),
          tr("Delete topic"));
}

api::Command DeleteTopicDialog::command() const {
    return api::DeleteTopic{topic_.name};
}

DeleteRecordsDialog::DeleteRecordsDialog(ClusterContext& cluster, const api::TopicRow& topic, QWidget* parent)
    : DestructiveDialog(cluster, topic, mustTypeName(cluster, topic), parent) {
    partition_ = new QComboBox(this);
    partition_->setAccessibleName(tr("Partition"));
    for (int p = 0; p < topic.partitions; ++p) partition_->addItem(tr("partition %1").arg(p));
    offset_ = new QLineEdit(this);
    offset_->setAccessibleName(tr("Delete before offset"));
    offset_->setPlaceholderText(tr("high watermark (all records)"));
    auto* line = new QHBoxLayout;
    line->addWidget(partition_);
    line->addWidget(new QLabel(tr("before offset"), this));
    line->addWidget(offset_, 1);
    dataLossLabel_ = new QLabel(this);
    dataLossLabel_->setWordWrap(true);
    style::setTone(dataLossLabel_, style::Tone::muted);
    column()->addLayout(line);
    column()->addWidget(dataLossLabel_);
    connect(partition_, &QComboBox::currentIndexChanged, this, &DeleteRecordsDialog::describe);
    connect(offset_, &QLineEdit::textChanged, this, &DeleteRecordsDialog::describe);
    build(tr("Delete records of %1").arg(QString::fromStdString(topic.name)),
          tr("Records before the offset are deleted. The remaining records keep their offsets. This cannot "
             "be undone."),
          tr("Delete records"));
    describe();
}

const api::PartitionRow* DeleteRecordsDialog::partition() const {
    const auto found = cluster_.bridge().partitions().find({topic_.name, partition_->currentIndex()});
    return found == cluster_.bridge().partitions().end() ? nullptr : &found->second;
}

bool DeleteRecordsDialog::isComplete() const {
    bool number = false;
    const qint64 offset = offset_->text().remove(u' ').toLongLong(&number);
    return offset_->text().isEmpty() || (number && offset >= 0);
}

void DeleteRecordsDialog::describe() {
    const api::PartitionRow* row = partition();
    QString message;
    if (!isComplete()) {
        message = tr("The offset must be an integer.");
    } else if (row) {
        const qint64 to =
            offset_->text().isEmpty() ? row->high_watermark : offset_->text().remove(u' ').toLongLong();
        if (to > row->high_watermark)
            message = tr("The partition ends at offset %1.").arg(format::id(row->high_watermark));
        else
            message = tr("%1 of %2 records of this partition are deleted.")
                          .arg(format::number(std::max<qint64>(0, to - row->log_start_offset)),
                               format::number(row->high_watermark - row->log_start_offset));
    }
    dataLossLabel_->setText(message);
    check();
}

api::Command DeleteRecordsDialog::command() const {
    api::DeleteRecords command{topic_.name, partition_->currentIndex(), -1};
    if (!offset_->text().isEmpty()) command.offset = offset_->text().remove(u' ').toLongLong();
    return command;
}

} // namespace ui
