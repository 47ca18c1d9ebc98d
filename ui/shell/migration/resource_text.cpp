#include "ui/shell/migration/resource_text.h"

#include "ui/core/style/format.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <algorithm>
#include <set>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

struct ResourceText {
    Q_DECLARE_TR_FUNCTIONS(ui::ResourceText)
public:
    QString name, title, plural, counted; ///< A type that has only a name is neither counted nor filtered.

    static ResourceText of(api::ResourceType type, int count = 0) {
        switch (type) {
        case api::ResourceType::topic:
            return {tr("Topic"), tr("Topics"), tr("topics"), tr("%n topic(s)", nullptr, count)};
        case api::ResourceType::user:
            return {tr("User"), tr("Users"), tr("users"), tr("%n user(s)", nullptr, count)};
        case api::ResourceType::acl:
            return {tr("ACL"), tr("ACLs"), tr("ACLs"), tr("%n ACL(s)", nullptr, count)};
        case api::ResourceType::quota:
            return {tr("Quota"), tr("Quotas"), tr("quotas"), tr("%n quota(s)", nullptr, count)};
        case api::ResourceType::schema:
            return {tr("Schema"), tr("Schemas"), tr("schemas"), tr("%n schema(s)", nullptr, count)};
        case api::ResourceType::connector:
            return {tr("Connector"), tr("Connectors"), tr("connectors"),
                    tr("%n connector(s)", nullptr, count)};
        case api::ResourceType::sql:
            return {u"SQL"_s, u"SQL"_s, tr("SQL statements"), tr("SQL statements")};
        case api::ResourceType::function:
            return {u"Lambda"_s};
        case api::ResourceType::mapping:
            return {u"Event source mapping"_s};
        case api::ResourceType::firehose:
            return {u"Firehose"_s};
        case api::ResourceType::record_template:
            return {tr("Template")};
        }
        return {};
    }
};

using ChangeAction = api::ResourceChange::Action;

QString changeActionName(ChangeAction action, ChangeMode mode) {
    if (mode == ChangeMode::comparison) {
        return action == ChangeAction::create   ? ResourceText::tr("Only on the right")
               : action == ChangeAction::remove ? ResourceText::tr("Only on the left")
                                                : ResourceText::tr("Different");
    }

    switch (action) {
    case ChangeAction::create:
        return ResourceText::tr("Create");
    case ChangeAction::update:
        return ResourceText::tr("Update");
    case ChangeAction::remove:
        return ResourceText::tr("Delete");
    case ChangeAction::keep:
        return ResourceText::tr("Keep");
    case ChangeAction::impossible:
        break;
    }
    return ResourceText::tr("Not possible");
}

QString fieldValueText(const std::optional<std::string>& value) {
    return value ? qt(*value) : ResourceText::tr("not set");
}

/// Whether the resource exists on both sides, so that each field has two values.
bool hasBothSides(const api::ResourceChange& change) {
    return !change.fields.empty() &&
           (change.action == ChangeAction::update || change.action == ChangeAction::impossible);
}

QString fieldsText(const api::ResourceChange& change) {
    QStringList parts;
    for (const api::FieldChange& field : change.fields) {
        parts << (hasBothSides(change)
                      ? u"%1 %2 → %3"_s.arg(qt(field.field), fieldValueText(field.before),
                                            fieldValueText(field.after))
                      : u"%1=%2"_s.arg(qt(field.field),
                                       fieldValueText(field.after ? field.after : field.before)));
    }
    return parts.join(u", "_s);
}

/// Returns -1 if the list is unset. A user has one entry for each SCRAM mechanism, and counts once.
int countListedResources(const api::ResourceList& list, const api::ClusterResources& resources) {
    if (list.type != api::ResourceType::user || !resources.users) return list.size(resources);

    std::set<std::string> names;
    for (const api::UserSpec& user : *resources.users) names.insert(user.name);
    return static_cast<int>(names.size());
}

LineCell cellWithToolTip(const QString& text) {
    return {text, {}, text};
}

} // namespace

QString resourceTypeName(api::ResourceType type) {
    return ResourceText::of(type).name;
}

QString resourceFilterTitle(api::ResourceType type) {
    return ResourceText::of(type).title;
}

QString resourceCountsText(const api::ClusterResources& resources) {
    QStringList parts;
    for (const api::ResourceList& list : api::resource_lists()) {
        if (const int count = countListedResources(list, resources); count >= 0)
            parts << ResourceText::of(list.type, count).counted;
    }
    parts.removeAll(QString());
    return parts.join(u", "_s);
}

QString localClusterName(QString name) {
    static const QRegularExpression forbidden(u"[^A-Za-z0-9_-]"_s);
    return name.replace(forbidden, u"-"_s);
}

int countChanges(const std::vector<api::ResourceChange>& changes, api::ResourceChange::Action action) {
    return static_cast<int>(std::ranges::count(changes, action, &api::ResourceChange::action));
}

