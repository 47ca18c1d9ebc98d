#include "ui/topics/records/fields/fields_model.h"

#include "ui/core/style/format.h"
#include "ui/topics/records/fields/profile_text.h"
#include "ui/topics/records/topic_view_settings.h"

#include <QTextDocument>

namespace ui {

void FieldsModel::setResult(ProfileResult result, Context context) {
    if (result == result_ && context == context_) return;

    // The old lines refer to the old result until they are replaced.
    const ProfileResult previous = std::exchange(result_, std::move(result));
    context_ = std::move(context);
    rebuild();
}

void FieldsModel::setSearch(const QString& text) {
    search_ = text.trimmed();
    rebuild();
}

void FieldsModel::toggle(const std::string& path) {
    openPath_ = path == openPath_ ? std::string() : path;
    showsAllValues_ = false;
    rebuild();
}

void FieldsModel::showAllValues() {
    showsAllValues_ = true;
    rebuild();
}

void FieldsModel::addDetails(const profile::Field& field, std::vector<Line>& lines) const {
    const auto add = [&](Kind kind, std::size_t count = 1) {
        for (std::size_t item = 0; item < count; ++item) lines.push_back({kind, &field, item});
    };

    constexpr std::size_t firstValues = 5;
    const bool showsAll = showsAllValues_ || field.top.size() <= firstValues + 1;
    add(Kind::mark, field.marks.size());
    if (field.types.size() > 1 || field.top.empty()) add(Kind::type, field.types.size());
    add(Kind::value, showsAll ? field.top.size() : firstValues);
    if (!showsAll) add(Kind::more);
    add(Kind::fact, static_cast<std::size_t>(fieldFacts(field, result_->matches).size()));

    add(Kind::toggleGroup);
    if (TopicViewSettings::isColumnPath(qt(field.path))) add(Kind::toggleColumn);
    if (field.path != "partition" && field.path != "size") add(Kind::compare);
}

void FieldsModel::rebuild() {
    std::vector<Line> lines;
    for (const profile::Field& field :
         result_ ? std::span(result_->fields) : std::span<const profile::Field>()) {
        if (!search_.isEmpty() && !qt(field.path).contains(search_, Qt::CaseInsensitive)) continue;
        lines.push_back({Kind::field, &field});
        if (isOpen(field)) addDetails(field, lines);
    }

    const int before = rowCount(), after = static_cast<int>(lines.size());
    if (after > before) beginInsertRows({}, before, after - 1);
    if (after < before) beginRemoveRows({}, after, before - 1);
    lines_ = std::move(lines);
    if (after > before) endInsertRows();
    if (after < before) endRemoveRows();
    if (after > 0) emit dataChanged(index(0), index(after - 1));
}

int FieldsModel::rowOf(const std::string& path) const {
    const auto found = std::ranges::find_if(lines_, [&](const Line& it) { return it.field->path == path; });
    return found == lines_.end() ? -1 : static_cast<int>(found - lines_.begin());
}

int FieldsModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(lines_.size());
}

std::pair<std::int64_t, std::int64_t> FieldsModel::counts(const Line& line) {
    return {line.kind == Kind::type ? line.field->types[line.item].count : line.field->top[line.item].count,
            line.field->values()};
}

QString FieldsModel::text(const Line& line) const {
    const profile::Field& field = *line.field;
    switch (line.kind) {
    case Kind::field:
        return fieldTitle(field.path);
    case Kind::mark:
        return markText(field.marks[line.item], context_.utc);
    case Kind::type:
        return qt(name(field.types[line.item].type));
    case Kind::value:
        return valueText(field.top[line.item].value.view());
    case Kind::more:
        return tr("Show the top %1").arg(field.top.size());
    case Kind::fact:
        return fieldFacts(field, result_->matches).value(static_cast<qsizetype>(line.item));
    case Kind::toggleColumn:
        return context_.columns.contains(qt(field.path)) ? tr("Hide column") : tr("Show as column");
    case Kind::toggleGroup:
        return std::ranges::contains(context_.groupedBy, field.path) ? tr("Remove from the summary")
                                                                     : tr("Group by");
    default:
        return tr("Compare with a topic…");
    }
}

QString FieldsModel::toolTip(const Line& line) const {
    QStringList lines{line.kind == Kind::field ? qt(line.field->path) : text(line)};
    if (line.kind == Kind::type || line.kind == Kind::value) {
        const std::int64_t count = counts(line).first;
        lines << tr("%1 time(s)", nullptr, format::plural(count)).arg(format::number(count))
              << tr("Click or press + to filter for it, or − to filter against it");
    }
    if (line.kind == Kind::mark) lines << tr("Click to see these records, from the first one on");
    if (line.kind == Kind::field)
        lines << tr("Click to see its values. Its icon, or G, adds it to the summary");
    if (line.kind == Kind::fact || line.kind == Kind::value) lines << estimateHelp(*line.field);

    lines.removeAll(QString());
    return Qt::convertFromPlainText(lines.join(u'\n'), Qt::WhiteSpaceNormal);
}

QVariant FieldsModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || index.row() >= rowCount()) return {};
    const Line& item = line(index.row());
    const bool hasShare = item.kind == Kind::type || item.kind == Kind::value;

    if (role == Qt::DisplayRole) return text(item);
    if (role == Qt::ToolTipRole) return toolTip(item);
    if (role == Qt::AccessibleTextRole)
        return QString(text(item) + u' ' + data(index, noteRole).toString()).trimmed();
    if (role == noteRole && item.kind == Kind::field)
        return fieldNote(*item.field, result_->matches, context_.utc);
    if (!hasShare || (role != noteRole && role != shareRole)) return {};

    // A share says nothing about a rare value.
    constexpr std::int64_t rareRatio = 1000;
    const auto [count, all] = counts(item);
    if (role == shareRole) return static_cast<double>(count) / static_cast<double>(all);
    return count * rareRatio < all ? QString(format::number(count) + u'×') : shareText(count, all);
}

} // namespace ui
