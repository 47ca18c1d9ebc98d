#include "ui/core/models/topic_rules.h"
#include "ui/core/style/format.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace ui {
namespace {

struct TopicRules {
    Q_DECLARE_TR_FUNCTIONS(TopicRules)
};

NameValidation invalidName(const QString& message) {
    return {NameValidation::Kind::wrong, message};
}

/// Kafka replaces '.' with '_' in metric names, and rejects topic names that would then collide.
std::string metricName(std::string name) {
    for (char& c : name)
        if (c == '.') c = '_';
    return name;
}

} // namespace

NameValidation validateTopicName(const QString& name, const std::map<api::TopicKey, api::TopicRow>& topics) {
    static const QRegularExpression foreign(QStringLiteral("[^a-zA-Z0-9._-]"));
    if (name.isEmpty()) return invalidName({});
    if (name == QLatin1String(".") || name == QLatin1String(".."))
        return invalidName(TopicRules::tr("A topic cannot be named “.” or “..”."));

    if (const auto found = foreign.match(name); found.hasMatch()) {
        const QString character = found.captured().trimmed();
        if (character.isEmpty()) return invalidName(TopicRules::tr("A name cannot contain spaces."));
        return invalidName(
            TopicRules::tr("“%1” is not allowed: use letters, digits, “.”, “_” and “-”.").arg(character));
    }

    if (name.size() > 249) {
        return invalidName(
            TopicRules::tr("A name has at most 249 characters; this one has %1.").arg(name.size()));
    }

    const std::string plain = name.toStdString();
    if (topics.contains({plain}))
        return invalidName(TopicRules::tr("A topic with this name already exists."));
    const std::string metric = metricName(plain);
    for (const auto& [key, row] : topics) {
        if (metricName(key.name) == metric) {
            return invalidName(
                TopicRules::tr("This collides with “%1”: Kafka treats “.” and “_” as equal in metric names.")
                    .arg(QString::fromStdString(key.name)));
        }
    }

    if (name.contains(QLatin1Char('.')) && name.contains(QLatin1Char('_'))) {
        return {NameValidation::Kind::warning,
                TopicRules::tr("Mixing “.” and “_” makes collisions in metric names likely.")};
    }
    if (name.startsWith(QLatin1String("__"))) {
        return {NameValidation::Kind::warning,
                TopicRules::tr("Names that start with “__” are usually internal topics.")};
    }
    return {};
}

QString partitionsHint(int partitions, int brokers) {
    if (brokers > 0 && partitions < brokers) {
        return TopicRules::tr("Fewer partitions than brokers: %1 of %2 will lead none.")
            .arg(brokers - partitions)
            .arg(brokers);
    }
    if (brokers > 1 && partitions % brokers != 0) {
        return TopicRules::tr("Not a multiple of %1 broker(s): some lead more than others.", nullptr,
                              format::plural(brokers))
            .arg(brokers);
    }
    if (partitions > 1000) return TopicRules::tr("This many partitions slow down startup and failover.");
    return TopicRules::tr("At most %1 consumer(s) of one group share the work.", nullptr,
                          format::plural(partitions))
        .arg(partitions);
}

int defaultPartitions(std::size_t brokers) {
    return brokers > 1 ? 2 * static_cast<int>(brokers) : 1;
}

} // namespace ui
