#pragma once
// Shows or edits the text of a schema, with highlighting for JSON and Protobuf. UI thread.

#include "ui/core/editors/code_edit.h"

namespace ui {

class SchemaCodeEdit : public CodeEdit {
public:
    SchemaCodeEdit(Mode mode, const QString& accessibleName, QWidget* parent);
};

} // namespace ui
