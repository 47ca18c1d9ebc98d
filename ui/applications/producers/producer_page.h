#pragma once
// How a producer behaves: its batches, its settings, and its spread over the partitions. An external cluster
// does not report its clients, so the page can also describe a topic by its newest batches. UI thread.

#include "api/commands/record_commands.h"
#include "api/commands/wire_commands.h"
#include "ui/core/panes/page.h"
#include "ui/core/panes/page_parts.h"

namespace ui {

class PaneRegistry;
class StatStrip;

/// What the batches of these records tell.
api::ProducerStats producerStatsOf(const std::vector<api::Record>& records);

class ProducerPage : public Page {
    Q_OBJECT
public:
    explicit ProducerPage(ClusterContext& cluster, QWidget* parent = nullptr);

    /// The path is {"topic", name}, or "client" and a clientPath().
    void open(const QStringList& path) override;

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void refresh();
    void showClient();
    void showTopic();
    void readNewestBatches();
    void showStats(const api::ProducerStats& stats);
    void showSpread(const api::ProducerStats& stats);

    ClusterContext& cluster_;
    QStringList path_;
    std::string topic_; ///< Empty while a client is shown.

    api::ProducerStats batches_;
    QString readFailure_;
    api::RequestId scan_ = 0;
    std::map<std::int32_t, std::int64_t> firstEnds_; ///< Of the topic's partitions, when the page was shown.

    Headline* headline_;
    StatStrip* strip_;
    TableCard* spread_;
};

void addProducerPane(PaneRegistry& registry);

} // namespace ui
