#pragma once
// The Kafka compatibility page: supported APIs, tested clients and deliberate differences. It shows
// engine/FIDELITY.md, which the build embeds as a resource. UI thread.

#include "ui/core/panes/page.h"

class QLineEdit;

namespace ui {

class GuideBrowser;

class FidelityPage : public Page {
    Q_OBJECT
public:
    explicit FidelityPage(QWidget* parent);

private:
    /// Selects the next match, wrapping around at the end.
    void search(bool next);

    GuideBrowser* text_;
    QLineEdit* searchLine_;
};

} // namespace ui
