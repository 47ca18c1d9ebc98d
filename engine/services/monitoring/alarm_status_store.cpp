#include "services/monitoring/alarm_status_store.h"

#include "base/enum_names.h"
#include "metrics/catalogue.h"

#include <charconv>

namespace monitoring {

namespace {

constexpr std::int64_t status_lifetime_ms = 5000;

std::string value_column(std::optional<double> value) {
    return value ? fmt::to_string(*value) : "";
}

std::optional<double> value_in(const Database::Row& row, int column) {
    const std::string text = row.text(column);
    double value = 0;
    if (std::from_chars(text.data(), text.data() + text.size(), value).ec != std::errc()) return {};
    return value;
}

api::Series series_in(const Database::Row& row, int first) {
    return {row.text(first), static_cast<std::int32_t>(row.number(first + 1)), row.text(first + 2),
            row.text(first + 3), static_cast<std::int32_t>(row.number(first + 4))};
}

} // namespace

base::Result<> save_alarm_statuses(Database& database, const AlarmStatuses& statuses, std::int64_t now_ms) {
    return database.transaction([&] {
        database.run("CREATE TABLE IF NOT EXISTS alarm_statuses (saved_ms, alarm, state, since_ms, failure, "
                     "value, metric, broker, topic, consumer_group, partition, latest_value, latest_metric, "
                     "latest_broker, latest_topic, latest_group, latest_partition)");
        database.run("DELETE FROM alarm_statuses");

        for (const auto& [name, status] : statuses) {
            const api::Series& worst = status.series;
            const api::Point latest = status.latest.value_or(api::Point());
            database.run(
                "INSERT INTO alarm_statuses VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                {now_ms, name, base::name_of_enum(metrics::state_words, status.state), status.since_ms,
                 status.action_failure, value_column(status.value), worst.metric, worst.broker, worst.topic,
                 worst.group, worst.partition,
                 value_column(status.latest ? std::optional(latest.value) : std::nullopt),
                 latest.series.metric, latest.series.broker, latest.series.topic, latest.series.group,
                 latest.series.partition});
        }
    });
}

AlarmStatuses load_alarm_statuses(Database& database, std::int64_t now_ms) {
    AlarmStatuses statuses;
    database.run("SELECT * FROM alarm_statuses WHERE abs(saved_ms - ?) <= ?", {now_ms, status_lifetime_ms},
                 [&](Database::Row row) {
                     api::AlarmStatus& status = statuses[row.text(1)];
                     status.state = base::parse_enum<api::AlarmState>(metrics::state_words, row.text(2))
                                        .value_or(api::AlarmState::insufficient_data);
                     status.since_ms = row.number(3);
                     status.action_failure = row.text(4);

                     status.value = value_in(row, 5);
                     status.series = series_in(row, 6);
                     if (const auto latest = value_in(row, 11)) status.latest = {series_in(row, 12), *latest};
                 });

    return database.outcome() ? statuses : AlarmStatuses();
}

} // namespace monitoring
