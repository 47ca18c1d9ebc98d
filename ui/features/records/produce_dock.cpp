#include "ui/features/records/produce_dock.h"

#include "api/analysis/partition_state.h"
#include "base/hash.h"
#include "ui/core/editors/open_editors.h"
#include "ui/core/editors/pair_table.h"
#include "ui/core/editors/time_edit.h"
#include "ui/core/models/event_text.h"
#include "ui/core/models/record_text.h"
#include "ui/core/panes/confirm_deletion.h"
#include "ui/core/panes/drafts.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/style/colors.h"
#include "ui/features/records/editor/payload_edit.h"
#include "ui/features/records/produce_draft.h"

#include <QCheckBox>
#include <QComboBox>
#include <QCompleter>
#include <QDateTime>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QProgressBar>
#include <QSpinBox>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

/// A binary header value is shown in the table as "0x…".
QString headerText(const std::vector<base::Byte>& value) {
    // Text that would itself be parsed as hex is also hex-encoded.
    if (!isText(value) || base::as_text(value).starts_with("0x")) return hexText(value, value.size());
    return QString::fromUtf8(reinterpret_cast<const char*>(value.data()),
                             static_cast<qsizetype>(value.size()));
}

std::vector<base::Byte> headerBytes(const QString& text) {
    if (text.startsWith("0x"_L1))
        if (const auto bytes = parseHex(text)) return *bytes;
    const QByteArray utf8 = text.toUtf8();
    return {utf8.begin(), utf8.end()};
}

void addCaptioned(QHBoxLayout* row, const QString& title, QWidget* field, int stretch = 0) {
    QLabel* caption = makeLabel(title, field->parentWidget(), style::Text::caption, style::Tone::muted);
    caption->setBuddy(field);
    field->setAccessibleName(title);
    if (row->count() > 0) row->addSpacing(4);
    row->addWidget(caption);
    row->addWidget(field, stretch);
}

/// The form's input as it was typed.
struct ProduceInput {
    QString topic;
    PayloadEdit::Draft key, value;
    std::vector<PairTable::Pair> headers;
    int partition = 0, compression = 0, acks = 0; ///< Combo box indexes.
    bool timed = false;
    QString time;
    int repeat = 1;
};

} // namespace

ProduceDock::ProduceDock(ClusterContext& cluster, QWidget* parent) : Page(parent), cluster_(cluster) {
    // The value, the Send button and the result stay visible. The other fields scroll.
    auto* fields = new QWidget(this);
    auto* column = new QVBoxLayout(fields);
    QScrollArea* scroll = makeScrollArea(fields, this);
    column->setContentsMargins(4, 0, 0, 0);
    column->setSpacing(6);

    column->addLayout(buildDestination());
    column->addLayout(buildFields());
    column->addLayout(buildProducerSettings());
    column->addStretch(1);

    auto* foot = new QVBoxLayout;
    foot->setSpacing(4);
    buildFoot(foot);

    auto* whole = new QHBoxLayout(this);
    whole->setContentsMargins(0, 0, 0, 0);
    whole->setSpacing(12);
    whole->addWidget(scroll, 3);
    whole->addWidget(value_, 3);
    whole->addLayout(foot, 1);

    setFocusProxy(value_->field());
    addSubmitShortcut(*this, [this] { send(); });

    ProduceDraft& draft = ProduceDraft::of(cluster_);
    connect(&draft, &ProduceDraft::topicProposed, this, &ProduceDock::setTopic);
    connect(&draft, &ProduceDraft::recordProposed, this, &ProduceDock::loadRecord);

    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, &ProduceDock::refresh);
    connect(&cluster_.bridge(), &SessionBridge::topicsChanged, this,
            [this](const std::vector<api::TopicKey>&, const std::vector<api::TopicKey>& gone) {
                // Refill the topic list only if topics were added or removed.
                if (!gone.empty() || cluster_.bridge().topics().size() != topicCount_)
                    fillTopics();
                else
                    fillPartitions();
            });
    connect(&cluster_.bridge(), &SessionBridge::reset, this, &ProduceDock::fillTopics);

    fillTopics();

    const auto applyProposal = [this, &draft] {
        if (draft.record())
            loadRecord(*draft.record());
        else if (!draft.topic().isEmpty())
            setTopic(draft.topic());
    };
    applyProposal();
    keepDraft();
    // A pending ProduceDraft is newer than the input that was just restored, so it takes precedence.
    if (draft.takePendingProposal()) applyProposal();

    const auto markReceived = [&draft] { draft.takePendingProposal(); };
    connect(&draft, &ProduceDraft::topicProposed, this, markReceived);
    connect(&draft, &ProduceDraft::recordProposed, this, markReceived);
}