QString changeCountsText(const std::vector<api::ResourceChange>& changes, ChangeMode mode) {
    QStringList parts;
    const auto add = [&](ChangeAction action, const QString& text) {
        if (const int count = countChanges(changes, action)) parts << text.arg(format::number(count));
    };

    if (mode == ChangeMode::comparison) {
        add(ChangeAction::remove, ResourceText::tr("%1 only on the left"));
        add(ChangeAction::create, ResourceText::tr("%1 only on the right"));
        add(ChangeAction::update, ResourceText::tr("%1 different"));
    } else {
        add(ChangeAction::create, ResourceText::tr("%1 to create"));
        add(ChangeAction::update, ResourceText::tr("%1 to update"));
        add(ChangeAction::remove, ResourceText::tr("%1 to delete"));
        add(ChangeAction::keep, ResourceText::tr("%1 kept"));
        add(ChangeAction::impossible, ResourceText::tr("%1 not possible"));
    }

    return parts.join(u", "_s);
}

QString changeText(const api::ResourceChange& change, ChangeMode mode) {
    QString text = u"%1: %2 %3"_s.arg(changeActionName(change.action, mode), resourceTypeName(change.type),
                                      qt(change.name));
    if (!change.fields.empty()) text += u" (%1)"_s.arg(fieldsText(change));
    return change.note.empty() ? text : text + u". "_s + qt(change.note);
}

std::vector<Line> changeLines(const std::vector<api::ResourceChange>& changes, ChangeMode mode) {
    std::vector<Line> lines;
    for (std::size_t index = 0; index < changes.size(); ++index) {
        const api::ResourceChange& change = changes[index];
        const bool isBad =
            mode == ChangeMode::plan && (change.action == ChangeAction::remove || !change.note.empty());

        const auto add = [&](const QString& setting, const QString& before, const QString& after) {
            const auto row = static_cast<qint64>(lines.size());

            Line line(RowKey::of(ChangeRowKey{index, row}));
            line[ChangeColumn::action] = {changeActionName(change.action, mode), row, qt(change.note), isBad};
            line[ChangeColumn::type] = {resourceTypeName(change.type)};
            line[ChangeColumn::name] = cellWithToolTip(qt(change.name));
            line[ChangeColumn::setting] = cellWithToolTip(setting);
            line[ChangeColumn::before] = cellWithToolTip(before);
            line[ChangeColumn::after] = cellWithToolTip(after);
            lines.push_back(std::move(line));
        };

        if (hasBothSides(change)) {
            for (const api::FieldChange& field : change.fields)
                add(qt(field.field), fieldValueText(field.before), fieldValueText(field.after));
            continue;
        }

        const QString present = change.fields.empty() ? ResourceText::tr("exists") : fieldsText(change);
        const QString absent(format::none);
        if (!change.note.empty()) {
            add({}, {}, qt(change.note));
        } else {
            add({}, change.action == ChangeAction::create ? absent : present,
                change.action == ChangeAction::remove ? absent : present);
        }
    }

    return lines;
}

QStringList brokerDifferences(const ComparedSide& left, const ComparedSide& right) {
    if (!left.brokers || !right.brokers) return {};

    QStringList lines;
    for (const api::FieldChange& change : api::compare_brokers(*left.brokers, *right.brokers)) {
        const QString name = qt(change.field).section(u'.', 1);
        const bool isSetting = change.field.starts_with(api::config_field_prefix);
        const auto value = [isSetting](const std::optional<std::string>& text) {
            return isSetting ? fieldValueText(text) : qt(text.value_or("0"));
        };

        const QString subject = isSetting ? ResourceText::tr("Broker setting %1").arg(name)
                                          : ResourceText::tr("Brokers in AZ %1").arg(name);
        lines << ResourceText::tr("%1: %2 on the left, %3 on the right")
                     .arg(subject, value(change.before), value(change.after));
    }

    return lines;
}

QStringList brokerAzDifferences(const std::vector<api::FieldChange>& brokers) {
    QStringList lines;
    for (const api::FieldChange& change : brokers) {
        const QString subject = ResourceText::tr("AZ of broker %1").arg(qt(change.field).section(u'.', 1));
        lines << ResourceText::tr("%1: %2 on the left, %3 on the right")
                     .arg(subject, fieldValueText(change.before), fieldValueText(change.after));
    }
    return lines;
}

QStringList comparisonNotes(const ComparedSide& left, const ComparedSide& right) {
    QStringList notes;
    for (const ComparedSide* side : {&left, &right}) {
        QStringList missing;
        for (const api::ResourceList& list : api::resource_lists()) {
            // Every cluster has Kafka's own resources. A feature's are missed only if the other side has
            // them.
            const bool expected = list.type <= api::ResourceType::quota || list.size(left.resources) >= 0 ||
                                  list.size(right.resources) >= 0;
            if (expected && list.size(side->resources) < 0) missing << ResourceText::of(list.type).plural;
        }

        missing.removeAll(QString());
        if (!missing.isEmpty()) {
            notes << (side->isDocument
                          ? ResourceText::tr("Not compared, because %1 does not declare them: %2.")
                          : ResourceText::tr("Not compared, because they could not be read from %1: %2."))
                         .arg(side->name, missing.join(u", "_s));
        }
        for (const QString& warning : side->warnings) notes << u"%1: %2"_s.arg(side->name, warning);
    }

    return notes;
}

api::ClusterResources comparedResources(const ComparedSide& left, const ComparedSide& right) {
    api::ClusterResources both = left.resources;
    for (const api::ResourceList& list : api::resource_lists())
        if (list.size(right.resources) < 0) list.reset(both);
    return both;
}

} // namespace ui
