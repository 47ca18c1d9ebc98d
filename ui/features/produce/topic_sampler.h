#pragma once
// Reads a topic's newest records once, to tell whether a record will match them. UI thread.

#include "analysis/topic_sample.h"
#include "ui/core/bridge/session_bridge.h"
#include <QObject>

namespace ui {

class TopicSampler : public QObject {
    Q_OBJECT
public:
    explicit TopicSampler(SessionBridge& bridge) : bridge_(bridge) {}

    /// Empty until the records have been read. The first call for a topic starts that.
    QString mismatch(const std::string& topic, const api::ProduceRecord& record);

signals:
    void changed();

private:
    SessionBridge& bridge_;
    std::pair<std::string, base::TopicId> topic_;
    api::TopicSample sample_;
};

} // namespace ui
