// The actions of RecordsTab: formats, columns, copy, resend and export.

#include "ui/core/models/record_text.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/style/format.h"
#include "ui/core/widgets/data_table.h"
#include "ui/features/records/produce_draft.h"
#include "ui/features/records/record_detail.h"
#include "ui/features/records/record_view_menu.h"
#include "ui/features/records/records_tab.h"
#include "ui/features/records/result_line.h"
#include "ui/features/records/send_many_dialog.h"
#include "ui/features/schemas/infer_dialog.h"
#include "ui/features/schemas/registry_access.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QMenu>
#include <QSaveFile>
#include <algorithm>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

QByteArray exportedRecordLine(const api::Record& record, const RecordDecoder& decoder, bool asCsv) {
    const auto json = [&](serde::RecordPart part) {
        const serde::Decoded decoded = decoder.decode(record, part);
        const bool hasSchema = decoded.frame || decoded.format == serde::Format::avro ||
                               decoded.format == serde::Format::protobuf;
        if (!hasSchema || !decoded.json || decoded.cut) return QByteArray();
        return QByteArray::fromStdString(decoded.text).replace('\n', ' ').replace('\r', ' ');
    };

    const DecodedJson both{json(serde::RecordPart::key), json(serde::RecordPart::value)};
    return asCsv ? recordAsCsvLine(record, both) : recordAsJsonLine(record, both);
}

} // namespace

void RecordsTab::connectDisplaySettings() {
    connect(statusLine_, &ResultLine::viewMenuRequested, this, [this](const QPoint& at) {
        auto* menu = new QMenu(this);
        fillViewMenu(menu, &viewSettings_, window());
        popUp(menu, at);
    });

    const auto decode = [this] { model_.setDecoder(viewSettings_.recordDecoder()); };
    const auto batches = [this] { model_.showBatches(viewSettings_.readOptions().batches); };
    connect(&viewSettings_, &TopicViewSettings::decodersChanged, this, decode);
    connect(&viewSettings_, &TopicViewSettings::subjectsChanged, this, decode);

    watchSubject(keySubject_, serde::RecordPart::key);
    watchSubject(valueSubject_, serde::RecordPart::value);
    connect(&viewSettings_, &TopicViewSettings::columnsChanged, this, &RecordsTab::showColumns);
    connect(&viewSettings_, &TopicViewSettings::readOptionsChanged, this, batches);

    connect(detail_, &RecordDetail::filterRequested, this, [this](const QString& filter) {
        scanBar_->setFilter(filter);
        read();
    });
    connect(detail_, &RecordDetail::schemaRequested, this, [this](const QString& subject, int version) {
        cluster_.go(u"schemas"_s, {subject, QString::number(version)});
    });

    detail_->setViewSettings(&viewSettings_);
    decode();
    batches();
    showColumns();
}

void RecordsTab::watchSubject(SubjectWatch& watch, serde::RecordPart part) {
    connect(&watch, &SubjectWatch::changed, this, [this, &watch, part] {
        std::optional<RecordDecoder::Subject> subject;
        if (watch.schema()) subject = {watch.subject().toStdString(), watch.schema()->source.type};
        viewSettings_.setSubject(part, std::move(subject));
    });
}

/// Field columns are placed before the value column.
void RecordsTab::showColumns() {
    model_.setFields(viewSettings_.columns());
    QHeaderView* header = table_->horizontalHeader();
    for (int column = RecordsModel::columns; column < model_.columnCount(); ++column) {
        table_->setItemDelegateForColumn(column, table_->itemDelegateForColumn(RecordsModel::value));
        header->moveSection(header->visualIndex(column), header->visualIndex(RecordsModel::value));
    }
}

void RecordsTab::showHeaderMenu(const QPoint& at) {
    const int column = table_->horizontalHeader()->logicalIndexAt(at);
    const QString path = viewSettings_.columns().value(column - RecordsModel::columns);

    auto* menu = new QMenu(this);
    if (column == RecordsModel::key || column == RecordsModel::value) {
        fillFormatMenu(menu, &viewSettings_,
                       column == RecordsModel::key ? TopicViewSettings::key : TopicViewSettings::value,
                       window());
    }
    if (!path.isEmpty())
        menu->addAction(tr("Remove this column"), this, [=, this] { viewSettings_.removeColumn(path); });
    menu->addAction(tr("Add a column…"), this, [this] { promptForColumn(&viewSettings_, window()); });

    popUp(menu, table_->horizontalHeader()->mapToGlobal(at));
}

void RecordsTab::refreshResend() {
    statusLine_->setResend(static_cast<int>(table_->selectionModel()->selectedRows().size()),
                           !current() ? tr("Select a record first.")
                           : !current()->control.empty() && selectedRows().size() < 2
                               ? tr("Control records cannot be resent.")
                               : produceDisabledReason(cluster_));
}

QList<int> RecordsTab::selectedRows() const {
    QList<int> rows;
    for (const QModelIndex& index : table_->selectionModel()->selectedRows()) rows << index.row();
    std::sort(rows.begin(), rows.end());
    return rows;
}

