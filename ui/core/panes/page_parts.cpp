#include "ui/core/panes/page_parts.h"

#include "ui/core/models/event_text.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QLabel>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

struct PageParts {
    Q_DECLARE_TR_FUNCTIONS(ui::PageParts)
};

Choice::Items firstItem(const QString& all, const QVariant& value) {
    return all.isEmpty() ? Choice::Items() : Choice::Items{{all, value}};
}

} // namespace

QHBoxLayout* lineOf(std::initializer_list<QWidget*> left, std::initializer_list<QWidget*> right) {
    auto* line = new QHBoxLayout;
    line->setSpacing(8);
    for (QWidget* widget : left) line->addWidget(widget);
    line->addStretch();
    for (QWidget* widget : right) line->addWidget(widget);
    return line;
}

QHBoxLayout* pageHeader(QWidget* page, const QString& title, std::initializer_list<QWidget*> left,
                        std::initializer_list<QWidget*> right) {
    auto* label = new QLabel(title, page);
    style::styleLabel(label, style::Text::headline);
    label->setObjectName(u"pageTitle"_s);
    label->setContentsMargins(0, 0, 6, 0);
    QHBoxLayout* head = lineOf(left, right);
    head->insertWidget(0, label);
    for (QWidget* widget : left)
        if (widget->sizePolicy().horizontalPolicy() == QSizePolicy::Ignored)
            head->setStretchFactor(widget, 1);
    return head;
}

QVBoxLayout* beginPage(QWidget* page, const QString& title, std::initializer_list<QWidget*> left,
                       std::initializer_list<QWidget*> right) {
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(8);
    column->addLayout(pageHeader(page, title, left, right));
    return column;
}

QPushButton* makeButton(const QString& text, const char* name, QWidget* page, std::function<void()> pressed) {
    auto* button = new QPushButton(text, page);
    button->setObjectName(QLatin1StringView(name));
    if (pressed) QObject::connect(button, &QPushButton::clicked, page, std::move(pressed));
    return button;
}

Choice::Items brokerItems(const SessionBridge& bridge, const QString& all) {
    Choice::Items items = firstItem(all, 0);
    for (const auto& [key, row] : bridge.brokers())
        items.emplaceBack(nodeName({api::NodeKind::broker, key.id}), key.id);
    return items;
}

Choice::Items topicItems(const SessionBridge& bridge, const QString& all) {
    Choice::Items items = firstItem(all, QString());
    for (const bool internal : {false, true})
        for (const auto& [key, row] : bridge.topics())
            if (row.internal == internal) items.emplaceBack(qt(key.name), qt(key.name));
    return items;
}

Choice::Items groupItems(const SessionBridge& bridge, const QString& all) {
    Choice::Items items = firstItem(all, QString());
    for (const auto& [key, row] : bridge.groups()) items.emplaceBack(qt(key.id), qt(key.id));
    return items;
}

void submitOrShowError(ClusterContext& cluster, api::Command command, Banner* banner,
                       std::function<void()> then) {
    cluster.bridge().submit(std::move(command), banner,
                            [banner, then = std::move(then)](const api::ResponseBody& response) {
                                if (const auto* failed = response.get_if<api::Failed>())
                                    return banner->showMessage(Banner::Kind::bad, failureMessage(*failed));
                                banner->hide();
                                if (then) then();
                            });
}

void saveAs(QWidget* context, const QString& proposal, const QByteArray& content, bool isPrivate) {
    static QDir folder; // The last folder used.
    const QString suffix = QFileInfo(proposal).suffix();
    promptSavePath(
        context, PageParts::tr("Export"), folder.absoluteFilePath(QString(proposal).replace(u'/', u'-')),
        {u"%1 (*.%2)"_s.arg(suffix.toUpper(), suffix)},
        [context, content, isPrivate](const QString& path, const QString&) {
            folder = QFileInfo(path).dir();
            if (const QString why = isPrivate ? savePrivately(path, content) : saveFile(path, content);
                !why.isEmpty())
                showMessageBox(context->window(), PageParts::tr("Export"),
                               PageParts::tr("Could not write %1: %2").arg(path, why));
        });
}

} // namespace ui
