#include "ui/features/configuration/configuration_page.h"

#include "ui/core/panes/page_parts.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/elided_label.h"
#include "ui/features/configuration/config_editor.h"

#include <QComboBox>
#include <QLabel>
#include <QStackedWidget>
#include <QVBoxLayout>

namespace ui {

using namespace Qt::StringLiterals;

ConfigurationPage::ConfigurationPage(ClusterContext& cluster, QWidget* parent)
    : Page(parent), cluster_(cluster) {
    auto* what = new ElidedLabel(this);
    style::styleLabel(what, style::Text::body, style::Tone::muted);
    what->setText(tr("Broker settings. Topic settings are on the topic’s page"));
    brokerCombo_ = new QComboBox(this);
    brokerCombo_->setAccessibleName(tr("Configuration scope"));
    brokerCombo_->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    connect(brokerCombo_, &QComboBox::activated, this, [this] {
        const QString broker = brokerCombo_->currentData().toString();
        cluster_.go(u"configuration"_s, broker.isEmpty() ? QStringList() : QStringList{broker});
    });
    stack_ = new QStackedWidget(this);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(10);
    column->addLayout(pageHeader(this, tr("Configuration"), {what}, {brokerCombo_}));
    column->addWidget(stack_, 1);
    connect(&cluster_.bridge(), &SessionBridge::brokersChanged, this, &ConfigurationPage::listBrokers);
    listBrokers();
    showResourceEditor({});
}

void ConfigurationPage::listBrokers() {
    const auto& brokers = cluster_.bridge().brokers();
    if (brokerCombo_->count() == static_cast<int>(brokers.size()) + 1) return;
    const QString chosen = brokerCombo_->currentData().toString();
    brokerCombo_->clear();
    brokerCombo_->addItem(tr("All brokers"), QString());
    for (const auto& [key, row] : brokers)
        brokerCombo_->addItem(row.az.empty() ? tr("Broker %1").arg(key.id)
                                             : tr("Broker %1 · AZ %2").arg(key.id).arg(qt(row.az)),
                              QString::number(key.id));
    brokerCombo_->setCurrentIndex(std::max(0, brokerCombo_->findData(chosen)));
}

void ConfigurationPage::open(const QStringList& path) {
    showResourceEditor(path.value(0));
    if (path.size() > 1) editors_[path[0]]->showKey(path[1]);
}

QStringList ConfigurationPage::crumbs(const QStringList& path) const {
    return path.value(0).isEmpty() ? QStringList() : QStringList{tr("Broker %1").arg(path.front())};
}

void ConfigurationPage::showResourceEditor(const QString& broker) {
    ConfigEditor*& editor = editors_[broker];
    if (!editor) {
        using Owner = api::ConfigResource;
        editor = new ConfigEditor(
            cluster_, {broker.isEmpty() ? Owner::all_brokers : Owner::broker, broker.toStdString()}, stack_);
        stack_->addWidget(editor);
    }
    stack_->setCurrentWidget(editor);
    brokerCombo_->setCurrentIndex(std::max(0, brokerCombo_->findData(broker)));
}

bool ConfigurationPage::find() {
    return static_cast<ConfigEditor*>(stack_->currentWidget())->find();
}

} // namespace ui