void ProduceDock::keepDraft() {
    const auto save = [this] {
        return ProduceInput{topic_->currentText(),
                            key_->draft(),
                            value_->draft(),
                            headers_->pairs(),
                            partition_->currentIndex(),
                            compression_->currentIndex(),
                            acks_->currentIndex(),
                            useTimestamp_->isChecked(),
                            time_->text(),
                            repeat_->value()};
    };

    Drafts::of(cluster_).registerEditor(this, u"produce"_s, save, [this](const ProduceInput& input) {
        setTopic(input.topic);
        key_->restore(input.key);
        value_->restore(input.value);
        headers_->setPairs(input.headers);

        partition_->setCurrentIndex(input.partition < partition_->count() ? input.partition : 0);
        compression_->setCurrentIndex(input.compression);
        acks_->setCurrentIndex(input.acks);
        useTimestamp_->setChecked(input.timed);
        time_->setText(input.time);
        repeat_->setValue(input.repeat);
    });
}

QLayout* ProduceDock::buildDestination() {
    topic_ = new QComboBox(this);
    topic_->setEditable(true);
    topic_->setInsertPolicy(QComboBox::NoInsert);
    topic_->completer()->setFilterMode(Qt::MatchContains);
    topic_->completer()->setCompletionMode(QCompleter::PopupCompletion);
    topic_->lineEdit()->setPlaceholderText(tr("topic"));
    topic_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    topic_->setMinimumWidth(fontMetrics().averageCharWidth() * 14);
    connect(topic_, &QComboBox::editTextChanged, this, [this] {
        fillPartitions();
        refresh();
    });

    partition_ = new QComboBox(this);
    connect(partition_, &QComboBox::currentIndexChanged, this, &ProduceDock::refresh);

    auto* row = new QHBoxLayout;
    row->setSpacing(4);
    addCaptioned(row, tr("Topic"), topic_, 1);
    addCaptioned(row, tr("Partition"), partition_);
    return row;
}

QLayout* ProduceDock::buildProducerSettings() {
    compression_ = new QComboBox(this);
    for (int codec = 0; codec <= static_cast<int>(api::Compression::zstd); ++codec)
        compression_->addItem(codecName(static_cast<api::Compression>(codec)), codec);

    acks_ = new QComboBox(this);
    acks_->addItem(tr("all"), -1);
    acks_->addItem(tr("leader"), 1);
    acks_->addItem(tr("none"), 0);
    acks_->setItemData(0, tr("acks=all: wait for all in-sync replicas"), Qt::ToolTipRole);
    acks_->setItemData(1, tr("acks=1: wait for the leader"), Qt::ToolTipRole);
    acks_->setItemData(2, tr("acks=0: do not wait, so the offset is unknown"), Qt::ToolTipRole);

    auto* row = new QHBoxLayout;
    row->setSpacing(4);
    addCaptioned(row, tr("Compression"), compression_, 1);
    addCaptioned(row, tr("Acks"), acks_);
    return row;
}

