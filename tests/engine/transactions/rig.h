#pragma once
// A transaction coordinator with a fake log and fake partition leaders. A test controls when appends commit
// and when markers are written.

#include "kafka/transactions/coordinator.h"
#include "support/checks.h"

#include <fmt/format.h>
#include <map>

/// Compares a formatted response or transaction state with the expected text.
#define COMPARE_TEXT(actual, text) QCOMPARE(QString::fromStdString(actual), QString(text))

namespace test {

using namespace transactions;
using kafka::ErrorCode;

struct TxnCoordinatorFixture {
    Settings settings;
    std::optional<Coordinator> core{std::in_place, settings};
    Now now{base::Instant(std::chrono::hours(1)), 1'700'000'000'000};
    std::vector<records::KeyValue> log;  ///< Committed records.
    std::vector<Append> unwritten;       ///< Pending while `commits` is false.
    std::vector<MarkerRequest> unmarked; ///< Pending while `marks` is false.
    std::map<Token, CoordinatorResponse> answers;
    bool commits = true;
    bool marks = true;
    std::int64_t next_producer = 100;
    Token next_token = 1;

    /// Performs the core's pending work until none is left.
    void perform() {
        for (;;) {
            Ready ready = core->take_ready();
            core->check_invariants();

            const bool idle = ready.append.empty() && ready.responses.empty() && ready.mark.empty() &&
                              !ready.wants_producer_id;
            if (idle) return;

            for (CoordinatorResponse& entry : ready.responses) answers[entry.token] = entry;
            for (MarkerRequest& entry : ready.mark) unmarked.push_back(std::move(entry));
            for (Append& entry : ready.append) unwritten.push_back(std::move(entry));

            if (ready.wants_producer_id) core->supply(now, base::ProducerId(next_producer++));
            if (commits) commit();
            if (marks) mark();
        }
    }
    void commit(ErrorCode code = ErrorCode::none) {
        for (Append& entry : std::exchange(unwritten, {})) {
            if (code == ErrorCode::none) log.push_back(entry.record);
            core->stored(now, entry.id, code);
        }
    }
    void mark() {
        for (const MarkerRequest& entry : std::exchange(unmarked, {})) {
            for (const auto& partition : entry.partitions)
                core->marked(now, entry.transactional_id, entry.producer, partition);
        }
    }
    void advance(base::Duration time) {
        now.clock += time;
        now.wall += std::chrono::duration_cast<std::chrono::milliseconds>(time).count();
        core->tick(now);
        perform();
    }
    /// Fails over to a new coordinator, which replays the committed records.
    void move() {
        core->resign();
        for (const CoordinatorResponse& entry : core->take_ready().responses) answers[entry.token] = entry;

        core.emplace(settings);
        unwritten.clear();
        unmarked.clear();

        for (const auto& record : log) {
            std::optional<base::Bytes> value;
            if (record.value) value = base::Bytes(*record.value);
            (void)core->replay(record.key, value);
        }

        core->loaded(now);
        perform();
    }

    Token init(const std::string& id, Producer expected = {}, std::int32_t timeout = 60'000) {
        core->init(now, next_token, id, timeout, expected);
        perform();
        return next_token++;
    }
    Token add(const std::string& id, Producer by, std::vector<TopicPartition> partitions,
              std::int16_t version = 0) {
        core->add(now, next_token, id, by, std::move(partitions), version);
        perform();
        return next_token++;
    }
    Token end(const std::string& id, Producer by, bool committed, std::int16_t version = 0) {
        core->end(now, next_token, id, by, committed, version);
        perform();
        return next_token++;
    }
    Producer producer(const std::string& id) { return answers.at(init(id)).producer; }

    /// Formats a response as the error name and the producer, if any ("NONE 100/0"), or "waits" if pending.
    std::string response(Token token) const {
        const auto found = answers.find(token);
        if (found == answers.end()) return "waits";
        const CoordinatorResponse& answer = found->second;
        std::string text(kafka::name(answer.code));
        if (answer.producer.id != base::no_producer)
            text += fmt::format(" {}/{}", answer.producer.id.value, answer.producer.epoch);
        return text;
    }
    /// Formats a transaction as "Ongoing 100/0 orders-1 orders-2", or "unknown".
    std::string state(const std::string& id) const {
        const Transaction* found = core->find(id);
        if (!found) return "unknown";
        std::string text =
            fmt::format("{} {}/{}", name(found->state), found->producer_id.value, found->producer_epoch);
        for (const auto& [topic, partition] : found->partitions)
            text += fmt::format(" {}-{}", topic, partition);
        return text;
    }
};

/// An application with the transactional id "copy" that writes to orders-0 and orders-1.
struct TransactionalAppFixture : TxnCoordinatorFixture {
    Producer me = producer("copy");

    Producer with_epoch(int epoch) const { return {me.id, static_cast<std::int16_t>(epoch)}; }
    Token request_begin(const Producer& by, std::int16_t version = 0) {
        return add("copy", by, {{"orders", 0}, {"orders", 1}}, version);
    }
    std::string begin(std::int16_t version = 0) { return response(request_begin(me, version)); }
    std::string end(const Producer& by, bool committed, std::int16_t version = 0) {
        return response(TxnCoordinatorFixture::end("copy", by, committed, version));
    }
    std::string commit(std::int16_t version = 0) { return end(me, true, version); }
    std::string abort(std::int16_t version = 0) { return end(me, false, version); }
    std::string state() const { return TxnCoordinatorFixture::state("copy"); }
    /// While off, marker writes stay pending.
    void set_markers_arrive(bool on) {
        marks = on;
        if (on) mark();
        perform();
    }
    /// While off, appends to the transaction log stay pending.
    void set_log_commits(bool on) {
        commits = on;
        if (on) TxnCoordinatorFixture::commit();
        perform();
    }
    void fail_pending_appends() {
        TxnCoordinatorFixture::commit(ErrorCode::not_enough_replicas);
        perform();
    }
    /// Reinitializes the transactional id with the last epoch. A log record skips the epochs in between.
    void exhaust_epochs() {
        Transaction skipped = *core->find("copy");
        skipped.producer_epoch = Transaction::last_epoch - 1;
        log.push_back({encode_key("copy"), encode_value(skipped)});
        move();
        me = producer("copy");
    }
};

} // namespace test
