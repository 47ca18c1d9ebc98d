#pragma once
// How one view shows a topic: key and value decoders, added columns, isolation level and time zone. Instances
// do not affect each other, but a new one starts with the last choices, which the settings
// store. Only the saved filters are shared. UI thread.

#include "ui/topics/records/record_decoder.h"
#include "ui/topics/records/records_view_state.h"

#include <QObject>
#include <QStringList>

namespace ui {

class TopicViewSettings : public QObject {
    Q_OBJECT
public:
    using Part = serde::RecordPart;
    static constexpr Part key = Part::key, value = Part::value;
    using ReadOptions = RecordReadOptions;

    TopicViewSettings(const QString& cluster, const QString& topic, QObject* parent = nullptr);

    RecordDisplay display() const;
    /// Does not change what new instances start with. Returns why a format cannot be used, or an empty
    /// string.
    QString restore(const RecordDisplay& saved);

    const serde::Decoder& decoder(Part part) const { return part == key ? decoder_.keys : decoder_.values; }
    const RecordDecoder& recordDecoder() const { return decoder_; }
    /// Sets a decoder from a serde::Decoder::from_spec() spec. Returns an error message, empty on success.
    QString choose(Part part, const QString& spec);
    /// Sets the subject that the records are checked against. It is not stored.
    void setSubject(Part part, std::optional<RecordDecoder::Subject> subject);
    void addSchemas(const std::vector<serde::ResolvedSchemaPtr>& found);
    /// Earlier copies of recordDecoder() keep their schemas.
    void forgetSchemas();

    /// Whether this names a field or a header, such as "$.status", "key.id" or "headers.source".
    static bool isColumnPath(const QString& path);
    /// The paths of the added columns.
    const QStringList& columns() const { return columns_; }
    void addColumn(const QString& path);
    void removeColumn(const QString& path);
    /// Takes these columns if the view has none, and the user has never chosen any for the topic.
    /// `areAllStructured` says that every value is an object, an array or null.
    void suggestColumns(const QStringList& paths, bool areAllStructured);
    bool hasSuggestedColumns() const;
    /// Whether the columns can stand in for the whole value.
    bool replacesValue() const;

    const ReadOptions& readOptions() const { return readOptions_; }
    void setReadOptions(const ReadOptions& extras);

    bool isUtc() const { return utc_; }
    void setUtc(bool utc);

    /// The saved filters, newest first.
    QStringList filters() const;
    void saveFilter(const QString& text);
    void removeSavedFilter(const QString& text);

signals:
    void decodersChanged();
    void schemasChanged(); ///< Also for a subject.
    void columnsChanged();
    void readOptionsChanged();
    void utcChanged();

private:
    QString settingName_;
    RecordDecoder decoder_;
    QStringList columns_;
    ReadOptions readOptions_;
    bool utc_ = false, areAllStructured_ = false;
};

} // namespace ui
