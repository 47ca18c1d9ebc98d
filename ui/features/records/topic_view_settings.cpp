#include "ui/features/records/topic_view_settings.h"

#include "ui/core/style/format.h"

#include <QSettings>

namespace ui {
namespace {

constexpr const char* formatKeys[] = {"keyFormat", "valueFormat"};
constexpr qsizetype maxSavedFilters = 20;
constexpr qsizetype maxFieldColumns = 12;

} // namespace

TopicViewSettings::TopicViewSettings(const QString& cluster, const QString& topic, QObject* parent)
    : QObject(parent) {
    QString name = cluster;
    settingsGroup_ = QStringLiteral("records/%1/%2/").arg(name.replace(u'/', u'|'), topic);

    const QSettings settings;
    for (const Part part : {key, value}) {
        const QString spec = settings.value(settingsKey(formatKeys[static_cast<int>(part)])).toString();
        // If the schema file is gone, fall back to automatic detection.
        if (auto made = serde::Decoder::from_spec(spec.toStdString()))
            (part == key ? decoder_.keys : decoder_.values) = std::move(*made);
    }

    columns_ = settings.value(settingsKey("columns")).toStringList();
    filters_ = settings.value(settingsKey("filters")).toStringList();
    const QStringList extras = settings.value(settingsKey("extras")).toStringList();
    readOptions_ = {extras.contains(QStringLiteral("committed")), extras.contains(QStringLiteral("control")),
                    extras.contains(QStringLiteral("fates")), extras.contains(QStringLiteral("batches"))};
}

QString TopicViewSettings::settingsKey(const char* name) const {
    return settingsGroup_ + QLatin1StringView(name);
}

void TopicViewSettings::remember(const char* name, const QVariant& what) const {
    if (what.toStringList().join(QString()).isEmpty())
        QSettings().remove(settingsKey(name));
    else
        QSettings().setValue(settingsKey(name), what);
}

QString TopicViewSettings::choose(Part part, const QString& spec) {
    auto made = serde::Decoder::from_spec(spec.toStdString());
    if (!made) return qt(made.error().detail);
    (part == key ? decoder_.keys : decoder_.values) = std::move(*made);
    remember(formatKeys[static_cast<int>(part)], spec);
    emit decodersChanged();
    return {};
}

void TopicViewSettings::setSubject(Part part, std::optional<RecordDecoder::Subject> subject) {
    (part == key ? decoder_.keySubject : decoder_.valueSubject) = std::move(subject);
    emit subjectsChanged();
}

void TopicViewSettings::addColumn(const QString& path) {
    if (path.isEmpty() || columns_.contains(path) || columns_.size() >= maxFieldColumns) return;
    columns_ << path;
    remember("columns", columns_);
    emit columnsChanged();
}

void TopicViewSettings::removeColumn(const QString& path) {
    if (columns_.removeAll(path) == 0) return;
    remember("columns", columns_);
    emit columnsChanged();
}

void TopicViewSettings::setReadOptions(const ReadOptions& extras) {
    if (extras == readOptions_) return;
    readOptions_ = extras;

    QStringList words;
    if (extras.committed) words << QStringLiteral("committed");
    if (extras.control) words << QStringLiteral("control");
    if (extras.markAborted) words << QStringLiteral("fates");
    if (extras.batches) words << QStringLiteral("batches");
    remember("extras", words);

    emit readOptionsChanged();
}

void TopicViewSettings::saveFilter(const QString& text) {
    if (text.trimmed().isEmpty()) return;
    filters_.removeAll(text);
    filters_.prepend(text);
    filters_ = filters_.mid(0, maxSavedFilters);
    remember("filters", filters_);
    emit filtersChanged();
}

void TopicViewSettings::removeSavedFilter(const QString& text) {
    filters_.removeAll(text);
    remember("filters", filters_);
    emit filtersChanged();
}

} // namespace ui
