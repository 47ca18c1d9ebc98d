#include "ui/core/bridge/internal_items.h"

#include "analysis/summary.h"
#include "api/rows/internal.h"
#include "ui/core/style/format.h"

#include <QRegularExpression>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

struct NamePattern {
    QRegularExpression pattern;
    const char* text; ///< Has a placeholder for each capture group.
};

/// The first match applies. Kafka's own topics keep their well-known names.
const std::vector<NamePattern>& namePatterns() {
    const auto entry = [](const QString& pattern, const char* text) {
        return NamePattern{QRegularExpression(QRegularExpression::anchoredPattern(pattern)), text};
    };

    // The ID of a persistent query, such as CTAS_TOTALS_3, has the name of its output.
    static const QString sql = u"_confluent-ksql-.*?"_s, query = sql + uR"(query_(?:C[A-Z]+_)?(.+?)_\d+)"_s;
    static const std::vector<NamePattern> patterns{
        entry(query + u"-.*(changelog|repartition|offset-backup|consumer|producer|admin)(?:-topic)?"_s,
              QT_TRANSLATE_NOOP("ui::InternalItems", "SQL query %1: %2")),
        entry(query + u"(?:-.*)?"_s, QT_TRANSLATE_NOOP("ui::InternalItems", "SQL query %1")),
        entry(sql + u"transient_.*"_s, QT_TRANSLATE_NOOP("ui::InternalItems", "SQL push query")),
        entry(sql + u"_command_topic"_s, QT_TRANSLATE_NOOP("ui::InternalItems", "SQL server: statements")),
        entry(sql, QT_TRANSLATE_NOOP("ui::InternalItems", "SQL server")),
        entry(u"__amazon_msk_connect_(?:configs|offsets|status|cluster)_(.+)_[^_]+"_s,
              QT_TRANSLATE_NOOP("ui::InternalItems", "MSK Connect workers of %1")),
        entry(u"__riparium_connect.*[-_](configs|offsets|status|admin)(?:es)?"_s,
              QT_TRANSLATE_NOOP("ui::InternalItems", "Connect workers: %1")),
        entry(u"__(?:riparium|amazon_msk)_connect.*"_s,
              QT_TRANSLATE_NOOP("ui::InternalItems", "Connect workers")),
        entry(u"lambda-(.{8}).{28}"_s, QT_TRANSLATE_NOOP("ui::InternalItems", "Lambda mapping %1")),
        entry(u"firehose-(.+)-.{36}"_s, QT_TRANSLATE_NOOP("ui::InternalItems", "Firehose stream %1")),
        entry(u"_schemas|schema-registry"_s, QT_TRANSLATE_NOOP("ui::InternalItems", "Schema Registry")),
        entry(u"__remote_log_metadata"_s, QT_TRANSLATE_NOOP("ui::InternalItems", "Tiered storage: metadata")),
        entry(u"__riparium_copy"_s, QT_TRANSLATE_NOOP("ui::InternalItems", "Copy: checkpoints")),
        entry(u"__riparium_apply"_s, QT_TRANSLATE_NOOP("ui::InternalItems", "Apply document: progress")),
    };

    return patterns;
}

} // namespace

InternalItems& InternalItems::instance() {
    static InternalItems items;
    return items;
}

void InternalItems::setShown(bool shown) {
    if (std::exchange(areShown_, shown) != shown) emit changed();
}

bool isTopicHidden(std::string_view name) {
    return !InternalItems::instance().areShown() && api::is_internal_topic(name);
}

bool isGroupHidden(std::string_view id) {
    return !InternalItems::instance().areShown() && api::is_internal_group(id);
}

bool isClientHidden(std::string_view id) {
    return !InternalItems::instance().areShown() && api::is_internal_client(id);
}

bool isPartitionHidden(const api::PartitionRow& row, const api::Reach& reach) {
    return isTopicHidden(row.key.topic) && api::state_of(row, reach) == api::PartitionState::healthy;
}

QString readableName(std::string_view name) {
    constexpr std::size_t max_topic_name = 249; // A longer ID is not ours, and would make matching slow.
    const QString text = qt(name);
    if (name.size() > max_topic_name || !api::is_internal_client(name)) return text;

    for (const NamePattern& entry : namePatterns()) {
        const QRegularExpressionMatch match = entry.pattern.match(text);
        if (!match.hasMatch()) continue;

        const QString readable = InternalItems::tr(entry.text);
        if (match.lastCapturedIndex() == 2) return readable.arg(match.captured(1), match.captured(2));
        return match.lastCapturedIndex() == 1 ? readable.arg(match.captured(1)) : readable;
    }

    return text;
}

} // namespace ui
