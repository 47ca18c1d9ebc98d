#include "ui/features/home/cluster_totals.h"

#include "analysis/log_dirs.h"
#include "analysis/text/cluster_text.h"
#include "api/rows/internal.h"
#include "ui/core/bridge/data_status.h"
#include "ui/core/bridge/health.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/bridge/monotonic_time.h"
#include "ui/core/bridge/replay.h"
#include "ui/core/models/count_text.h"
#include "ui/core/models/problem_text.h"
#include "ui/core/models/translated.h"
#include "ui/core/style/format.h"
#include "ui/core/style/state_labels.h"

namespace ui {

using namespace Qt::StringLiterals;

namespace {

enum StatIndex {
    health,
    applications,
    brokers,
    topics,
    partitions,
    underReplicated,
    records,
    produce,
    consume,
    storage
};

struct Totals {
    double in = 0, out = 0;
    std::int64_t used = 0, size = 0;
    api::SplitCount topics, partitions, replicas;
    std::int64_t records = 0; ///< Without hidden topics.
    bool areRecordsPartial = false;
    bool isSizeKnown = true; ///< Kafka reports the size of a disk since 3.3 (KIP-827).
    bool known = false;      ///< False until the cluster has reported its topics.
};

Totals totalsOf(const api::RowStore& rows) {
    Totals t;
    for (const auto& [key, row] : rows.brokers) {
        t.in += row.bytes_in_rate;
        t.out += row.bytes_out_rate;

        if (row.disk_size == 0) t.used += row.disk_used;
        for (const api::LogDirRow& volume : api::distinct_volumes(api::log_dirs_of(row))) {
            t.used += volume.used;
            t.size += volume.size;
        }
        t.isSizeKnown &= row.disk_size > 0 || row.state == api::NodeState::offline;
    }

    for (const auto& [key, row] : rows.topics) {
        const bool isInternal = api::is_internal_topic(key.name);
        t.topics.add(isInternal);
        t.partitions.add(isInternal, row.partitions);
        t.replicas.add(isInternal, std::int64_t{row.partitions} * row.replication_factor);
        if (isTopicHidden(key.name)) continue;

        t.records += row.records;
        t.areRecordsPartial |= row.records_unknown;
    }

    const bool isRunning = rows.cluster.state == api::ClusterState::running;
    t.known = !rows.topics.empty() || (isRunning && api::are_topics_known(rows));
    t.known &= isKnown(rows.cluster, api::DataKind::metadata);
    return t;
}

/// Shows the topic, partition and record totals, which are unknown before the first start.
void showContentTotals(StatStrip& strip, const Totals& t) {
    const auto figure = [&](std::int64_t count) {
        return t.known ? format::number(count) : QString(format::none);
    };

    if (!t.known) strip.set(underReplicated, format::none, {}, style::Tone::muted);
    strip.set(topics, figure(shownCount(t.topics)), {}, style::Tone::normal, splitCountText(t.topics));
    strip.set(partitions, figure(shownCount(t.partitions)), {}, style::Tone::normal,
              splitCountText(t.partitions) + u'\n' + replicaCountText(t.replicas));
    strip.set(records,
              t.known ? sumText(format::shortNumber(static_cast<double>(t.records)), t.areRecordsPartial)
                      : QString(format::none),
              {}, style::Tone::normal,
              ClusterTotals::tr("%1 record(s): high watermark minus log start offset, summed over "
                                "partitions. An upper bound for compacted topics.",
                                nullptr, format::plural(t.records))
                  .arg(figure(t.records)));
}

style::Tone stateTone(api::ClusterState state) {
    switch (state) {
    case api::ClusterState::running:
        return style::Tone::ok;
    case api::ClusterState::failed:
        return style::Tone::bad;
    default:
        return style::Tone::muted;
    }
}

style::Tone toneOf(api::Verdict verdict) {
    if (verdict == api::Verdict::healthy) return style::Tone::ok;
    if (verdict == api::Verdict::maintenance) return style::Tone::normal;
    return verdict < api::Verdict::no_controller ? style::Tone::warning : style::Tone::bad;
}

style::Tone toneOf(api::ApplicationState state) {
    if (state == api::ApplicationState::healthy) return style::Tone::ok;
    return state == api::ApplicationState::failing ? style::Tone::bad : style::Tone::warning;
}

/// Rounds a forecast to one or two digits of its largest unit, since it is only an estimate.
QString roundedDuration(double seconds) {
    double unit = seconds >= 86'400 ? 86'400 : seconds >= 3600 ? 3600 : seconds >= 60 ? 60 : 1;
    if (seconds >= 25 * unit) unit *= seconds >= 125 * unit ? 50 : 10;
    return format::durationMs(qRound64(seconds / unit) * qRound64(unit) * 1000);
}

/// Whether the forecast is near enough to be shown in place of the disk size.
bool isDiskWarning(const api::DiskForecast& forecast) {
    constexpr double year = 365 * 86'400;
    return forecast.outcome >= api::DiskForecast::Outcome::fills && forecast.seconds < year;
}

QString forecastText(const api::DiskForecast& forecast) {
    switch (forecast.outcome) {
    case api::DiskForecast::Outcome::idle:
        break;
    case api::DiskForecast::Outcome::measuring:
        return ClusterTotals::tr("measuring the growth");
    case api::DiskForecast::Outcome::limited_by_retention:
        return ClusterTotals::tr("limited by retention");
    case api::DiskForecast::Outcome::fills:
        return isDiskWarning(forecast)
                   ? ClusterTotals::tr("full in about %1").arg(roundedDuration(forecast.seconds))
                   : ClusterTotals::tr("not full within a year");
    case api::DiskForecast::Outcome::full:
        return ClusterTotals::tr("a disk is full");
    }
    return ClusterTotals::tr("not filling up");
}

/// Replaces the values that an external cluster does not report.
void showUnknownTotals(StatStrip& strip, const api::ClusterRow& cluster, const Totals& t) {
    const QString none(format::none);
    const auto unknown = [&](StatIndex index, const QString& why) {
        strip.set(index, none, {}, style::Tone::muted, why);
    };

    if (!t.known) unknown(brokers, {});

    if (!isKnown(cluster, api::DataKind::offsets))
        unknown(records, dataUnavailableReason(cluster, api::DataKind::offsets));
    if (!isBytesInKnown(cluster)) unknown(produce, dataUnavailableReason(cluster, api::DataKind::log_sizes));
    if (!isBytesOutKnown(cluster)) {
        unknown(consume,
                ClusterTotals::tr("Kafka's APIs do not report this rate. Edit the connection and enter the "
                                  "brokers' Prometheus ports."));
    }

    if (!isKnown(cluster, api::DataKind::log_sizes)) {
        unknown(storage, dataUnavailableReason(cluster, api::DataKind::log_sizes));
    } else if (!t.isSizeKnown || t.size == 0) {
        strip.set(storage, format::bytes(t.used), {}, style::Tone::normal,
                  ClusterTotals::tr("The brokers do not report the size of their disks."));
    }
}

void showHealthTotals(StatStrip& strip, const Replay& moment, const std::vector<api::Problem>& problems,
                      const api::Summary& summary) {
    const api::RowStore& rows = moment.rows();
    const bool isRunning = rows.cluster.state == api::ClusterState::running;
    const bool isPlanned = summary.verdict == api::Verdict::maintenance;
    const bool hasOfflineBrokers = isRunning && summary.brokers_online < summary.brokers;

    // Applications and best practices are not recorded.
    const QString scope = moment.isLive() ? QString() : ClusterTotals::tr("(nodes only)");
    QStringList why, applicationsWhy;
    for (const api::Problem& it : problems)
        (api::is_application_problem(it) ? applicationsWhy : why) << textOf(it, rows, moment.timeMs()).title;

    if (isRunning && moment.isLive()) {
        strip.set(applications, translated(api::application_state_text(summary.applications)), {},
                  toneOf(summary.applications), applicationsWhy.join(u'\n'));
    } else {
        strip.set(applications, format::none, {}, style::Tone::muted);
    }

    if (isMetadataStale(rows.cluster, moment.timeMs()))
        strip.set(health, ClusterTotals::tr("Stale"), {}, style::Tone::warning);
    else if (isRunning) {
        strip.set(health, translated(api::verdict_text(summary.verdict)), scope, toneOf(summary.verdict),
                  why.join(u'\n'));
    } else
        strip.set(health, capitalizedName(rows.cluster), {}, stateTone(rows.cluster.state));

    const auto [missing, internal] = underReplicatedCounts(summary);
    strip.set(underReplicated, format::number(missing),
              internal > 0 ? ClusterTotals::tr("+ %1 internal").arg(format::number(internal)) : QString(),
              missing + internal > 0 && !isPlanned ? style::Tone::warning : style::Tone::normal,
              ClusterTotals::tr("Partitions that have out-of-sync replicas or are offline"));
    strip.set(brokers, format::number(summary.brokers_online),
              ClusterTotals::tr("of %1").arg(summary.brokers),
              hasOfflineBrokers && !isPlanned ? style::Tone::warning : style::Tone::normal);
}

void showStorageTotal(StatStrip& strip, const Totals& t, const api::DiskForecast& forecast) {
    const double full = t.size > 0 ? static_cast<double>(t.used) / static_cast<double>(t.size) : 0;
    strip.set(
        storage, t.known ? format::percent(full) : QString(format::none),
        isDiskWarning(forecast) ? ClusterTotals::tr("used · %1").arg(forecastText(forecast))
                                : ClusterTotals::tr("of %1").arg(format::bytes(t.size)),
        full > 0.95 || forecast.outcome == api::DiskForecast::Outcome::full ? style::Tone::bad
        : full > 0.85                                                       ? style::Tone::warning
                                                                            : style::Tone::normal,
        ClusterTotals::tr(
            "%1 of %2 used. The forecast uses the produce rate of the last minutes, without bursts, and each "
            "topic's retention.")
            .arg(format::bytes(t.used), format::bytes(t.size)));
}

} // namespace

ClusterTotals::ClusterTotals(SessionBridge& bridge, QWidget* parent) : StatStrip(parent), bridge_(bridge) {
    for (const QString& caption :
         {tr("Health"), tr("Applications"), tr("Brokers"), tr("Topics"), tr("Partitions"),
          tr("Under-replicated"), tr("Records"), tr("Produce"), tr("Consume"), tr("Storage")})
        add(caption);

    connect(&bridge, &SessionBridge::partitionsChanged, this, [this](const auto& changed, const auto& gone) {
        for (const auto* keys : {&changed, &gone}) forecaster_.sample(bridge_.rows(), *keys, monotonicMs());
    });
}

void ClusterTotals::refresh() {
    const Replay& moment = Replay::of(bridge_);
    const api::RowStore& rows = moment.rows();
    if (moment.isLive()) {
        showHealthTotals(*this, moment, Health::of(bridge_).problems(), Health::of(bridge_).summary());
    } else {
        const std::vector<api::Problem> problems = api::problems_of(rows);
        showHealthTotals(*this, moment, problems, api::summary_of(rows, problems));
    }

    const Totals totals = totalsOf(rows);
    const format::Parts in = format::byteRateParts(totals.in);
    const format::Parts out = format::byteRateParts(totals.out);
    set(produce, in.number, in.unit);
    set(consume, out.number, out.unit);
    showContentTotals(*this, totals);

    const bool forecasts = moment.isLive() && rows.cluster.state == api::ClusterState::running;
    const api::DiskForecast forecast =
        forecasts ? forecaster_.forecast(rows, monotonicMs()) : api::DiskForecast();
    showStorageTotal(*this, totals, forecast);
    emit forecastChanged(forecasts ? forecastText(forecast) : QString());

    if (rows.cluster.external) showUnknownTotals(*this, rows.cluster, totals);
    if (!moment.isLive())
        set(records, format::none, {}, style::Tone::muted, tr("A replay has no record counts."));
}

} // namespace ui
