#pragma once
// The controls that the New cluster and Edit layout dialogs share. They follow the draft. UI thread.

#include "ui/core/panes/dialog_frame.h"
#include "ui/shell/new_cluster/layout_draft.h"

class QButtonGroup;

namespace ui {

/// One of several exclusive buttons. `name` is the object name.
QWidget* makeSegmentButton(const QString& text, const QString& name, QButtonGroup& group, int id);
/// Adds a row with the number of AZs, the number of brokers and their storage.
void addDraftSizeFields(FormLayout& form, LayoutDraft& draft);
/// Adds Undo and Redo. Their keys also replace those of the dialog's text fields, so call it after they
/// exist.
void addDraftUndo(DialogFrame& dialog, LayoutDraft& draft);

} // namespace ui
