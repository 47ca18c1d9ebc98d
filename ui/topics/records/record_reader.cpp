#include "ui/topics/records/record_reader.h"

#include "analysis/scan_warnings.h"
#include "api/rows/schema_registry_row.h"
#include "ui/core/bridge/clock.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/style/format.h"
#include "ui/topics/records/format_text.h"
#include "ui/topics/records/records_model.h"
#include "ui/topics/records/topic_view_settings.h"

#include <algorithm>

namespace ui {
namespace {

/// A tail gives up its search for earlier matches after this time, because that may read the whole topic.
constexpr int tailSearchTimeoutMs = 2000;
constexpr int firstTailRetryMs = 500, maxTailRetryDoublings = 6;

api::RecordsResponse withoutRecords(const api::RecordsResponse& page) {
    return {.scanned = page.scanned,
            .matched = page.matched,
            .total = page.total,
            .bytes_read = page.bytes_read,
            .finished = page.finished,
            .cancelled = page.cancelled,
            .failure = page.failure,
            .next = page.next,
            .ends = page.ends,
            .undecodable = page.undecodable,
            .undecodable_reason = page.undecodable_reason,
            .mismatch = page.mismatch,
            .blocked_offsets = page.blocked_offsets,
            .waiting = page.waiting};
}

} // namespace

QStringList RecordReader::Progress::omissions() const {
    constexpr qsizetype maxEarlierProblems = 3;

    QStringList all = earlierProblems.mid(0, maxEarlierProblems);
    all += toStringList(response.warnings);
    if (response.undecodable > 0) all << undecodableText(response);
    all.removeDuplicates();
    return all;
}

RecordReader::RecordReader(ClusterContext& cluster, const QString& topic, RecordsModel& model,
                           TopicViewSettings& settings)
    : cluster_(cluster), topic_(topic.toStdString()), model_(model), settings_(settings) {
    statusTimer_.setSingleShot(true);
    connect(&statusTimer_, &QTimer::timeout, this, &RecordReader::changed);

    retryTimer_.setSingleShot(true);
    connect(&retryTimer_, &QTimer::timeout, this, &RecordReader::reconcile);

    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, &RecordReader::reconcile);
    connect(&cluster_.bridge(), &SessionBridge::partitionsChanged, this, &RecordReader::changed);
    connect(&cluster_.bridge(), &SessionBridge::topicsChanged, this, [this] {
        // A topic's first records are read automatically. Later ones only cause a notice.
        const bool wasEmpty = progress_.response.finished && scanSnapshot_.records == 0;
        if (wasEmpty && snapshot().records > 0) reread();
        reconcile();
    });

    // Records that were read without a registry have no schemas, and would be marked as malformed.
    const auto hasRegistry = [this] {
        using Registry = api::SchemaRegistryRow;
        return cluster_.bridge().cluster().features.get<Registry>().kind != Registry::Kind::none;
    };
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this,
            [this, hasRegistry, last = hasRegistry()]() mutable {
                const bool hadRegistry = std::exchange(last, hasRegistry());
                if (hadRegistry || !hasRegistry()) return;

                if (tail_ == TailState::live) return turnPage();
                if (model_.rowCount() > 0) reread();
            });
}

RecordReader::~RecordReader() {
    abandonScan();
}

void RecordReader::read(api::ScanRecords request, TailState tail) {
    restore(std::move(request), tail, {.topicId = paging_.topicId});
    if (scanId_ || !unavailableReason().isEmpty()) return;

    startPage();
    emit changed();
}

void RecordReader::restore(api::ScanRecords request, TailState tail, ScanPaging paging) {
    request_ = std::move(request);
    request_.topic = topic_;
    tail_ = tail;
    paging_ = std::move(paging);

    progress_.rejection.clear();
    tailCursor_.reset();
    turnPage();
}

void RecordReader::reject(const QString& problem) {
    abandonScan();
    tail_ = TailState::off;
    due_ = Due::nothing;
    paging_ = {.topicId = paging_.topicId};
    progress_ = {.rejection = problem};

    clearModel(false);
    emit changed();
}

void RecordReader::reread() {
    if (tail_ != TailState::off || !progress_.rejection.isEmpty()) return;
    if (due_ == Due::nothing) due_ = Due::samePage;
    reconcile();
}

void RecordReader::nextPage() {
    if (scanId_ || due_ != Due::nothing || tail_ != TailState::off || progress_.response.next.empty()) return;

    if (paging_.starts.empty()) paging_.firstEnds = progress_.response.ends;
    paging_.starts.push_back(progress_.response.next);
    turnPage();
}

void RecordReader::previousPage() {
    if (scanId_ || due_ != Due::nothing || paging_.starts.empty()) return;

    paging_.starts.pop_back();
    turnPage();
}

void RecordReader::turnPage() {
    abandonScan();
    due_ = Due::otherPage;
    reconcile();
}

void RecordReader::pause(bool paused) {
    if (tail_ == TailState::off) return;

    tail_ = paused ? TailState::paused : TailState::live;
    if (scanId_ && progress_.isFollowing) cluster_.bridge().submit(api::PauseScan{*scanId_, paused});
    reconcile();
}

