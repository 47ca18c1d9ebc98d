#pragma once
// Which moment of a cluster's History the canvas shows: the present, or a time in the past. UI thread.
// Source: decision 0159.

#include "ui/core/bridge/session_bridge.h"

namespace ui {

class Replay : public QObject {
    Q_OBJECT
public:
    /// Returns the bridge's instance, which is created on first use and owned by the bridge.
    static Replay& of(SessionBridge& bridge);

    bool isLive() const;
    /// The bridge's rows while live, and otherwise the recorded ones. Valid until the next changed().
    const api::RowStore& rows() const;
    /// The wall time that rows() describes.
    qint64 timeMs() const;
    /// Why the cluster cannot be changed now; empty while live.
    QString disabledReason() const;

    void goLive();

signals:
    /// Another moment is shown. While live, the bridge's signals report changes instead.
    void changed();
    void liveChanged(bool isLive);
};

} // namespace ui
