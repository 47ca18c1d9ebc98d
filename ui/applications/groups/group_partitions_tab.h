#pragma once
// The Partitions tab of a consumer group: member assignments, and the lag of each partition in records and in
// time. UI thread.

#include "ui/core/panes/page_parts.h"

namespace ui {

class GroupPartitionsTab : public QWidget {
    Q_OBJECT
public:
    explicit GroupPartitionsTab(ClusterContext& cluster, QWidget* parent = nullptr);

    void setGroup(const api::Group& group);
    /// The age of the oldest record that is next in a partition. Nullopt if there is none, or if one is
    /// unknown.
    std::optional<qint64> nextRecordAgeMs() const;
    std::vector<api::PartitionKey> selectedPartitions() const;

signals:
    /// nextRecordAgeMs() may have changed.
    void timeLagChanged();

protected:
    void showEvent(QShowEvent* event) override;

private:
    /// The timestamp of the next record to consume in a partition.
    struct NextRecord {
        qint64 offset = -1;
        std::optional<qint64> timeMs; ///< Nullopt if the lookup failed.
    };

    void showTables();
    void showMembers(const api::Group& group);
    void showPartitions();
    LineCell timeLagCell(const api::PartitionKey& key, std::optional<qint64> lag) const;
    std::vector<api::GroupOffset> positions() const;
    void requestRecordTimes();
    void openPartition(const QModelIndex& at);

    ClusterContext& cluster_;
    api::Group group_;
    std::map<api::PartitionKey, NextRecord> nextRecords_;
    bool requestInFlight_ = false;
    TableCard* partitions_ = nullptr;
    TableCard* members_ = nullptr;
};

} // namespace ui
