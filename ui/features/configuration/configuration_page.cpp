#include "ui/features/configuration/configuration_page.h"

#include "ui/features/configuration/config_editor.h"

#include <QComboBox>
#include <QStackedWidget>

namespace ui {

using namespace Qt::StringLiterals;

ConfigurationPage::ConfigurationPage(ClusterContext& cluster, QWidget* parent)
    : Page(parent), cluster_(cluster) {
    auto* what = makeSummary(this);
    what->setText(tr("Broker settings. Topic settings are on the topic’s page"));

    brokerCombo_ = new Choice(tr("Configuration scope"), {}, this);
    connect(brokerCombo_, &QComboBox::activated, this, [this] {
        const QString broker = brokerCombo_->currentData().toString();
        cluster_.go(u"configuration"_s, broker.isEmpty() ? QStringList() : QStringList{broker});
    });

    beginPage(this, tr("Configuration"), {what}, {brokerCombo_})
        ->addWidget(stack_ = new QStackedWidget(this), 1);

    connect(&cluster_.bridge(), &SessionBridge::brokersChanged, this, &ConfigurationPage::listBrokers);

    listBrokers();
    showResourceEditor({});
}

void ConfigurationPage::listBrokers() {
    Choice::Items items{{tr("All brokers"), QString()}};
    for (const auto& [key, row] : cluster_.bridge().brokers()) {
        items.emplaceBack(row.az.empty() ? tr("Broker %1").arg(key.id)
                                         : tr("Broker %1 · AZ %2").arg(key.id).arg(qt(row.az)),
                          QString::number(key.id));
    }
    brokerCombo_->setItems(items);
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

} // namespace ui