void RecordReader::stop() {
    if (!scanId_ && tail_ == TailState::off) return;

    // Unlike in abandonScan(), the records that were already found are still accepted.
    if (scanId_) cluster_.bridge().submit(api::CancelScan{*scanId_});
    scanId_.reset();
    retryTimer_.stop();

    tail_ = TailState::off;
    due_ = Due::nothing;
    progress_.response.cancelled = true;
    emit changed();
}

void RecordReader::setVisible(bool visible) {
    isVisible_ = visible;
    if (!visible) return;

    // A search can be expensive to repeat, so its result stays. A notice marks it as outdated.
    const bool isKept = isFiltered() || request_.latest_per_key || progress_.isFollowing;
    if (!scanId_ && !isKept && snapshot() != scanSnapshot_) reread();
    reconcile();
}

void RecordReader::reconcile() {
    if (!unavailableReason().isEmpty()) {
        abandonScan();
        const bool hasPage = progress_.startedMs > 0 && !progress_.isFollowing;
        if (hasPage && due_ == Due::nothing) due_ = Due::samePage;
        return emit changed();
    }

    resetIfRecreated();

    const bool isLive = tail_ == TailState::live;
    if (!scanId_ && !retryTimer_.isActive()) {
        if (due_ != Due::nothing && (isVisible_ || isLive))
            startPage();
        else if (isLive && tailCursor_)
            startFollowing();
    }
    emit changed();
}

void RecordReader::resetIfRecreated() {
    const base::TopicId id = cluster_.bridge().topics().at({topic_}).id;
    const bool isRecreated = paging_.topicId && *paging_.topicId != id;
    paging_.topicId = id;
    if (!isRecreated) return;

    abandonScan();
    paging_ = {.topicId = id};
    if (progress_.rejection.isEmpty()) due_ = Due::otherPage;
    emit topicRecreated();
}

void RecordReader::startPage() {
    hasOldRows_ = std::exchange(due_, Due::nothing) == Due::samePage;
    if (!hasOldRows_) clearModel(false);
    scanSnapshot_ = snapshot();
    tailCursor_.reset();

    api::ScanRecords scan = request_;
    if (!paging_.starts.empty()) {
        scan.after = paging_.starts.back();
        if (scan.latest_per_key) scan.before = paging_.firstEnds;
    }
    submit(std::move(scan));
    emit pageStarted(hasOldRows_);

    if (tail_ == TailState::off || !isFiltered()) return;

    // A slow cluster may need longer even to report its end offsets.
    const int timeoutMs = tailSearchTimeoutMs << std::min(failedAttempts_, maxTailRetryDoublings);
    QTimer::singleShot(timeoutMs, this, [this, generation = generation_] {
        if (generation == generation_ && scanId_) cluster_.bridge().submit(api::CancelScan{*scanId_});
    });
}

void RecordReader::startFollowing() {
    api::ScanRecords scan = request_;
    scan.start = api::LiveTail{};
    scan.flow_control = true;
    for (const auto& [partition, position] : *tailCursor_) scan.after.push_back(position);

    // The rows of the newest page stay in the table, so its problems stay too.
    const Progress previous = progress_;
    submit(std::move(scan));
    progress_.response.mismatch = previous.response.mismatch;
    progress_.earlierProblems = previous.omissions();
    if (!previous.isFollowing && !previous.failure.isEmpty()) progress_.earlierProblems << previous.failure;
}

void RecordReader::submit(api::ScanRecords scan) {
    progress_ = {.startedMs = wallMs(), .isFollowing = std::holds_alternative<api::LiveTail>(scan.start)};
    scanTimer_.start();

    const auto onResponse = [this, generation = ++generation_](Reply<api::RecordsResponse> reply) {
        if (generation != generation_) return;
        if (reply) onPage(*reply);
        if (reply.failed()) onPage({.finished = true, .failure = *reply.failure()});
    };
    scanId_ = cluster_.bridge().ask(std::move(scan), this, onResponse);
}

void RecordReader::abandonScan() {
    if (scanId_) cluster_.bridge().submit(api::CancelScan{*scanId_});
    scanId_.reset();
    ++generation_;

    retryTimer_.stop();
    failedAttempts_ = 0;
}

void RecordReader::clearModel(bool isSamePage) {
    emit aboutToClear(isSamePage);
    hasOldRows_ = false;
    undecoded_.reset();

    const bool isNewestFirst = std::holds_alternative<api::FromNewest>(request_.start);
    model_.start(isNewestFirst ? RecordsModel::Order::newestFirst : RecordsModel::Order::oldestFirst,
                 tail_ == TailState::off ? RecordsModel::pageCapacity : RecordsModel::tailCapacity);
    if (!isSamePage) settings_.forgetSchemas();
}

