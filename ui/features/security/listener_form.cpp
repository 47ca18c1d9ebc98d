#include "ui/features/security/listener_form.h"

#include "analysis/published_ports.h"
#include "ui/core/models/security_text.h"
#include "ui/core/panes/page_parts.h"

#include <algorithm>

namespace ui {

using namespace Qt::StringLiterals;

ListenerForm::ListenerForm(QWidget* parent) : Card(parent), form_(new FormLayout) {
    auto* grid = new QGridLayout;
    body()->addLayout(grid);
    grid->setHorizontalSpacing(20);
    grid->setVerticalSpacing(5);
    grid->setColumnStretch(2, 1);

    int column = 0;
    for (const QString& title : {tr("Listener"), tr("Port"), tr("Clients need"), tr("State")})
        grid->addWidget(makeLabel(title, this, style::Text::strong, style::Tone::muted), 0, column++);

    const auto addRule = [this, grid] {
        auto* rule = new QFrame(this);
        rule->setProperty("rule", true);
        grid->addWidget(rule, grid->rowCount(), 0, 1, -1);
    };

    addRule();
    for (const api::ListenerKind kind : api::listener_kinds) {
        addListener(kind, *grid);
        addRule();
    }

    body()->addLayout(form_);
    certificate_ = new Choice(tr("Client certificates"),
                              {{tr("not requested"), int(api::ClientCertificate::none)},
                               {tr("accepted"), int(api::ClientCertificate::accepted)},
                               {tr("required"), int(api::ClientCertificate::required)}},
                              this);
    reach_ = withName(new Choice(tr("Reachable from"),
                                 Choice::numbered({tr("this machine only"), tr("also containers"),
                                                   tr("also the local network")}),
                                 this),
                      "reach");
    interBrokerTls_ = withName(new QCheckBox(tr("Inter-broker TLS"), this), "inClusterTls");

    const auto addSetting = [this](const QString& label, QWidget* field, const QString& text = {}) {
        QLabel* note = makeNote(text, this, style::Text::caption);
        note->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Preferred);
        field->setFixedWidth(fontMetrics().averageCharWidth() * 30);
        form_->add(label, field, {note});
        return note;
    };

    addSetting(certificate_->accessibleName(), certificate_, tr("Mutual TLS on the TLS listener."));
    reachNote_ = addSetting(reach_->accessibleName(), reach_);
    interBrokerNote_ = addSetting(tr("Between brokers"), interBrokerTls_);
    interBrokerTls_->setAccessibleName(interBrokerTls_->text());

    const auto edited = [this] {
        plan_.certificate = static_cast<api::ClientCertificate>(certificate_->number());
        plan_.reach = static_cast<api::ListenerReach>(reach_->number());
        plan_.in_cluster_tls = interBrokerTls_->isChecked();
        emit changed();
    };

    for (const Choice* choice : {certificate_, reach_}) connect(choice, &QComboBox::activated, this, edited);
    connect(interBrokerTls_, &QCheckBox::clicked, this, edited);
}

void ListenerForm::addListener(api::ListenerKind kind, QGridLayout& grid) {
    const Row& row =
        rows_[kind] = {new QCheckBox(listenerTitle(kind), this), makeLabel({}, this, style::Text::mono),
                       new ElidedLabel(this), makeSummary(this, style::Text::caption), new StatusPill(this)};
    row.open->setFont(style::font(style::Text::strong));
    row.open->setObjectName(u"listener.%1"_s.arg(int(kind)));
    row.state->setObjectName(u"listenerState.%1"_s.arg(int(kind)));

    auto* texts = new QVBoxLayout;
    texts->setSpacing(0);
    for (QLabel* label : {row.requirements, row.address}) texts->addWidget(label);

    const int line = grid.rowCount();
    grid.addWidget(row.open, line, 0);
    grid.addWidget(row.port, line, 1);
    grid.addLayout(texts, line, 2);
    grid.addWidget(row.state, line, 3);

    connect(row.open, &QCheckBox::clicked, this, [this, kind](bool open) {
        plan_.open(kind, open);
        if (kind == api::ListenerKind::tls && !open) plan_.certificate = api::ClientCertificate::none;
        emit changed();
    });
}