QLayout* ProduceDock::buildFields() {
    key_ = new PayloadEdit(cluster_.bridge(), serde::RecordPart::key, this);
    key_->setForm(PayloadEdit::Form::null);
    connect(key_, &PayloadEdit::changed, this, &ProduceDock::refresh);
    destination_ = makeNote({}, this, style::Text::caption, style::Tone::accent);

    value_ = new PayloadEdit(cluster_.bridge(), serde::RecordPart::value, this);
    connect(value_, &PayloadEdit::changed, this, &ProduceDock::refresh);

    headers_ = new PairTable(tr("Headers"), tr("Name"), true, this);
    headers_->setToolTip(tr("A value that begins with 0x is bytes in hex"));
    connect(headers_, &PairTable::changed, this, &ProduceDock::refresh);

    useTimestamp_ = new QCheckBox(tr("Timestamp"), this);
    useTimestamp_->setToolTip(tr("The record's CreateTime. If unchecked, the current time is used"));

    time_ = new TimeEdit(this);
    time_->setTimeMs(QDateTime::currentSecsSinceEpoch() * 1000);
    time_->setAccessibleName(tr("Timestamp"));
    time_->setEnabled(false);
    time_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);

    connect(useTimestamp_, &QCheckBox::toggled, time_, &QWidget::setEnabled);
    connect(useTimestamp_, &QCheckBox::toggled, this, &ProduceDock::refresh);
    connect(time_, &QLineEdit::textChanged, this, &ProduceDock::refresh);

    auto* timestamp = new QHBoxLayout;
    timestamp->addWidget(useTimestamp_);
    timestamp->addWidget(time_, 1);

    auto* column = new QVBoxLayout;
    column->setSpacing(3);
    column->addWidget(key_);
    column->addWidget(destination_);
    column->addWidget(headers_);
    column->addLayout(timestamp);
    return column;
}

void ProduceDock::buildFoot(QVBoxLayout* column) {
    repeat_ = new QSpinBox(this);
    repeat_->setRange(1, 10'000'000);
    repeat_->setGroupSeparatorShown(true);
    repeat_->setAccessibleName(tr("Repeat count"));
    repeat_->setPrefix(u"× "_s);
    repeat_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    repeat_->setToolTip(tr("Sends the same record this many times"));

    send_ = makePrimaryButton(tr("Send   Ctrl+Enter"), "send", this, [this] { send(); });
    const QFontMetrics bold(style::font(style::Text::strong));
    send_->setMinimumWidth(bold.horizontalAdvance(send_->text()) + 34);

    stop_ = makeButton(tr("Stop sending"), "stopSending", this, [this] { stop(); });
    stop_->setToolTip(tr("Stop after the records in flight"));
    stop_->hide();

    // The buttons replace each other, so they get the same width.
    for (QPushButton* button : {send_, stop_})
        button->setMinimumWidth(std::max(send_->minimumWidth(), stop_->sizeHint().width()));

    QPushButton* file =
        makeButton(tr("File…"), "produceFile", this, [this] { cluster_.run(u"produce.file"_s); });
    file->setToolTip(tr("Produce the records of a file"));

    column->addWidget(send_);
    column->addWidget(stop_);

    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(repeat_, 1);
    row->addWidget(file);
    column->addLayout(row);

    progress_ = new QProgressBar(this);
    progress_->setTextVisible(false);
    progress_->setAccessibleName(tr("Records sent"));
    QSizePolicy kept = progress_->sizePolicy();
    kept.setRetainSizeWhenHidden(true);
    progress_->setSizePolicy(kept);
    progress_->hide();

    column->addWidget(progress_);
    buildResult(column);
}