void RecordsTab::copy() {
    QByteArray lines;
    for (const int row : selectedRows())
        lines += exportedRecordLine(model_.record(row), viewSettings_.recordDecoder(), false);
    if (!lines.isEmpty()) QGuiApplication::clipboard()->setText(QString::fromUtf8(lines));
}

void RecordsTab::resend() {
    if (const QList<int> rows = selectedRows(); rows.size() > 1) return resendSelected(rows);
    const api::Record* record = current();
    if (!record || !record->control.empty()) return;
    api::ProduceRecord draft = toProduceRecord(*record, topic_.toStdString());
    if (record->key) draft.partition = record->partition; // The producer may use another partitioner.
    ProduceDraft::of(cluster_).propose(draft);
}

/// Resends the records in their original order, which may differ from the table's.
void RecordsTab::resendSelected(const QList<int>& rows) {
    std::vector<api::Record> records;
    for (const int row : rows)
        if (model_.record(row).control.empty()) records.push_back(model_.record(row));
    std::ranges::stable_sort(records, {}, [](const api::Record& it) {
        return std::tuple(it.timestamp_ms, it.partition, it.offset);
    });
    showDialog(cluster_, new SendManyDialog(cluster_, topic_, std::move(records), window()));
}

void RecordsTab::findKey() {
    const api::Record* record = current();
    if (!record || !record->key) return;
    const base::Bytes key = record->key->bytes();
    showKey({key.begin(), key.end()});
}

void RecordsTab::showKey(const std::vector<base::Byte>& key) {
    scanBar_->searchKey(key);
    read();
}

void RecordsTab::showMenu(const QPoint& at) {
    const api::Record* record = current();
    if (!record) return;

    auto* menu = new QMenu(this);
    menu->setToolTipsVisible(true);
    menu->addAction(tr("Copy as JSON"), this, &RecordsTab::copy);

    const auto addCopy = [&](const QString& text, TopicViewSettings::Part which,
                             const std::optional<base::Buffer>& part) {
        if (!part) return;
        menu->addAction(text, this, [this, which, copied = *record] {
            QGuiApplication::clipboard()->setText(
                qt(viewSettings_.recordDecoder().decode(copied, which).text));
        });
    };
    addCopy(tr("Copy key"), TopicViewSettings::key, record->key);
    addCopy(tr("Copy value"), TopicViewSettings::value, record->value);

    menu->addSeparator();
    QAction* same = menu->addAction(tr("Find all with this key"), this, &RecordsTab::findKey);
    same->setEnabled(record->key.has_value());
    same->setToolTip(record->key ? tr("Search all partitions from the earliest offset")
                                 : tr("This record has no key."));
    const qsizetype chosen = table_->selectionModel()->selectedRows().size();
    menu->addAction(chosen > 1 ? tr("Resend %1…").arg(chosen) : tr("Resend…"), this, &RecordsTab::resend);

    QAction* infer = menu->addAction(tr("Infer a schema from these records…"), this, [this] {
        const QList<int> rows = selectedRows();
        const qsizetype count = rows.size() > 1 ? rows.size() : model_.rowCount();

        std::vector<api::Record> samples;
        for (int i = 0; i < count && i < maxRecordsToInfer; ++i)
            samples.push_back(model_.record(rows.size() > 1 ? rows[i] : i));
        openInferDialog(cluster_, window(), topic_, std::move(samples));
    });
    infer->setToolTip(schemaReadDisabledReason(cluster_));
    infer->setEnabled(schemaReadDisabledReason(cluster_).isEmpty());

    popUp(menu, table_->viewport()->mapToGlobal(at));
}

void RecordsTab::exportRecords() {
    const QString lines = tr("JSON lines (*.jsonl)"), csv = tr("Comma-separated values (*.csv)");
    promptSavePath(this, tr("Export records"), topic_ + u".jsonl"_s, {lines, csv},
                   [this, csv](const QString& path, const QString& chosen) {
                       write(path,
                             path.endsWith(u".csv"_s) || (chosen == csv && !path.endsWith(u".jsonl"_s)));
                   });
}

void RecordsTab::write(const QString& path, bool asCsv) {
    QSaveFile file(path);
    bool written = file.open(QIODevice::WriteOnly);
    if (written && asCsv) written = file.write(recordCsvHeader()) >= 0;

    // The file may be imported later, so use log order and omit control and aborted records.
    std::vector<const api::Record*> records;
    for (int row = 0; row < model_.rowCount(); ++row) {
        if (const api::Record& it = model_.record(row);
            it.control.empty() && it.transaction_status != api::TransactionStatus::aborted)
            records.push_back(&it);
    }
    std::ranges::sort(records, {},
                      [](const api::Record* it) { return std::pair(it->partition, it->offset); });

    for (const api::Record* it : records)
        written = written && file.write(exportedRecordLine(*it, viewSettings_.recordDecoder(), asCsv)) >= 0;
    if (!written || !file.commit()) {
        showMessageBox(window(), tr("Export records"),
                       tr("%1 could not be written: %2").arg(path, file.errorString()));
    } else if (std::ssize(records) < model_.rowCount()) {
        showMessageBox(
            window(), tr("Export records"),
            tr("Written: %1. Markers and records known to be aborted were left out.").arg(records.size()));
    }
}

} // namespace ui