void ListenerForm::showListener(const api::ListenerRow& listener, const api::ListenerPlan& applied) {
    const Row& row = rows_.at(listener.kind);
    const bool open = plan_.is_open(listener.kind);
    const QString local = qt(listener.bootstrap), outside = qt(listener.public_bootstrap);

    row.open->setChecked(open);
    row.port->setText(listener.port == 0 ? QString(format::none) : format::id(listener.port));
    row.requirements->setText(listenerRequirements(listener.kind, plan_.certificate));
    for (QLabel* label : {row.port, row.requirements})
        style::setTone(label, open ? style::Tone::normal : style::Tone::muted);
    setOptionalText(row.address,
                    outside.isEmpty() ? local : tr("public: %1 · local: %2").arg(outside, local));

    const style::Colors& colors = style::colors();
    if (open != applied.is_open(listener.kind))
        row.state->set(open ? tr("On after Apply") : tr("Off after Apply"), colors.info);
    else if (local.isEmpty())
        row.state->set(open ? tr("Not listening") : tr("Off"), colors.neutral);
    else // During a rolling restart, some brokers keep a listener that was disabled.
        row.state->set(open ? tr("Listening") : tr("Still listening"), open ? colors.ok : colors.warning);
}

void ListenerForm::showReach(const api::SecurityRow& row) {
    reach_->setHidden(api::has_published_ports(row));
    if (reach_->isHidden()) {
        reachNote_->setText(tr("Other containers, and whoever reaches this container's published ports."));
        return style::setTone(reachNote_, style::Tone::warning);
    }

    const bool lacksAddress =
        plan_.reach == row.plan.reach && std::ranges::any_of(row.listeners, [&](const api::ListenerRow& it) {
            return row.plan.is_public(it.kind) && !it.bootstrap.empty() && it.public_bootstrap.empty();
        });
    const bool network = plan_.reach == api::ListenerReach::network;

    reach_->choose(int(plan_.reach));
    reachNote_->setText(lacksAddress
                            ? tr("This machine had no address on that network at startup. Restart the "
                                 "cluster when it has one.")
                        : network ? tr("Any host on this network can try passwords and flood the brokers. "
                                       "Authenticated clients are limited only by ACLs.")
                        : plan_.reach == api::ListenerReach::containers
                            ? tr("All containers on this machine can reach all enabled listeners. See Client "
                                 "configuration for the addresses.")
                            : tr("Applications in containers cannot connect to 127.x."));
    style::setTone(reachNote_, lacksAddress || network ? style::Tone::warning : style::Tone::muted);
}

void ListenerForm::set(const api::SecurityRow& row, const api::ListenerPlan& plan) {
    // On a shared address, each broker has other ports than the standard ones.
    const bool hasOtherPorts = std::ranges::any_of(row.listeners, [](const api::ListenerRow& it) {
        return !it.bootstrap.empty() && !it.bootstrap.ends_with(':' + std::to_string(it.port));
    });

    plan_ = plan;
    for (const api::ListenerKind kind : api::listener_kinds) {
        const auto listed = std::ranges::find(row.listeners, kind, &api::ListenerRow::kind);
        api::ListenerRow shown = listed == row.listeners.end() ? api::ListenerRow{.kind = kind} : *listed;
        if (hasOtherPorts) shown.port = 0;
        showListener(shown, row.plan);
    }

    showReach(row);
    form_->setFieldVisible(certificate_, plan.tls);
    certificate_->choose(int(plan.certificate));

    interBrokerTls_->setChecked(plan.in_cluster_tls);
    interBrokerNote_->setText(plan.in_cluster_tls ? tr("Nodes authenticate each other with certificates.")
                                                  : tr("Replication and election traffic is unencrypted."));
}

void ListenerForm::setReason(const QString& reason) {
    for (const auto& [kind, row] : rows_) enableUnless(row.open, reason);
    for (QWidget* field : QWidgetList{certificate_, reach_, interBrokerTls_}) enableUnless(field, reason);
}

} // namespace ui