/// The result scrolls, so the controls above it never move under the pointer.
void ProduceDock::buildResult(QVBoxLayout* column) {
    auto* lines = new QWidget(this);
    QVBoxLayout* inside = beginColumn(lines, 2);

    result_ = new QLabel(this);
    result_->setWordWrap(true);
    result_->setTextFormat(Qt::RichText);
    result_->setTextInteractionFlags(Qt::LinksAccessibleByKeyboard | Qt::LinksAccessibleByMouse);

    connect(&style::Theme::instance(), &style::Theme::changed, result_, [this] {
        const QString text = result_->text(); // A link takes its color when the text is parsed.
        result_->clear();
        result_->setText(text);
    });
    connect(result_, &QLabel::linkActivated, this, [this] {
        if (lastResponse_) {
            cluster_.go(u"topic"_s,
                        {QString::fromStdString(activeCommand_.topic), u"records"_s,
                         QString::number(lastResponse_->partition), QString::number(lastResponse_->offset)});
        }
    });

    resultNote_ = makeNote({}, this, style::Text::caption);
    inside->addWidget(result_);
    inside->addWidget(resultNote_);
    inside->addStretch(1);

    QScrollArea* area = makeScrollArea(lines, this);
    area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    area->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    column->addWidget(area, 1);

    waitTimer_.setInterval(1000);
    waitTimer_.setTimerType(Qt::PreciseTimer); // The label shows elapsed seconds.
    connect(&waitTimer_, &QTimer::timeout, this, &ProduceDock::showWaiting);
}

QString ProduceDock::topic() const {
    return topic_->currentText().trimmed();
}

void ProduceDock::setTopic(const QString& topic) {
    topic_->setCurrentText(topic);
    fillPartitions();
    refresh();
}

void ProduceDock::fillTopics() {
    topicCount_ = cluster_.bridge().topics().size();

    QStringList names;
    for (const auto& [key, row] : cluster_.bridge().topics())
        if (!row.internal) names << QString::fromStdString(key.name);
    QStringList shown;
    for (int i = 0; i < topic_->count(); ++i) shown << topic_->itemText(i);

    if (names != shown) {
        const QSignalBlocker quiet(topic_);
        const QString typed = topic_->currentText();
        topic_->clear();
        topic_->addItems(names);
        topic_->setCurrentText(typed.isEmpty() && !names.isEmpty() ? names.front() : typed);
    }

    fillPartitions();
    refresh();
}

int ProduceDock::partitionCount() const {
    const auto found = cluster_.bridge().topics().find({topic().toStdString()});
    return found == cluster_.bridge().topics().end() ? 0 : found->second.partitions;
}

void ProduceDock::fillPartitions() {
    const int count = partitionCount();
    if (count > 0) {
        for (PayloadEdit* edit : {key_, value_})
            edit->setTopic(cluster_.bridge().topics().at({topic().toStdString()}));
    }
    if (partition_->count() == count + 1) return;

    const QSignalBlocker quiet(partition_);
    const int chosen = partition_->currentIndex();
    partition_->clear();
    partition_->addItem(tr("auto"));

    QStringList numbers;
    for (int p = 0; p < count; ++p) numbers << QString::number(p);
    partition_->addItems(numbers);
    partition_->setCurrentIndex(chosen > 0 && chosen <= count ? chosen : 0);
}

QString ProduceDock::problem() const {
    if (const QString reason = produceDisabledReason(cluster_); !reason.isEmpty()) return reason;
    if (topic().isEmpty()) return tr("Choose a topic first.");
    if (partitionCount() == 0) return tr("There is no topic “%1”.").arg(topic());

    if (!key_->schemaProblem().isEmpty()) return tr("Key: %1").arg(key_->schemaProblem());
    if (!value_->schemaProblem().isEmpty()) return tr("Value: %1").arg(value_->schemaProblem());
    if (!key_->isValid()) return tr("The key is not valid hex.");
    if (!value_->isValid()) return tr("The value is not valid hex.");
    if (useTimestamp_->isChecked() && !time_->timeMs())
        return tr("Invalid timestamp. Use 2026-11-21 10:42, or 10:42 for today.");

    return {};
}

void ProduceDock::refreshDestination() {
    const int count = partitionCount();
    const auto key = key_->payload();

    QString text;
    if (count > 0 && partition_->currentIndex() > 0) {
        text = tr("→ partition %1, as chosen").arg(partition_->currentIndex() - 1);
    } else if (count > 0 && key) {
        text = tr("→ partition %1  ·  murmur2 %2")
                   .arg(base::partition_of_key(*key, count))
                   .arg(format::id(base::murmur2(*key)));
    } else if (count > 0) {
        text = tr("→ any partition: there is no key");
    }

    destination_->setText(text);
    destination_->setVisible(!text.isEmpty() && key_->isValid());
}

