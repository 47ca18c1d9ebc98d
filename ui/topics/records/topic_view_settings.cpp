#include "ui/topics/records/topic_view_settings.h"

#include "serde/record_writer.h"
#include "ui/core/settings/settings.h"
#include "ui/core/style/format.h"

namespace ui {
namespace {

constexpr qsizetype maxSavedFilters = 20;
constexpr qsizetype maxFieldColumns = 64;

} // namespace

TopicViewSettings::TopicViewSettings(const QString& cluster, const QString& topic, QObject* parent)
    : QObject(parent) {
    decoder_.topicDecoder = wire::coordinator_decoder(topic.toStdString());

    QString name = cluster;
    settingName_ = name.replace(u'/', u'|') + u'/' + topic;

    const QStringList extras = settings::recordExtras.of(settingName_).get();
    restore({.keyFormat = settings::keyFormat.of(settingName_).get(),
             .valueFormat = settings::valueFormat.of(settingName_).get(),
             .columns = settings::recordColumns.of(settingName_).get(),
             .readOptions = {.control = extras.contains(u"control"),
                             .markAborted = extras.contains(u"fates") && !extras.contains(u"committed"),
                             .batches = extras.contains(u"batches")},
             .utc = settings::recordsInUtc.get()});
}

RecordDisplay TopicViewSettings::display() const {
    return {qt(decoder_.keys.spec()), qt(decoder_.values.spec()), columns_, readOptions_, utc_};
}

QString TopicViewSettings::restore(const RecordDisplay& saved) {
    QString problem;
    const auto load = [&](const QString& spec, const QString& ownChoice) {
        auto made = serde::Decoder::from_spec(spec.toStdString());
        if (!made) {
            problem = qt(made.error().detail);
        } else if (made->format() == serde::Format::command && spec != ownChoice) {
            // `saved` may come from someone else's workspace file.
            problem = tr("A decoder command runs only after you choose it for this topic.");
        } else {
            return std::move(*made);
        }
        return serde::Decoder();
    };
    decoder_.keys = load(saved.keyFormat, settings::keyFormat.of(settingName_).get());
    decoder_.values = load(saved.valueFormat, settings::valueFormat.of(settingName_).get());

    columns_ = saved.columns.mid(0, maxFieldColumns);
    columns_.removeDuplicates();
    columns_.removeIf([](const QString& path) { return !isColumnPath(path); });
    readOptions_ = saved.readOptions;
    utc_ = saved.utc;

    emit decodersChanged();
    emit columnsChanged();
    emit readOptionsChanged();
    emit utcChanged();
    return problem;
}

QString TopicViewSettings::choose(Part part, const QString& spec) {
    auto made = serde::Decoder::from_spec(spec.toStdString());
    if (!made) return qt(made.error().detail);
    (part == key ? decoder_.keys : decoder_.values) = std::move(*made);
    (part == Part::key ? settings::keyFormat : settings::valueFormat).of(settingName_).setOrRemove(spec);
    emit decodersChanged();

    // Another format has other fields.
    if (part == value && hasSuggestedColumns() && !std::exchange(columns_, {}).isEmpty())
        emit columnsChanged();
    return {};
}

void TopicViewSettings::setSubject(Part part, std::optional<RecordDecoder::Subject> subject) {
    (part == key ? decoder_.keySubject : decoder_.valueSubject) = std::move(subject);
    emit schemasChanged();
}

void TopicViewSettings::addSchemas(const std::vector<serde::ResolvedSchemaPtr>& found) {
    decoder_.addSchemas(found);
    if (!found.empty()) emit schemasChanged();
}

void TopicViewSettings::forgetSchemas() {
    decoder_.schemas = std::make_shared<serde::SchemaCache>();
    emit schemasChanged();
}

bool TopicViewSettings::isColumnPath(const QString& path) {
    const auto column = serde::RecordColumn::parse(path.toStdString());
    return column && (column->kind == serde::RecordColumn::Kind::header || !column->path.empty());
}

void TopicViewSettings::addColumn(const QString& path) {
    if (!isColumnPath(path) || columns_.contains(path) || columns_.size() >= maxFieldColumns) return;
    columns_ << path;
    settings::recordColumns.of(settingName_).setOrRemove(columns_);
    settings::hasOwnColumns.of(settingName_).set(true);
    emit columnsChanged();
}

void TopicViewSettings::removeColumn(const QString& path) {
    if (columns_.removeAll(path) == 0) return;
    settings::recordColumns.of(settingName_).setOrRemove(columns_);
    settings::hasOwnColumns.of(settingName_).set(true);
    emit columnsChanged();
}

void TopicViewSettings::suggestColumns(const QStringList& paths, bool areAllStructured) {
    const bool takes = columns_.isEmpty() && !paths.isEmpty() && hasSuggestedColumns();
    if (takes) columns_ = paths;
    if (std::exchange(areAllStructured_, areAllStructured) != areAllStructured || takes)
        emit columnsChanged();
}

bool TopicViewSettings::hasSuggestedColumns() const {
    return !settings::hasOwnColumns.of(settingName_).get() &&
           settings::recordColumns.of(settingName_).get().isEmpty();
}

bool TopicViewSettings::replacesValue() const {
    return areAllStructured_ && !columns_.isEmpty() && columns_.first().startsWith(u'$');
}

void TopicViewSettings::setReadOptions(const ReadOptions& extras) {
    if (extras == readOptions_) return;
    readOptions_ = extras;

    QStringList words;
    if (extras.control) words << QStringLiteral("control");
    if (extras.markAborted) words << QStringLiteral("fates");
    if (extras.batches) words << QStringLiteral("batches");
    settings::recordExtras.of(settingName_).setOrRemove(words);

    emit readOptionsChanged();
}

void TopicViewSettings::setUtc(bool utc) {
    utc_ = utc;
    settings::recordsInUtc.set(utc);
    emit utcChanged();
}

QStringList TopicViewSettings::filters() const {
    return settings::savedFilters.of(settingName_).get();
}

void TopicViewSettings::saveFilter(const QString& text) {
    if (text.trimmed().isEmpty()) return;

    QStringList saved = filters();
    saved.removeAll(text);
    saved.prepend(text);
    settings::savedFilters.of(settingName_).setOrRemove(saved.mid(0, maxSavedFilters));
}

void TopicViewSettings::removeSavedFilter(const QString& text) {
    QStringList saved = filters();
    saved.removeAll(text);
    settings::savedFilters.of(settingName_).setOrRemove(saved);
}

} // namespace ui
