#include "ui/cluster/canvas_page/health_sentence.h"

#include "analysis/progress.h"
#include "analysis/text/cluster_text.h"
#include "ui/core/bridge/data_status.h"
#include "ui/core/models/problem_text.h"
#include "ui/core/models/translated.h"
#include "ui/core/style/format.h"
#include "ui/core/style/state_labels.h"

#include <QCoreApplication>

namespace ui {

namespace {

struct HealthWords {
    Q_DECLARE_TR_FUNCTIONS(ui::HealthWords)
};

style::Tone verdictTone(api::Verdict verdict) {
    if (verdict == api::Verdict::healthy) return style::Tone::ok;
    if (verdict == api::Verdict::maintenance) return style::Tone::normal;
    return verdict < api::Verdict::no_controller ? style::Tone::warning : style::Tone::bad;
}

QString healthyText(const api::Summary& summary, const api::ClusterRow& cluster) {
    const std::int64_t partitions = summary.partitions.all() - summary.internal_partitions.all();
    const QString brokers = HealthWords::tr("%n broker(s) online", nullptr, summary.brokers_online);

    if (partitions == 0) return HealthWords::tr("%1, and no topics yet.").arg(brokers);
    if (api::is_unsupported(cluster, api::DataKind::replica_lists)) return brokers + u'.';
    return HealthWords::tr("%1, and %2 partition(s) in sync.", nullptr, format::plural(partitions))
        .arg(brokers, format::number(partitions));
}

/// A client can fail although the brokers would take its records: it may still wait for a former leader.
/// Returns a sentence about such a client, or an empty string.
QString failingClientText(const api::RowStore& rows, const std::vector<api::Problem>& problems,
                          qint64 timeMs) {
    for (const api::Problem& problem : problems)
        if (problem.client && !api::is_notice(problem)) return textOf(problem, rows, timeMs).title + u'.';

    for (const auto& [key, generator] : rows.load_generators) {
        if (std::holds_alternative<api::ProducerPlan>(generator.plan) && api::is_stuck(rows, generator))
            return HealthWords::tr("%1 gets no response.").arg(qt(generator.name));
    }
    return {};
}

/// What the verdict says about the brokers. It promises nothing about a client.
QString verdictEffect(const api::Summary& summary, const api::ClusterRow& cluster) {
    switch (summary.verdict) {
    case api::Verdict::not_running:
        break;
    case api::Verdict::healthy:
        return healthyText(summary, cluster);
    case api::Verdict::maintenance:
        return HealthWords::tr("The nodes are restarting one at a time.");
    case api::Verdict::at_risk:
    case api::Verdict::records_lost:
        return summary.partitions.count(api::PartitionState::at_min_isr) > 0
                   ? HealthWords::tr("The brokers accept writes, but one more failure could stop that.")
                   : HealthWords::tr("The brokers accept writes.");
    case api::Verdict::unknown:
        return HealthWords::tr("Some data cannot be read from the cluster, so problems may be missing.");
    case api::Verdict::no_controller:
        return HealthWords::tr("No leader can be elected.");
    case api::Verdict::writes_refused:
        return HealthWords::tr("Some writes fail or wait.");
    case api::Verdict::offline:
        return HealthWords::tr("Some partitions can be neither written nor read.");
    }
    return {};
}

} // namespace

const api::Problem* leadingProblem(const std::vector<api::Problem>& problems) {
    for (const bool ofApplication : {false, true}) {
        for (const api::Problem& problem : problems) {
            if (!api::is_notice(problem) && api::is_application_problem(problem) == ofApplication) {
                return &problem;
            }
        }
    }
    return nullptr;
}

HealthSentence healthSentence(const api::RowStore& rows, const std::vector<api::Problem>& problems,
                              const api::Summary& summary, qint64 timeMs) {
    if (isMetadataStale(rows.cluster, timeMs)) {
        return {HealthWords::tr("Stale"), style::Tone::warning,
                HealthWords::tr("This is the last known state.")};
    }

    if (rows.cluster.state != api::ClusterState::running) {
        const bool hasFailed = rows.cluster.state == api::ClusterState::failed;
        return {capitalizedName(rows.cluster), hasFailed ? style::Tone::bad : style::Tone::muted, {}};
    }

    QString text = verdictEffect(summary, rows.cluster);
    const api::Problem* problem = leadingProblem(problems);
    if (problem && !api::is_application_problem(*problem)) {
        const QString title = textOf(*problem, rows, timeMs).title;
        const auto others =
            static_cast<int>(std::ranges::count(problems, problem->kind, &api::Problem::kind)) - 1;
        const QString cause =
            others == 0 ? title
                        : HealthWords::tr("%1 (and %n similar problem(s))", nullptr, others).arg(title);
        text.prepend(cause + QStringLiteral(". "));

        const QString client = failingClientText(rows, problems, timeMs);
        if (summary.verdict <= api::Verdict::records_lost && !client.isEmpty()) text += u' ' + client;
    } else if (problem && summary.verdict <= api::Verdict::at_risk) {
        const bool isHealthy = summary.verdict == api::Verdict::healthy;
        const QString sentence =
            isHealthy ? HealthWords::tr("The brokers are fine. %1.") : QStringLiteral("%1.");
        text = sentence.arg(textOf(*problem, rows, timeMs).title);
    } else if (summary.verdict == api::Verdict::at_risk) {
        text = HealthWords::tr("Nothing has failed, but the setup is fragile.");
    }

    return {translated(api::verdict_text(summary.verdict)), verdictTone(summary.verdict), text};
}

} // namespace ui
