#include "sim/data_log.h"

#include <algorithm>

namespace sim {

using base::LeaderEpoch;
using base::Offset;

namespace {

records::BatchHeader header_of(const Record& record, Offset at) {
    records::BatchHeader header;
    header.base_offset = at.value;
    header.producer_id = record.producer;
    header.producer_epoch = record.producer_epoch;
    header.base_sequence = std::max(0, record.sequence);
    header.record_count = 1;

    if (record.kind != Record::Kind::plain) header.attributes = records::BatchHeader::transactional_bit;
    if (record.marker()) header.attributes |= records::BatchHeader::control_bit;
    return header;
}

records::TransactionMarker marker_of(const Record& record) {
    return {record.kind == Record::Kind::commit, record.coordinator_epoch, record.version};
}

} // namespace

replica::EpochEnd DataLog::end_of(LeaderEpoch epoch) const {
    const storage::EpochEnd end = epochs_.end_of(epoch, log_end());
    return {end.epoch, end.end};
}

void DataLog::append(const Record& record) {
    epochs_.assign(record.epoch, log_end());
    note(record, log_end());
    records_.push_back(record);
}

void DataLog::note(const Record& record, Offset at) {
    if (record.producer < 0) return;
    std::optional<records::TransactionMarker> marker;
    if (record.marker()) marker = marker_of(record);
    const auto ended = producers_.record(header_of(record, at), 0, marker);
    if (ended && !ended->committed)
        aborted_.add({ended->producer, ended->first_offset, ended->last_offset, ended->last_stable_offset});
}

void DataLog::recover() {
    producers_.clear();
    aborted_.clear();
    for (std::size_t i = 0; i < records_.size(); ++i) note(records_[i], Offset(static_cast<std::int64_t>(i)));
}

void DataLog::truncate(Offset to) {
    records_.resize(static_cast<std::size_t>(to.value));
    durable_ = std::min(durable_, records_.size());
    epochs_.truncate_from_end(to);
    std::erase_if(starts_.segments, [&](Offset base) { return base > to; });
    if (starts_.segments.empty()) roll();
    starts_.log = std::min(starts_.log, to);
    starts_.durable_log = std::min(starts_.durable_log, to);
    recover();
}

void DataLog::delete_first_segment() {
    starts_.segments.erase(starts_.segments.begin());
    starts_.durable_log = starts_.log;
    epochs_.truncate_from_start(starts_.log);
    durable_ = std::max(durable_, static_cast<std::size_t>(local_log_start().value));
}

void DataLog::restart(std::vector<Record> history, const std::vector<storage::EpochCache::Entry>& epochs,
                      Offset log_start) {
    before_losses_.push_back(std::exchange(records_, std::move(history)));
    starts_ = {log_start, log_start, {log_end()}};

    epochs_.clear();
    for (const auto& entry : epochs) epochs_.assign(entry.epoch, entry.start);
    epochs_.truncate_from_start(log_start);
    epochs_.truncate_from_end(log_end());

    write_back();
    recover();
}

base::Result<std::optional<Offset>> DataLog::check(const Record& record) const {
    using storage::ProducerState;
    if (record.producer < 0) return std::optional<Offset>();

    if (record.marker()) {
        const auto checked = producers_.check_marker(base::ProducerId(record.producer), record.producer_epoch,
                                                     marker_of(record));
        if (!checked) return checked.error();
        return std::optional<Offset>();
    }

    const auto verdict = producers_.check(header_of(record, log_end()), records_.empty());
    const auto* refused = std::get_if<ProducerState::Refused>(&verdict);
    const bool counted = record.sequence != Record::uncounted;
    if (refused && (counted || refused->error.code == kafka::ErrorCode::invalid_producer_epoch))
        return refused->error;

    const auto* duplicate = std::get_if<ProducerState::Duplicate>(&verdict);
    if (duplicate && counted) return std::optional(duplicate->base_offset);
    return std::optional<Offset>();
}

void DataLog::power_loss(World& world) {
    before_losses_.push_back(records_);
    starts_.log = starts_.durable_log;
    const std::size_t unsynced = records_.size() - durable_;
    truncate(Offset(static_cast<std::int64_t>(durable_ + world.rng.below(unsynced + 1))));
    durable_ = records_.size();
    checkpointed_high_watermark = std::min(checkpointed_high_watermark, log_end());
}

void DataLog::disk_loss() {
    before_losses_.push_back(records_);
    truncate(Offset(0));
    checkpointed_high_watermark = Offset(0);
}

void DataLog::roll_back() {
    disk_loss();
    for (const Record& record : backup_) append(record);
    starts_ = backup_starts_;
    write_back();
}

bool DataLog::ever_had(Offset offset, const Record& record) const {
    const auto in = [&](const std::vector<Record>& records) {
        const auto index = static_cast<std::size_t>(offset.value);
        return index < records.size() && records[index] == record;
    };
    return in(records_) || std::ranges::any_of(before_losses_, in);
}

} // namespace sim
