#pragma once
// The one switch that shows internal topics, groups, clients and partitions (api/rows/internal.h), and
// their readable names. Every list, count and chart asks here. UI thread.

#include "analysis/reach.h"

#include <QObject>

namespace api {
struct Summary;
}

namespace ui {

class InternalItems : public QObject {
    Q_OBJECT
public:
    static InternalItems& instance();

    /// Off whenever the program starts.
    bool areShown() const { return areShown_; }
    void setShown(bool shown);

signals:
    /// Each SessionBridge then signals that its rows have changed, so most views need not connect to this.
    void changed();

private:
    bool areShown_ = false;
};

bool isTopicHidden(std::string_view name);
/// Callers still show a group or a client that has a problem.
bool isGroupHidden(std::string_view id);
bool isClientHidden(std::string_view id);
/// A partition that is not healthy is never hidden.
bool isPartitionHidden(const api::PartitionRow& row, const api::Reach& reach);

/// "SQL query TOTALS: changelog" for the name of an internal topic, group or client. Any other name is
/// returned as it is. Show the real name in a tooltip.
QString readableName(std::string_view name);

} // namespace ui
