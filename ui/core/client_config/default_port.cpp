#include "ui/core/client_config/default_port.h"

#include "ui/core/client_config/host_ports.h"
#include "ui/core/panes/page_actions.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"

#include <QCoreApplication>
#include <QLabel>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

struct DefaultPort {
    Q_DECLARE_TR_FUNCTIONS(ui::DefaultPort)
};

QString defaultPortText(const api::DefaultPortRow& port) {
    if (!port.problem.empty())
        return DefaultPort::tr("This cluster cannot answer on localhost:9092. %1").arg(qt(port.problem));
    return DefaultPort::tr("This cluster also answers on localhost:9092, the default of most clients.");
}

} // namespace

QWidget* makeDefaultPortLabel(ClusterContext& cluster, QWidget* parent) {
    auto* label = new QLabel(parent);
    label->setObjectName(u"defaultPort"_s);
    label->setWordWrap(true);
    label->setTextFormat(Qt::PlainText);
    label->setFont(style::font(style::Text::caption));

    const auto refresh = [label, &cluster] {
        const api::DefaultPortRow& port = cluster.bridge().cluster().default_port;
        label->setVisible(port.listening || !port.problem.empty());
        label->setText(defaultPortText(port));
        style::setTone(label, port.problem.empty() ? style::Tone::muted : style::Tone::warning);
    };

    QObject::connect(&cluster.bridge(), &SessionBridge::clusterChanged, label, refresh);
    refresh();
    return label;
}

ActionInfo defaultPortAction() {
    const auto hasPort = [](const ClusterContext& cluster) {
        return cluster.bridge().cluster().default_port.chosen;
    };

    const auto toggle = [hasPort](ClusterContext* cluster, QWidget* window) {
        submitOrReport(*cluster, api::SetDefaultPort{!hasPort(*cluster)}, window);
    };

    const auto disabledReason = [](const ClusterContext*) {
        return isInBrowser() ? DefaultPort::tr("The container does not publish port 9092.") : QString();
    };

    return ActionInfo{
        .id = u"cluster.default_port"_s,
        .title = DefaultPort::tr("Answer on localhost:9092"),
        .menu = u"cluster"_s,
        .group = 2,
        .disabledReason = disabledReason,
        .run = toggle,
        .keywords = u"default port, bootstrap"_s,
        .offeredFor = OfferedFor::local,
        .isChecked = [hasPort](const ClusterContext* cluster) { return cluster && hasPort(*cluster); }};
}

} // namespace ui
