#pragma once
// Draws replica chips. State is shown by shape and text: filled is the leader, outlined is in sync,
// dashed is out of sync, and dashed with a cross is offline. A star marks the preferred leader, and the
// color identifies the AZ. UI thread.

#include "ui/core/models/replica_chip.h"

#include <QFontMetricsF>
#include <QPainter>

namespace ui {

/// Selects the full or the abbreviated text.
enum class ChipSize { full, compact };

QFont chipFont();
/// The gap between two chips.
inline constexpr qreal chip_gap = 5;
qreal chipWidth(const ReplicaChip& chip, ChipSize size);
void drawChip(QPainter& painter, const QRectF& rect, const ReplicaChip& chip, ChipSize size);
/// Draws the chips left to right, in compact form if the full form does not fit.
void drawChips(QPainter& painter, const QRectF& rect, const QList<ReplicaChip>& chips);

/// Draws a small square for the replica matrix and the canvas: the same four shapes without text.
void drawReplicaCell(QPainter& painter, const QRectF& rect, ReplicaChip::Kind kind, const QColor& az);

} // namespace ui
