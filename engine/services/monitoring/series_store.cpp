#include "services/monitoring/series_store.h"

#include "api/rows/internal.h"
#include "base/rng.h"
#include "metrics/catalogue.h"

#include <cmath>
#include <set>

namespace monitoring {

namespace {

/// Combines two series over the same period. This is exact for one second. For longer periods the extremes
/// are only bounds, because it is unknown whether they coincided.
metrics::Tally combine(metrics::Aggregation how, metrics::Tally a, metrics::Tally b) {
    if (a.count < b.count) std::swap(a, b);
    if (b.count == 0) return a;

    const double sum = how == metrics::Aggregation::sum
                           ? a.sum + b.sum
                           : static_cast<double>(a.count) * metrics::fold(how, a.of(api::Statistic::average),
                                                                          b.of(api::Statistic::average));
    const bool was_missing = b.count < a.count && how != metrics::Aggregation::smallest;
    return {a.count, sum, was_missing ? a.minimum : metrics::fold(how, a.minimum, b.minimum),
            metrics::fold(how, a.maximum, b.maximum)};
}

/// Whoever asks for one topic or group gets all of its series.
bool is_internal_series(const api::Series& series, const api::Selection& what) {
    return what.topic.empty() && what.group.empty() &&
           (api::is_internal_topic(series.topic) || api::is_internal_group(series.group));
}

bool is_of_topic_or_group(const api::Series& series) {
    return !series.topic.empty() || !series.group.empty();
}

/// The dimensions and the AZ of one series of a response.
using ResponseKey = std::pair<api::Series, std::optional<std::string>>;

ResponseKey response_key_of(api::Series series, const api::ReadSeries& request) {
    if (series.broker == 0 || request.az_of_broker.empty()) return {std::move(series), std::nullopt};

    const auto az = request.az_of_broker.find(std::exchange(series.broker, 0));
    return {std::move(series), az == request.az_of_broker.end() ? std::string() : az->second};
}

} // namespace

SeriesStore::SeriesStore(Database& database, Limits limits)
    : database_(database), limits_(limits),
      writer_id_(static_cast<std::int64_t>(base::Rng::from_system().below(1 << 30))) {
    database_.run("CREATE TABLE IF NOT EXISTS series (id INTEGER PRIMARY KEY AUTOINCREMENT, metric, broker, "
                  "topic, consumer_group, partition, authentication, seen, UNIQUE (metric, broker, topic, "
                  "consumer_group, partition, authentication))");
    // Indexed by time first, so that writes are contiguous and the oldest data is one range.
    database_.run("CREATE TABLE IF NOT EXISTS points (step, start, series, writer, runs, UNIQUE (step, "
                  "start, series, writer))");
}

void SeriesStore::OpenRow::add(std::uint8_t step_index, double value) {
    if (!runs.empty() && value != step.maximum) is_constant = false;

    if (runs.empty() || runs.back().first != step_index) {
        if (runs.size() >= 2) {
            Run &before = runs.end()[-2], &last = runs.back();
            const auto content = [](const Run& run) {
                return std::tie(run.seconds, run.average, run.minimum, run.maximum);
            };
            if (before.first + before.length == last.first && content(before) == content(last)) {
                ++before.length;
                runs.pop_back();
            }
        }

        runs.emplace_back();
        step = {};
    }

    step.add(value);
    runs.back() = {step_index,
                   1,
                   static_cast<std::uint16_t>(step.count),
                   static_cast<float>(step.of(api::Statistic::average)),
                   static_cast<float>(step.minimum),
                   static_cast<float>(step.maximum)};
}

SeriesStore::Rows& SeriesStore::rows_for(std::size_t tier, std::int64_t time) {
    const std::int64_t start = time - time % (steps[tier] * steps_in_row);
    for (Rows& rows : open_rows_) {
        if (rows.tier != tier) continue;
        if (rows.start == start && rows.writer == writer_id_) return rows;
        rows.finished = true;
    }

    constexpr std::size_t max_unwritten = 10;
    if (open_rows_.size() >= max_unwritten)
        open_rows_.erase(std::ranges::find(open_rows_, true, &Rows::finished));

    return open_rows_.emplace_back(Rows{tier, start, writer_id_, {}});
}

std::size_t SeriesStore::add(std::int64_t time, const std::vector<api::Point>& points) {
    if (time <= std::exchange(last_time_, time)) ++writer_id_;

    const std::size_t taken = std::min(points.size(), limits_.series);
    for (std::size_t tier = 0; tier < steps.size(); ++tier) {
        Rows& rows = rows_for(tier, time);
        const auto step_index = static_cast<std::uint8_t>((time - rows.start) / steps[tier]);

        rows.by_position.resize(taken);
        for (std::size_t i = 0; i < taken; ++i) {
            auto*& entry = rows.by_position[i];
            if (!entry || entry->first != points[i].series)
                entry = &*rows.series.try_emplace(points[i].series).first;
            entry->second.add(step_index, points[i].value);
        }

        if (rows.series.size() > 2 * limits_.series)
            ++writer_id_; // Start new rows so that obsolete series leave memory.
    }

    return points.size() - taken;
}

void SeriesStore::write(const Rows& rows, Flush scope) {
    constexpr std::size_t many_series = 1000;
    const bool skips_idle = scope == Flush::routine && rows.series.size() > many_series;

    // A metric is written completely or not at all, so that no reader sums only a part of its series.
    std::set<std::string_view> changing_metrics;
    for (const auto& [series, filling] : rows.series) {
        if (skips_idle && !filling.is_constant && is_of_topic_or_group(series)) {
            changing_metrics.insert(series.metric);
        }
    }

    auto next_id = ids_.begin(); // Both maps have the same order.
    for (const auto& [series, filling] : rows.series) {
        if (skips_idle && is_of_topic_or_group(series) && !changing_metrics.contains(series.metric)) continue;

        const auto cached = ids_.try_emplace(next_id, series);
        next_id = std::next(cached);

        std::int64_t& id = cached->second;
        if (id == 0) {
            id = database_.number("INSERT INTO series VALUES (NULL, ?, ?, ?, ?, ?, ?, ?7) ON CONFLICT DO "
                                  "UPDATE SET seen = max(seen, ?7) RETURNING id",
                                  {series.metric, series.broker, series.topic, series.group, series.partition,
                                   series.authentication, last_time_});
        }

        const base::Bytes runs(reinterpret_cast<const base::Byte*>(filling.runs.data()),
                               filling.runs.size() * sizeof(Run));
        database_.run("INSERT INTO points VALUES (?, ?, ?, ?, ?5) ON CONFLICT DO UPDATE SET runs = ?5",
                      {steps[rows.tier], rows.start, id, rows.writer, runs});
    }
}

void SeriesStore::delete_expired() {
    for (std::size_t tier = 0; tier < steps.size(); ++tier) {
        database_.run("DELETE FROM points WHERE step = ? AND start < ?",
                      {steps[tier], last_time_ - retention_s[tier] - steps[tier] * steps_in_row});
    }
    // Shorten every tier's retention by the same percentage.
    for (std::int64_t percent = 90; percent > 0 && database_.used() > limits_.bytes;
         percent = percent * 3 / 4) {
        for (std::size_t tier = 0; tier < steps.size(); ++tier) {
            database_.run("DELETE FROM points WHERE step = ? AND start < ?",
                          {steps[tier], last_time_ - retention_s[tier] * percent / 100});
        }
    }
}

base::Result<> SeriesStore::flush(Flush scope) {
    if (std::ranges::any_of(open_rows_, &Rows::finished)) scope = Flush::everything;

    const auto written = database_.transaction([this, scope] {
        if (std::exchange(last_cleanup_hour_, last_time_ / retention_s[0]) != last_time_ / retention_s[0]) {
            ids_.clear(); // This refreshes the `seen` column once an hour.
            database_.run("DELETE FROM series WHERE seen < ?",
                          {last_time_ - retention_s.back() - retention_s[0]});
        }

        for (const Rows& rows : open_rows_) write(rows, scope);
        delete_expired();
    });

    if (written)
        std::erase_if(open_rows_, [](const Rows& rows) { return rows.finished; });
    else
        ids_.clear();
    return written;
}

void SeriesStore::each_run(std::size_t tier, const api::Series& series, std::int64_t id, std::int64_t from,
                           std::int64_t until, const std::function<void(std::int64_t, const Run&)>& on_run) {
    const std::int64_t step = steps[tier], span = step * steps_in_row;
    for (const Rows& rows : open_rows_) {
        if (const auto found = rows.series.find(series); rows.tier == tier && found != rows.series.end())
            for (const Run& run : found->second.runs) on_run(rows.start + run.first * step, run);
    }

    for (std::int64_t start = from - from % span; id != 0 && start <= until; start += span) {
        database_.run("SELECT writer, runs FROM points WHERE step = ? AND start = ? AND series = ?",
                      {step, start, id}, [&](Database::Row row) {
                          if (std::ranges::any_of(open_rows_, [&](const Rows& rows) {
                                  return rows.tier == tier && rows.start == start &&
                                         rows.writer == row.number(0);
                              }))
                              return;

                          for (base::Bytes bytes = row.bytes(1); bytes.size() >= sizeof(Run);
                               bytes = bytes.subspan(sizeof(Run))) {
                              Run run;
                              std::memcpy(&run, bytes.data(), sizeof run);
                              on_run(start + run.first * step, run);
                          }
                      });
    }
}

SeriesStore::Aggregate SeriesStore::aggregate_by_step(std::size_t tier,
                                                      const std::map<api::Series, std::int64_t>& parts,
                                                      std::int64_t from, std::int64_t until) {
    const metrics::Aggregation how = metrics::find_metric(parts.begin()->first.metric)->fold();
    const std::int64_t oldest =
        database_.number("SELECT min(start) FROM points WHERE step = ?", {steps[tier]});

    std::vector<metrics::Tally> all(static_cast<std::size_t>((until - from) / steps[tier] + 1)), own;
    const auto is_sampled = [](const metrics::Tally& tally) { return tally.count > 0; };

    // Looks back a day, in whole minutes.
    const auto has_earlier_samples = [&](const api::Series& series, std::int64_t id) {
        bool found = false;
        each_run(steps.size() - 1, series, id, from - retention_s[1], from,
                 [&](std::int64_t time, const Run&) { found |= time + steps.back() <= from; });
        return found;
    };

    struct Coverage {
        std::int32_t broker;
        std::ptrdiff_t first_step, sampled_steps;
    };
    std::vector<Coverage> coverages;

    for (const auto& [series, id] : parts) {
        own.assign(all.size(), {});
        each_run(tier, series, id, std::max(from, oldest), until, [&](std::int64_t time, const Run& run) {
            for (int n = 0; n < run.length; ++n, time += steps[tier]) {
                if (time >= from && time <= until) {
                    own[static_cast<std::size_t>((time - from) / steps[tier])].add(
                        {run.seconds, double{run.average} * run.seconds, run.minimum, run.maximum});
                }
            }
        });

        for (std::size_t i = 0; i < all.size(); ++i) all[i] = combine(how, all[i], own[i]);
        if (series != api::Series{series.metric, series.broker}) continue;

        // A broker that was added lacks nothing before its first sample.
        const std::ptrdiff_t first_step = std::ranges::find_if(own, is_sampled) - own.begin();
        const bool was_added = first_step > 0 && !has_earlier_samples(series, id);
        coverages.push_back(
            {series.broker, was_added ? first_step : 0, std::ranges::count_if(own, is_sampled)});
    }

    std::set<std::int32_t> complete_brokers;
    for (const auto& [broker, first_step, sampled_steps] : coverages) {
        if (sampled_steps == std::count_if(all.begin() + first_step, all.end(), is_sampled))
            complete_brokers.insert(broker);
    }
    return {std::move(all), std::move(complete_brokers)};
}

api::SeriesResponse SeriesStore::read(const api::ReadSeries& request, std::int64_t now) {
    const metrics::Metric& metric = *metrics::find_metric(request.what.metric);
    const std::int64_t span = std::clamp<std::int64_t>(request.span_s, 1, retention_s.back()),
                       until = request.until_s;
    std::int64_t step = std::clamp<std::int64_t>(request.step_s, (span - 1) / api::ReadSeries::max_steps + 1,
                                                 retention_s.back());

    std::size_t finest = 0;
    while (finest + 1 < steps.size() && now - (until - span) > retention_s[finest] + steps_in_row) ++finest;
    step += (steps[finest] - step % steps[finest]) % steps[finest];

    std::size_t coarsest = finest;
    while (coarsest + 1 < steps.size() && step % steps[coarsest + 1] == 0) ++coarsest;

    const std::int64_t from = (until - span) / step * step;
    const auto count = static_cast<std::size_t>((until - from) / step + 1);

    std::map<ResponseKey, std::map<api::Series, std::int64_t>> timeseries;
    const auto add_if_selected = [&](const api::Series& series, std::int64_t id) {
        if (const auto group_key = metrics::aggregate_series_of(metric, request.what, series))
            timeseries[response_key_of(*group_key, request)].try_emplace(series, id);
    };

    database_.run("SELECT broker, topic, consumer_group, partition, authentication, id FROM series WHERE "
                  "metric = ? AND seen >= ?",
                  {metric.name, from - retention_s[0]}, [&](Database::Row row) {
                      add_if_selected({request.what.metric, static_cast<std::int32_t>(row.number(0)),
                                       row.text(1), row.text(2), static_cast<std::int32_t>(row.number(3)),
                                       row.text(4)},
                                      row.number(5));
                  });
    for (const Rows& rows : open_rows_) {
        for (auto at = rows.series.lower_bound({request.what.metric});
             at != rows.series.end() && at->first.metric == metric.name; ++at)
            add_if_selected(at->first, 0);
    }

    std::multimap<double, api::TimeSeries, std::greater<>> by_rank;
    std::set<std::int32_t> complete_brokers;
    for (const auto& [key, parts] : timeseries) {
        const auto& [series, az] = key;
        if (request.omit_internal && is_internal_series(series, request.what)) continue;

        // Aggregate the series at the finest stored resolution first, then apply the statistic.
        const std::size_t tier = parts.size() > 1 ? finest : coarsest;
        Aggregate aggregate = aggregate_by_step(tier, parts, from, until);
        complete_brokers.merge(aggregate.complete_brokers);

        std::vector<metrics::Tally> tallies(count);
        for (std::int64_t passed = 0; const metrics::Tally& one : aggregate.tallies) {
            if (one.count > 0) tallies[static_cast<std::size_t>(passed / step)].add(one);
            passed += steps[tier];
        }

        std::vector<double> values;
        for (const metrics::Tally& one : tallies) values.push_back(one.of(request.statistic));

        const double rank = metrics::series_rank(metric, values);
        if (!std::isnan(rank)) by_rank.emplace(rank, api::TimeSeries{series, std::move(values), az});
    }

    api::SeriesResponse response{from, static_cast<std::int32_t>(step)};
    const std::int32_t limit = std::clamp(request.limit, 1, api::ReadSeries::max_limit);
    for (auto& [rank, history] : by_rank)
        if (std::ssize(response.timeseries) < limit) response.timeseries.push_back(std::move(history));
    response.more = static_cast<std::int32_t>(by_rank.size() - response.timeseries.size());

    const bool is_az_sum = metric.fold() == metrics::Aggregation::sum && !request.az_of_broker.empty();
    if (is_az_sum && !request.what.topic.empty()) {
        // A broker has no series of a topic that it does not host, so only its total shows a gap.
        api::ReadSeries totals = request;
        totals.what.topic.clear();
        response.unsampled_brokers = read(totals, now).unsampled_brokers;
    } else if (is_az_sum) {
        for (const auto& [broker, az] : request.az_of_broker)
            if (!complete_brokers.contains(broker)) response.unsampled_brokers.push_back(broker);
    }

    std::ranges::sort(response.timeseries, {},
                      [](const api::TimeSeries& it) { return std::tie(it.series, it.az); });
    return response;
}

} // namespace monitoring
