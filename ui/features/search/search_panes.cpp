#include "ui/features/search/search_panes.h"

#include "ui/core/panes/pane_registry.h"
#include "ui/features/search/search_page.h"

namespace ui {

using namespace Qt::StringLiterals;

void addSearchPanes(PaneRegistry& registry) {
    registry.add(PaneInfo{.id = u"search"_s,
                          .title = SearchPage::tr("Search records"),
                          .help = "records.md#search-several-topics",
                          .area = PaneArea::page,
                          .order = 22,
                          .parent = u"topics"_s,
                          .icon = u"search"_s,
                          .shortcut = QKeySequence(u"Ctrl+Shift+F"_s),
                          .create = makePage<SearchPage>,
                          .keywords = u"find, filter, messages, several topics"_s,
                          .needs = &api::Capabilities::consume});
}

} // namespace ui