void RecordReader::onPage(const api::RecordsResponse& page) {
    addRecords(page);

    const api::RecordsResponse previous = std::exchange(progress_.response, withoutRecords(page));
    progress_.response.cancelled |= previous.cancelled;
    if (page.scanned == 0) progress_.response.mismatch = previous.mismatch;
    progress_.elapsedMs = scanTimer_.elapsed();

    std::string warnings;
    api::append_warnings(warnings, previous.warnings);
    api::append_warnings(warnings, page.warnings);
    if (!warnings.empty()) progress_.response.warnings = {warnings};

    if (page.finished) return onFinished(page);
    if (scanId_ && progress_.isFollowing) cluster_.bridge().submit(api::AcknowledgePage{*scanId_});

    // A busy tail would otherwise update its status line with every frame.
    const bool isBusyTail = progress_.isFollowing && model_.dropped() > 0;
    if (!isBusyTail)
        emit changed();
    else if (!statusTimer_.isActive())
        statusTimer_.start(500);
}

void RecordReader::addRecords(const api::RecordsResponse& page) {
    if (hasOldRows_ && (page.finished || !page.records.empty())) clearModel(true);
    settings_.addSchemas(page.schemas);
    if (page.records.empty()) return;

    if (progress_.isFollowing) {
        failedAttempts_ = 0;
        for (const api::Record& record : page.records)
            (*tailCursor_)[record.partition] = {record.partition, record.offset + 1, -1, record.leader_epoch};
    }

    if (lacksSchema(page.records.front())) undecoded_ = page.records.front();
    model_.append(page.records);
    emit recordsAdded();
}

void RecordReader::onFinished(const api::RecordsResponse& page) {
    scanId_.reset();
    if (page.failure) progress_.failure = errorText(*page.failure);

    const bool isTailing = tail_ != TailState::off;
    if (isTailing && !progress_.isFollowing && !page.ends.empty()) {
        // The matches of an unfinished search have gaps, which would look like missing records.
        if (page.cancelled) {
            clearModel(true);
            progress_.earlierProblems << tr("Only new matches are shown, because the search for earlier ones "
                                            "took too long. Press F5 to search for them.");
        }

        tailCursor_.emplace();
        for (const api::RecordPosition& end : page.ends) (*tailCursor_)[end.partition] = end;
    } else if (isTailing) {
        if (!tailCursor_) due_ = Due::samePage;
        retryTimer_.start(firstTailRetryMs << std::min(failedAttempts_++, maxTailRetryDoublings));
    }

    if (due_ == Due::nothing && !progress_.isFollowing) emit pageFinished();
    reconcile();
}

QString RecordReader::unavailableReason() const {
    const QString reason = consumeDisabledReason(cluster_);
    if (!reason.isEmpty() || cluster_.bridge().topics().contains({topic_})) return reason;
    return tr("The topic %1 does not exist. It may have been deleted.").arg(qt(topic_));
}

TopicSnapshot RecordReader::snapshot() const {
    return TopicSnapshot::of(cluster_.bridge().rows(), topic_);
}

bool RecordReader::showsEndOfLog() const {
    if (std::holds_alternative<api::FromNewest>(request_.start)) return paging_.starts.empty();
    return progress_.response.next.empty();
}

bool RecordReader::wereRecordsDeleted() const {
    return !scanId_ && snapshot().startOffsets > scanSnapshot_.startOffsets;
}

int RecordReader::offlinePartitions() const {
    int count = 0;
    const auto& rows = cluster_.bridge().partitions();
    for (auto at = rows.lower_bound({topic_, 0}); at != rows.end() && at->first.topic == topic_; ++at) {
        const bool isRead =
            request_.partitions.empty() || std::ranges::count(request_.partitions, at->first.partition) > 0;
        if (isRead && at->second.leader < 0) ++count;
    }
    return count;
}

bool RecordReader::lacksSchema(const api::Record& record) const {
    constexpr std::size_t textLimit = 64;
    const serde::Decoded value =
        settings_.recordDecoder().decode(record, serde::RecordPart::value, textLimit);
    return value.format == serde::Format::hex && !value.tried.empty() &&
           value.tried.front().problem.why == serde::Problem::Why::no_schema;
}

qint64 RecordReader::newRecords() const {
    const bool endsInThePast = request_.until_ms && *request_.until_ms < progress_.startedMs;
    if (scanId_ || !progress_.failure.isEmpty() || !showsEndOfLog() || endsInThePast) return 0;

    std::map<std::int32_t, std::int64_t> ends;
    for (const api::RecordPosition& end : progress_.response.ends) ends[end.partition] = end.offset;
    if (ends.empty()) return 0;

    qint64 count = 0;
    const auto& rows = cluster_.bridge().partitions();
    for (auto at = rows.lower_bound({topic_, 0}); at != rows.end() && at->first.topic == topic_; ++at) {
        const auto& [key, row] = *at;
        if (!request_.partitions.empty() && std::ranges::count(request_.partitions, key.partition) == 0)
            continue;

        // All records of a newly added partition count as new.
        const qint64 end = request_.read_committed ? row.last_stable_offset.value_or(row.high_watermark)
                                                   : row.high_watermark;
        count += std::max<qint64>(0, end - ends[key.partition]);
    }
    return count;
}

} // namespace ui
