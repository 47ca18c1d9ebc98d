#pragma once
// Draws a replica as the recent end of its log, on the canvas and in the inspector. The tick is the high
// watermark, and the records beyond it are hollow. The triangle is the group's commit, and a hatched tail
// will be truncated. What is dotted was not measured. UI thread.

#include "ui/core/bridge/replica_log.h"

class QPainter;
class QRectF;

namespace ui {

/// At scale 1: the height from which the texts are above the bar, and not beside it.
inline constexpr int two_line_log_height = 30;

/// Without a `log`, it draws only `title` and an empty outline.
void drawReplicaLog(QPainter& painter, const QRectF& rect, const QString& title, api::ReplicaState state,
                    const std::optional<ReplicaLog>& log);

} // namespace ui
