#pragma once
// The display settings of one topic: key and value decoders, custom columns, isolation level and saved
// filters. They are stored in QSettings under "records/…". UI thread.

#include "ui/features/records/record_decoder.h"

#include <QObject>
#include <QStringList>

namespace ui {

class TopicViewSettings : public QObject {
    Q_OBJECT
public:
    using Part = serde::RecordPart;
    static constexpr Part key = Part::key, value = Part::value;
    /// Options for transactions and batches.
    struct ReadOptions {
        bool committed = false;   ///< Read with read_committed.
        bool control = false;     ///< Show control records.
        bool markAborted = false; ///< Mark aborted and open transactions.
        bool batches = false;     ///< Draw lines between batches.
        bool operator==(const ReadOptions&) const = default;
    };

    TopicViewSettings(const QString& cluster, const QString& topic, QObject* parent = nullptr);

    const serde::Decoder& decoder(Part part) const { return part == key ? decoder_.keys : decoder_.values; }
    const RecordDecoder& recordDecoder() const { return decoder_; }
    /// Sets a decoder from a serde::Decoder::from_spec() spec. Returns an error message, empty on success.
    QString choose(Part part, const QString& spec);
    /// Sets the subject that the records are checked against. It is not stored.
    void setSubject(Part part, std::optional<RecordDecoder::Subject> subject);

    /// The custom columns, as JSON paths into the value, such as "$.status".
    const QStringList& columns() const { return columns_; }
    void addColumn(const QString& path);
    void removeColumn(const QString& path);

    const ReadOptions& readOptions() const { return readOptions_; }
    void setReadOptions(const ReadOptions& extras);

    /// The saved filters, newest first.
    const QStringList& filters() const { return filters_; }
    void saveFilter(const QString& text);
    void removeSavedFilter(const QString& text);

signals:
    void decodersChanged();
    void subjectsChanged();
    void columnsChanged();
    void readOptionsChanged();
    void filtersChanged();

private:
    QString settingsKey(const char* name) const;
    void remember(const char* name, const QVariant& what) const;

    QString settingsGroup_;
    RecordDecoder decoder_;
    QStringList columns_, filters_;
    ReadOptions readOptions_;
};

} // namespace ui