void ProduceDock::refresh() {
    if (!stop_ || !partition_) return;

    refreshDestination();
    const bool running = recordsToSend_ > 0;
    enableUnless(send_, problem(),
                 tr("Send the record and keep the fields (Ctrl+Enter anywhere in this tab)"));

    send_->setVisible(!running);
    stop_->setVisible(running);
    stop_->setEnabled(!stopping_);
    progress_->setVisible(running && recordsToSend_ > 1);
    repeat_->setEnabled(!running);
}

api::ProduceRecord ProduceDock::command() const {
    api::ProduceRecord record;
    record.topic = topic().toStdString();
    if (partition_->currentIndex() > 0) record.partition = partition_->currentIndex() - 1;
    record.key = key_->payload();
    record.value = value_->payload();

    for (const PairTable::Pair& pair : headers_->pairs()) {
        api::Header header;
        header.key = pair.key.toStdString();

        // Deserializers would prefer the header of a resent record to the new prefix.
        if (key_->form() == PayloadEdit::Form::schema &&
            header.key == schema_header_name(serde::RecordPart::key))
            continue;
        if (value_->form() == PayloadEdit::Form::schema &&
            header.key == schema_header_name(serde::RecordPart::value))
            continue;

        if (pair.value) header.value = headerBytes(*pair.value);
        record.headers.push_back(std::move(header));
    }

    if (useTimestamp_->isChecked()) record.timestamp_ms = time_->timeMs();
    record.compression = static_cast<api::Compression>(compression_->currentData().toInt());
    record.acks = static_cast<std::int16_t>(acks_->currentData().toInt());
    record.repeat = repeat_->value();
    return record;
}

void ProduceDock::loadRecord(const api::ProduceRecord& record) {
    setTopic(QString::fromStdString(record.topic));
    key_->setPayload(record.key);
    value_->setPayload(record.value);

    std::vector<PairTable::Pair> pairs;
    for (const api::Header& header : record.headers) {
        PairTable::Pair pair{QString::fromStdString(header.key), std::nullopt};
        if (header.value) pair.value = headerText(*header.value);
        pairs.push_back(std::move(pair));
    }
    headers_->setPairs(pairs);

    partition_->setCurrentIndex(record.partition ? *record.partition + 1 : 0);
    compression_->setCurrentIndex(static_cast<int>(record.compression));
    useTimestamp_->setChecked(record.timestamp_ms.has_value());
    if (record.timestamp_ms) time_->setTimeMs(*record.timestamp_ms);

    refresh();
}

void ProduceDock::send() {
    if (recordsToSend_ > 0 || !problem().isEmpty()) return;
    activeCommand_ = command();
    confirmJob(cluster_, this, activeCommand_.impact(), [this] { startSending(); });
}

void ProduceDock::startSending() {
    isConfirmed_ = cluster_.bridge().isConfirmed();
    recordsToSend_ = activeCommand_.repeat;
    recordsSent_ = 0;
    stopping_ = false;

    sinceSend_.start();
    waitTimer_.start();
    progress_->setRange(0, recordsToSend_);
    progress_->setValue(0);

    sendChunk();
    refresh();
}

void ProduceDock::sendChunk() {
    activeCommand_.repeat = std::min(chunkSize, recordsToSend_ - recordsSent_);
    api::Command chunk = activeCommand_;
    if (isConfirmed_) chunk.confirm();
    cluster_.bridge().submit(std::move(chunk), this,
                             [this](const api::ResponseBody& response) { onResponse(response); });
}

void ProduceDock::stop() {
    stopping_ = true;
    refresh();
}

