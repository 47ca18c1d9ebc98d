#pragma once
// Searches topics for the appearances of a value, a few topics at a time, and then reads the consumer groups.
// It works in rounds, each of which reads a bounded amount. It does no I/O: its owner passes the commands to
// a session. Use it from one thread.

#include "analysis/trace.h"

#include <deque>
#include <functional>

namespace api {

struct TraceQuery {
    std::string text;
    bool is_filter = true;           ///< Otherwise, `text` may be anywhere in a record.
    std::vector<std::string> topics; ///< In the order in which they are searched.
    /// Reads forwards from this time. If unset, reads backwards from the newest records.
    std::optional<std::int64_t> since_ms;
    /// Sets the decoders of a topic before it is searched. May be empty.
    std::function<void(TracedTopic&)> choose_decoders;
    /// The session lists the groups from its last poll, so those that matter are read again.
    bool has_polled_groups = false;
};

class Tracer {
public:
    /// The limits of a topic's first scan, which is cancelled when it reports that it has passed one.
    static constexpr std::int64_t topic_matches = 100, topic_records = 250'000, topic_bytes = 64 << 20;
    /// A round starts no more scans after one of these.
    static constexpr std::int64_t round_topics = 200, round_bytes = 512 << 20, round_matches = 2000,
                                  round_match_bytes = 32 << 20;

    /// Must deliver the responses later, and none after the Tracer is destroyed.
    using Submit = std::function<RequestId(Command, std::function<void(const ResponseBody&)>)>;

    Tracer(TraceQuery query, Submit submit);
    Tracer(const Tracer&) = delete;
    Tracer& operator=(const Tracer&) = delete;

    /// Starts a round over the incomplete topics. One that reached its limits gets four times as much.
    /// REQUIRES: !is_running().
    void search();
    /// Ends the round early. It is running until the scans have delivered their matches.
    void stop();

    bool is_running() const { return !scans_.empty() || group_requests_ > 0; }
    /// The topics of this round that are still to be searched.
    std::int64_t topics_left() const { return std::ssize(queue_) + std::ssize(scans_); }
    const TraceQuery& query() const { return query_; }
    const Trace& trace() const { return trace_; }

private:
    struct Scan {
        RequestId request = 0;
        bool is_over_limit = false;
    };
    struct Round {
        std::int64_t topics = 0, bytes = 0, matches = 0, match_bytes = 0;
    };

    // An `index` is that of a topic in `trace_`.
    void continue_round();
    void start_scan(std::size_t index);
    void add_page(std::size_t index, const RecordsResponse& page);
    void finish_scan(std::size_t index, const RecordsResponse& page);
    void cancel(const Scan& scan);
    void read_groups();
    void refresh_groups();

    TraceQuery query_;
    Submit submit_;
    Trace trace_;
    std::vector<std::int64_t> scales_; ///< The factor of each topic's limits.
    std::deque<std::size_t> queue_;
    std::map<std::size_t, Scan> scans_;
    Round round_;
    int group_requests_ = 0;
};

} // namespace api
