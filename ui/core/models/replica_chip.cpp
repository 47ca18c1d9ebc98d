#include "ui/core/models/replica_chip.h"

#include "ui/core/style/colors.h"
#include "ui/core/style/format.h"

#include <QCoreApplication>
#include <algorithm>

namespace ui {
namespace {

using namespace Qt::StringLiterals;

struct Chips {
    Q_DECLARE_TR_FUNCTIONS(ui::ReplicaChip)
};

constexpr QChar star{0x2605};
constexpr QChar cross{0x2715};
constexpr QChar minus{0x2212};
constexpr QChar unknownLag{0x2026};

bool contains(const std::vector<std::int32_t>& ids, std::int32_t id) {
    return std::find(ids.begin(), ids.end(), id) != ids.end();
}

QString lagText(qint64 lag, qint64 behindMs) {
    const QString behind =
        behindMs >= 1000 ? u" · "_s + format::durationMs(behindMs / 1000 * 1000) : QString();
    return (lag < 0 ? QString(unknownLag) : minus + format::number(lag)) + behind;
}

} // namespace

ReplicaChip::Kind ReplicaChip::kind() const {
    if (!online) return Kind::offline;
    if (leader) return Kind::leader;
    return inSync ? Kind::in_sync : Kind::catching_up;
}

QString ReplicaChip::role() const {
    switch (kind()) {
    case Kind::leader:
        return Chips::tr("leader");
    case Kind::in_sync:
        return Chips::tr("in sync");
    case Kind::catching_up:
        return Chips::tr("out of sync");
    case Kind::offline:
        return Chips::tr("offline");
    }
    return {};
}

QString ReplicaChip::text() const {
    const QString head = preferred ? QString(star) + u' ' : QString();
    switch (kind()) {
    case Kind::leader:
        return head + Chips::tr("#%1 leader").arg(broker);
    case Kind::in_sync:
        return head + Chips::tr("#%1 sync").arg(broker);
    case Kind::catching_up:
        return head + u'#' + QString::number(broker) + u' ' + lagText(lag, behindMs);
    case Kind::offline:
        return head + cross + u" #"_s + QString::number(broker);
    }
    return {};
}

QString ReplicaChip::shortText() const {
    QString out = preferred ? QString(star) : QString();
    if (kind() == Kind::offline) out += cross;
    out += QString::number(broker);
    if (kind() == Kind::catching_up)
        out += u' ' + (lag < 0 ? QString(unknownLag) : minus + format::shortNumber(static_cast<double>(lag)));
    return out;
}

QString ReplicaChip::message() const {
    QStringList words{azName.isEmpty() ? Chips::tr("broker %1").arg(broker)
                                       : Chips::tr("broker %1 in AZ %2").arg(broker).arg(azName)};

    if (leader) words << Chips::tr("leader");
    if (preferred) words << Chips::tr("preferred leader");
    if (!leader || !online) words << role();

    if (kind() == Kind::catching_up && lag > 0)
        words << Chips::tr("%1 record(s) behind", nullptr, format::plural(lag)).arg(format::number(lag));
    if (kind() == Kind::catching_up && lag < 0) words << Chips::tr("has not fetched from the leader yet");
    if (kind() == Kind::catching_up && behindMs > 0)
        words << Chips::tr("for %1").arg(format::durationMs(behindMs));

    if (adding) words << Chips::tr("being added");
    if (removing) words << Chips::tr("being removed");
    return words.join(u", "_s);
}

QList<ReplicaChip> chipsOf(const api::PartitionRow& row,
                           const std::map<api::BrokerKey, api::BrokerRow>& brokers, const api::Reach& reach) {
    QList<ReplicaChip> list;
    for (const std::int32_t id : row.replicas) {
        ReplicaChip chip;
        chip.broker = id;
        chip.preferred = row.replicas.front() == id && row.replicas.size() > 1;
        chip.leader = row.leader == id;
        chip.inSync = contains(row.isr, id);
        chip.adding = contains(row.adding, id);
        chip.removing = contains(row.removing, id);

        if (const auto found = brokers.find({id}); found != brokers.end()) {
            chip.az = style::azIndex(found->second.az);
            chip.azName = QString::fromStdString(found->second.az);
        }
        chip.online = api::replica_state(row, id, reach) != api::ReplicaState::offline;

        if (chip.leader) chip.logEnd = row.log_end_offset;
        for (const api::ReplicaProgress& progress : row.progress) {
            if (progress.broker != id) continue;
            chip.lag = progress.lag;
            chip.behindMs = progress.behind_ms;
            if (!chip.leader) chip.logEnd = progress.log_end_offset;
        }

        list << chip;
    }

    return list;
}

} // namespace ui
