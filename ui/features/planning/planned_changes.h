#pragma once
// The edits that the user has collected for one cluster, with undo. Nothing here changes the cluster.
// UI thread. Source: decision 0158.

#include "ui/core/bridge/session_bridge.h"
#include "ui/features/planning/plan_preview.h"

namespace ui {

class PlannedChanges : public QObject {
    Q_OBJECT
public:
    /// Returns the bridge's instance, which is created on first use and owned by the bridge.
    static PlannedChanges& of(SessionBridge& bridge);

    bool isEmpty() const;
    /// The newest result, which is computed on another thread. Null without changes, and until the first one.
    std::shared_ptr<const PlanPreview> preview() const;

    /// Why no change can be added now, or an empty string.
    QString lockedReason() const;
    /// While the canvas replays the past, nothing can be edited or applied.
    void setShowsPast(bool showsPast);

    /// Why the replica on `from` may not move to `to` after the planned changes, or an empty string.
    /// It is cheap enough to call for every broker when a drag starts.
    QString moveDisabledReason(const api::PartitionKey& key, std::int32_t from, std::int32_t to) const;

    /// These do nothing while there is a lockedReason().
    void add(api::PlacementChange change);
    void remove(std::size_t index);
    void discard();
    void undo();
    void redo();

signals:
    /// The changes, the preview or the lock have changed.
    void changed();
};

} // namespace ui
