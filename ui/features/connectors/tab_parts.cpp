#include "ui/features/connectors/tab_parts.h"

#include "ui/core/panes/page_parts.h"
#include "ui/core/style/theme.h"

namespace ui {

using namespace Qt::StringLiterals;

QTabWidget* makeTabs(const char* name, QWidget* parent) {
    auto* tabs = new QTabWidget(parent);
    tabs->setObjectName(QLatin1StringView(name));
    tabs->setDocumentMode(true);
    return tabs;
}

QVBoxLayout* beginTab(QWidget* tab, QLayout* tools) {
    auto* column = new QVBoxLayout(tab);
    column->setContentsMargins(0, 8, 0, 0);
    column->setSpacing(8);
    if (tools) column->addLayout(tools);
    return column;
}

QVBoxLayout* beginScrolling(QScrollArea* area) {
    auto* content = new QWidget(area);
    content->setProperty("ground", u"none"_s);
    QVBoxLayout* column = beginTab(content);
    area->setWidgetResizable(true);
    area->setFocusPolicy(Qt::NoFocus);
    area->setWidget(content);
    return column;
}

QPushButton* makeLinkButton(const QString& text, const char* name, QWidget* parent,
                            std::function<void()> pressed) {
    QPushButton* button = makeButton(text, name, parent, std::move(pressed));
    button->setAutoDefault(false);
    style::setKind(button, "link"_L1);
    return button;
}

void setOptionalText(QLabel* label, const QString& text) {
    label->setText(text);
    label->setVisible(!text.isEmpty());
}

} // namespace ui
