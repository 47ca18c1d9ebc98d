#include "ui/shell/sidebar/section_list.h"

#include "ui/shell/navigation_row_delegate.h"

#include <QKeyEvent>

namespace ui {

using namespace Qt::StringLiterals;

std::vector<SectionInfo> sidebarSections() {
    return {{PaneSection::cluster, SectionList::tr("Cluster"), u"cluster"_s},
            {PaneSection::topics, SectionList::tr("Topics"), u"topics"_s},
            {PaneSection::applications, SectionList::tr("Applications"), u"groups"_s},
            {PaneSection::security, SectionList::tr("Security"), u"lock"_s},
            {PaneSection::monitoring, SectionList::tr("Monitoring"), u"chart"_s},
            {PaneSection::pipelines, SectionList::tr("Pipelines"), u"flow"_s},
            {PaneSection::learn, SectionList::tr("Test and learn"), u"play"_s},
            {PaneSection::aws, u"AWS"_s, u"cloud"_s}};
}

SectionList::SectionList(const PaneRegistry& registry, QWidget* parent)
    : QListWidget(parent), registry_(registry) {
    setObjectName(u"sections"_s);
    setAccessibleName(tr("Sections"));
    setMouseTracking(true);
    setSpacing(2);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setItemDelegate(new NavigationRowDelegate(this));

    for (const SectionInfo& section : sections_) {
        auto* entry = new QListWidgetItem(section.title, this);
        entry->setData(NavigationRowDelegate::iconName, section.icon);
        entry->setSizeHint({1, 2 * fontMetrics().height()});
    }

    connect(this, &QListWidget::clicked, this,
            [this](const QModelIndex& index) { emit sectionSelected(sectionAt(index.row()), false); });
}

void SectionList::refresh(const ClusterContext* cluster) {
    for (int index = 0; index < count(); ++index) {
        const bool hasNoPage = registry_.tabsOf(sectionAt(index), cluster).empty();
        if (isRowHidden(index) != hasNoPage) setRowHidden(index, hasNoPage);
    }
}

void SectionList::select(PaneSection section) {
    clearSelection();
    for (int index = 0; index < count(); ++index)
        if (sectionAt(index) == section) setCurrentRow(index);
}

void SectionList::setCompact(bool isCompact) {
    for (int index = 0; index < count(); ++index)
        item(index)->setToolTip(isCompact ? item(index)->text() : QString());
}

/// A click beside the rows must not clear the mark of the current section.
void SectionList::mousePressEvent(QMouseEvent* event) {
    if (indexAt(event->pos()).isValid()) QListWidget::mousePressEvent(event);
}

void SectionList::keyPressEvent(QKeyEvent* event) {
    const int before = currentRow();
    const int key = event->key();
    if (before >= 0 && (key == Qt::Key_Return || key == Qt::Key_Enter || key == Qt::Key_Space))
        return emit sectionSelected(sectionAt(before), false);

    QListWidget::keyPressEvent(event);
    if (currentRow() >= 0 && currentRow() != before) emit sectionSelected(sectionAt(currentRow()), true);
}

} // namespace ui