void ProduceDock::onResponse(const api::ResponseBody& response) {
    if (const auto* failed = response.get_if<api::Failed>()) return fail(*failed, false);

    const auto* produced = response.get_if<api::ProduceResponse>();
    if (!produced) return;
    if (produced->failure) return fail(*produced->failure, produced->may_be_written);

    lastResponse_ = *produced;
    const int done = recordsSent_ + produced->done;
    progress_->setValue(done);
    waitTimer_.start();
    if (produced->done < produced->repeat) return;

    recordsSent_ = done;
    if (done < recordsToSend_ && !stopping_) return sendChunk();
    finish();
}

QString ProduceDock::waitReasonText() const {
    std::optional<std::int32_t> partition = activeCommand_.partition;
    if (!partition && activeCommand_.key && partitionCount() > 0)
        partition = base::partition_of_key(*activeCommand_.key, partitionCount());

    const auto& rows = cluster_.bridge().partitions();
    const auto row = partition ? rows.find({activeCommand_.topic, *partition}) : rows.end();
    if (row != rows.end() && row->second.leader < 0)
        return tr("Waiting for a leader of partition %1").arg(*partition);
    if (activeCommand_.acks != -1) return tr("Waiting for the leader");
    if (row == rows.end()) return tr("Waiting for the in-sync replicas");

    const auto inSync = static_cast<int>(row->second.isr.size());
    if (const auto needed = api::effective_min_isr(row->second); needed && inSync < *needed) {
        return tr("Waiting for in-sync replicas: partition %1 has %2, acks=all needs %3")
            .arg(*partition)
            .arg(inSync)
            .arg(*needed);
    }
    return tr("Waiting for the in-sync replicas of partition %1").arg(*partition);
}

void ProduceDock::showWaiting() {
    showMessage(waitReasonText().toHtmlEscaped(), tr("for %1 s").arg(sinceSend_.elapsed() / 1000));
}

void ProduceDock::showMessage(const QString& head, const QString& note) {
    result_->setText(head);
    resultNote_->setText(note);
}

void ProduceDock::finish() {
    waitTimer_.stop();
    const bool stopped = recordsSent_ < recordsToSend_;
    recordsToSend_ = 0;

    QString head = lastResponse_->offset >= 0 ? tr("<a href=\"record\">partition %1, offset %2</a>")
                                                    .arg(lastResponse_->partition)
                                                    .arg(format::id(lastResponse_->offset))
                                              : tr("sent to partition %1").arg(lastResponse_->partition);
    head.prepend(u"<span style=\"color:%1\">●</span> "_s.arg(style::colors().ok.shape.name()));

    QStringList notes{lastResponse_->offset >= 0 ? format::duration(sinceSend_.nsecsElapsed() / 1000)
                                                 : tr("not acknowledged: acks is none")};
    if (recordsSent_ > 1) {
        notes << tr("%1 record(s) sent", nullptr, format::plural(recordsSent_))
                     .arg(format::number(recordsSent_));
    }
    if (stopped) notes << tr("stopped");

    showMessage(head, notes.join(u" · "_s));
    refresh();
}

void ProduceDock::fail(const api::Failed& failed, bool mayBeWritten) {
    waitTimer_.stop();
    const int done = std::max(recordsSent_, progress_->value());

    QStringList notes;
    if (failed.code == kafka::ErrorCode::not_enough_replicas_after_append)
        notes << tr("The leader appended the record. It is kept if enough replicas catch up.");
    else if (mayBeWritten)
        notes << tr("The record may have been written. Check before you send it again.");
    else if (recordsToSend_ == 1)
        notes << tr("Nothing was written.");
    if (recordsToSend_ > 1)
        notes << tr("%1 record(s) were sent before", nullptr, format::plural(done)).arg(format::number(done));

    recordsToSend_ = 0;
    showMessage(u"<span style=\"color:%1\">✕</span> %2"_s.arg(style::colors().bad.shape.name(),
                                                              failureMessage(failed).toHtmlEscaped()),
                notes.join(u' '));
    refresh();
}

} // namespace ui
