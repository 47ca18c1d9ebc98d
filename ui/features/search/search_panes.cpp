#include "ui/features/search/search_panes.h"

#include "ui/core/panes/pane_registry.h"
#include "ui/features/search/search_page.h"

namespace ui {

using namespace Qt::StringLiterals;

void addSearchPanes(PaneRegistry& registry) {
    registry.add(PaneInfo{.id = u"search"_s,
                          .title = SearchPage::tr("Search records"),
                          .help = "records.md#search-several-topics",
                          .order = 13,
                          .icon = u"search"_s,
                          .shortcut = QKeySequence(u"Ctrl+Shift+F"_s),
                          .create = makePage<SearchPage>,
                          .section = PaneSection::topics,
                          .keywords = u"find, filter, messages, several topics"_s,
                          .needs = &api::Capabilities::consume});
}

} // namespace ui
