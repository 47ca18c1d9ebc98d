// Stores metric history at 1 s resolution for an hour, 10 s for a day and 1 min for thirty days. A row holds
// sixty run-length encoded steps of one series. Incomplete rows are kept in memory and rewritten by
// flush(). Times are epoch seconds. One thread. Source: decision 0040.
#pragma once

#include "metrics/tally.h"
#include "services/monitoring/database.h"

#include <array>
#include <list>
#include <set>

namespace monitoring {

class SeriesStore {
public:
    struct Limits {
        std::size_t series = 15'000;    ///< Maximum number of concurrent series.
        std::int64_t bytes = 256 << 20; ///< File size limit. Beyond it, old data is deleted early.
    };

    SeriesStore(Database& database, Limits limits);

    /// With many series, `routine` leaves out the metrics that are constant for all topics and groups, until
    /// their minute ends. Only other processes notice that, because read() also sees what is in memory.
    enum class Flush { everything, routine };

    /// Call once per second. Returns the number of trailing points dropped by the series limit.
    std::size_t add(std::int64_t time, const std::vector<api::Point>& points);
    /// After an error, the last few minutes stay in memory for the next attempt.
    base::Result<> flush(Flush scope = Flush::everything);
    /// REQUIRES: metrics::problem_of(request.what) is empty, and until_s is set.
    api::SeriesResponse read(const api::ReadSeries& request, std::int64_t now);

private:
    static constexpr std::int64_t steps_in_row = 60;
    static constexpr std::array<std::int64_t, 3> steps{1, 10, 60}, retention_s{3600, 86'400, 30 * 86'400};

    /// A run of equal steps, as stored in a row.
    struct Run {
        std::uint8_t first, length;
        std::uint16_t seconds; ///< Seconds with a sample in each step.
        float average, minimum, maximum;
    };
    struct OpenRow {
        std::vector<Run> runs; ///< The last run is the current step.
        metrics::Tally step;
        bool is_constant = true;
        void add(std::uint8_t step_index, double value);
    };
    /// The rows of all series for one tier and sixty steps.
    struct Rows {
        std::size_t tier;
        std::int64_t start, writer;
        std::map<api::Series, OpenRow> series;
        bool finished = false;
        /// The entries of `series` in the order of the last points. The next points usually have the same
        /// order, which spares their lookups.
        std::vector<std::pair<const api::Series, OpenRow>*> by_position{};
    };
    Rows& rows_for(std::size_t tier, std::int64_t time);
    void write(const Rows& rows, Flush scope);
    void delete_expired();
    struct Aggregate {
        std::vector<metrics::Tally> tallies;
        std::set<std::int32_t> complete_brokers; ///< They have a sample wherever `tallies` has one.
    };
    /// Aggregates the given series (with their IDs) into one tally per step of the tier.
    Aggregate aggregate_by_step(std::size_t tier, const std::map<api::Series, std::int64_t>& parts,
                                std::int64_t from, std::int64_t until);
    /// Calls back with each run and its start time.
    void each_run(std::size_t tier, const api::Series& series, std::int64_t id, std::int64_t from,
                  std::int64_t until, const std::function<void(std::int64_t, const Run&)>& on_run);

    Database& database_;
    Limits limits_;
    std::list<Rows> open_rows_;
    std::map<api::Series, std::int64_t> ids_; ///< A cache of recently used IDs.
    std::int64_t
        writer_id_; ///< Changes on restart or a backward clock jump, so old rows are never overwritten.
    std::int64_t last_time_ = 0, last_cleanup_hour_ = 0;
};

} // namespace monitoring
