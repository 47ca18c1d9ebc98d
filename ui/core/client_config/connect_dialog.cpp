#include "ui/core/client_config/connect_dialog.h"

#include "analysis/published_ports.h"
#include "api/client_config.h"
#include "api/commands/topic_commands.h"
#include "api/rows/schema_registry_row.h"
#include "ui/core/client_config/connect_snippets.h"
#include "ui/core/client_config/default_port.h"
#include "ui/core/client_config/host_ports.h"
#include "ui/core/editors/copy_field.h"
#include "ui/core/models/event_text.h"
#include "ui/core/models/problem_text.h"
#include "ui/core/models/security_text.h"
#include "ui/core/models/topic_rules.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/style/format.h"
#include "ui/core/widgets/layouts.h"

#include <QButtonGroup>
#include <QFileInfo>
#include <QScrollArea>
#include <QTabWidget>
#include <QUrl>
#include <algorithm>
#include <utility>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

/// The first non-internal topic, or an empty string.
QString firstTopic(const SessionBridge& bridge) {
    for (const auto& [key, row] : bridge.topics())
        if (!row.internal) return qt(key.name);
    return {};
}

bool usesScramLogin(api::ListenerKind kind) {
    return kind == api::ListenerKind::scram || kind == api::ListenerKind::sasl_plaintext;
}

QString titleOf(api::ClientLanguage language) {
    switch (language) {
    case api::ClientLanguage::java:
        return u"Java"_s;
    case api::ClientLanguage::librdkafka:
        return u"librdkafka"_s;
    case api::ClientLanguage::kcat:
        return u"kcat"_s;
    case api::ClientLanguage::python:
        return u"kafka-python"_s;
    case api::ClientLanguage::confluent:
        return u"confluent-kafka"_s;
    case api::ClientLanguage::node:
        return u"Node"_s;
    case api::ClientLanguage::go:
        return u"Go"_s;
    case api::ClientLanguage::spring:
        return u"Spring"_s;
    case api::ClientLanguage::dotnet:
        return u".NET"_s;
    }
    return {};
}

/// Prefers a URL on a host of `bootstrap`, which a client in a container can also reach.
std::string urlBeside(const QString& bootstrap, std::string url, const std::vector<std::string>& others) {
    for (const std::string& other : others)
        if (bootstrap.startsWith(QUrl(qt(other)).host() + u':')) url = other;
    return url;
}

api::RegistryAccess registryBeside(const QString& bootstrap, const api::ClusterRow& cluster,
                                   const api::ClientAccess& access = {}) {
    api::RegistryAccess registry = api::registry_access(cluster, access);
    registry.url =
        urlBeside(bootstrap, registry.url, cluster.features.get<api::SchemaRegistryRow>().other_urls);
    return registry;
}

QLabel* makeFieldCaption(const QString& text, QWidget* parent) {
    auto* caption = new QLabel(text, parent);
    caption->setWordWrap(true);
    style::styleLabel(caption, style::Text::caption, style::Tone::muted);
    return caption;
}

QWidget* makeScrollable(QWidget* content) {
    auto* area = new QScrollArea(content->parentWidget());
    area->setWidgetResizable(true);
    area->setFrameShape(QFrame::NoFrame);
    area->setFocusPolicy(Qt::NoFocus);
    area->setWidget(content);
    for (QWidget* ground : {content, area->viewport()}) ground->setAutoFillBackground(false);
    return area;
}

/// The field's parent widget also holds the caption.
CopyField* addServiceUrl(QBoxLayout* row, const QString& title, const QString& what, QWidget* dialog) {
    auto* box = new QWidget(dialog);
    auto* field = new CopyField(what, CopyField::Lines::one, box);
    auto* column = new QVBoxLayout(box);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(makeFieldCaption(title, box));
    column->addWidget(field);
    row->addWidget(box);
    return field;
}

QWidget* makeTab(const QString& note, CopyField* code, QWidget* parent) {
    auto* page = new QWidget(parent);
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(0, 12, 0, 0);
    column->setSpacing(8);
    column->addWidget(makeFieldCaption(note, page));
    column->addWidget(code, 1);
    return page;
}

} // namespace

ConnectDialog::ConnectDialog(ClusterContext& cluster, QWidget* parent) : ConnectDialog(cluster, {}, parent) {}

ConnectDialog::ConnectDialog(ClusterContext& cluster, const ConnectAs& as, QWidget* parent)
    : DialogFrame(tr("Connect a client to %1").arg(cluster.name()), {}, parent), cluster_(cluster) {
    setObjectName(u"connectDialog"_s);
    body().addWidget(buildListeners(as.listener));
    body().addWidget(buildCreateTopicRow());

    descriptionLabel_ = new QLabel(this);
    descriptionLabel_->setWordWrap(true);
    style::setTone(descriptionLabel_, style::Tone::muted);

    auto* settings = new QWidget(this);
    auto* fields = new QVBoxLayout(settings);
    fields->setContentsMargins(0, 0, 4, 0);
    fields->setSpacing(8);
    fields->addWidget(descriptionLabel_);
    fields->addWidget(buildIdentity(as));

    servers_ = addServiceUrl(fields, tr("Bootstrap servers"), tr("bootstrap servers"), this);
    servers_->setObjectName(u"bootstrap"_s);

    defaultPort_ = new QWidget(this); // The label also hides itself, so it needs a container.
    (new QVBoxLayout(defaultPort_))->addWidget(makeDefaultPortLabel(cluster, this));
    defaultPort_->layout()->setContentsMargins(0, 0, 0, 0);
    fields->addWidget(defaultPort_);

    registryUrl_ = addServiceUrl(fields, u"Schema Registry"_s, u"schema.registry.url"_s, this);
    for (const auto& [id, service] : serviceTexts()) {
        if (!service.urlTitle.isEmpty())
            serviceUrls_[id] = addServiceUrl(fields, service.urlTitle, service.urlName, this);
    }

    const bool network = cluster.bridge().cluster().security.plan.reach == api::ListenerReach::network;
    fromOutside_ = new QCheckBox(
        network ? tr("The client runs on another machine") : tr("The client runs in a container"), this);
    if (api::has_published_ports(cluster.bridge().cluster().security)) {
        fromOutside_->setText(tr("Use the container's published ports"));
        fromOutside_->setChecked(true);
    }
    fromOutside_->setObjectName(u"fromOutside"_s);
    connect(fromOutside_, &QCheckBox::toggled, this, &ConnectDialog::refresh);
    fields->addWidget(fromOutside_);
    fields->addWidget(fromOutsideNote_ = makeFieldCaption({}, this));
    fields->addStretch(1);

    tabs_ = new QTabWidget(this);
    tabs_->setUsesScrollButtons(false); // Every client stays in view, if need be with a shortened name.
    tabs_->setElideMode(Qt::ElideRight);
    tabs_->setDocumentMode(true);

    auto* sides = new QHBoxLayout;
    sides->setSpacing(16);
    sides->addWidget(makeScrollable(settings), 1);
    sides->addWidget(tabs_, 2);
    body().addLayout(sides, 1);

    resultLabel_ = addText({});
    testButton_ = addButton(tr("Test"), "tryConnection", [this] { testConnection(); });
    saveButton_ = addButton(tr("Save as file…"), "saveClientConfig", [this] { saveFiles(); });
    resizeInCharacters(132, 36);

    connect(&cluster_.bridge(), &SessionBridge::topicsChanged, this, &ConnectDialog::refresh);
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, &ConnectDialog::refresh);

    chooseListener();
    loadMechanisms();
}

void ConnectDialog::loadMechanisms() {
    const api::ListenerPlan& plan = cluster_.bridge().cluster().security.plan;
    if (!plan.scram && !plan.sasl_plaintext) return;

    cluster_.bridge().ask(api::DescribeUsers{}, this, [this](Reply<api::UsersResponse> reply) {
        sha256OnlyUsers_.clear();
        for (const api::User& user : reply->users) {
            if (!user.iterations.contains(api::ScramMechanism::sha_512)) sha256OnlyUsers_ << qt(user.name);
        }
        showSnippets();
    });
}

std::string ConnectDialog::mechanism() const {
    return sha256OnlyUsers_.contains(user_->text()) ? "SCRAM-SHA-256" : "SCRAM-SHA-512";
}

/// Builds the listener selector, which is hidden if there is only one listener.
QWidget* ConnectDialog::buildListeners(api::ListenerKind wanted) {
    auto* whole = new QWidget(this);
    auto* row = new QHBoxLayout(whole);
    row->setContentsMargins(0, 4, 0, 0);
    row->setSpacing(0);

    listeners_ = new QButtonGroup(this);
    const api::ListenerPlan& plan = cluster_.bridge().cluster().security.plan;
    int first = -1;
    for (const api::ListenerKind kind : api::listener_kinds) {
        if (!plan.is_open(kind)) continue;

        auto* button = new QPushButton(listenerTitle(kind), whole);
        button->setCheckable(true);
        style::setKind(button, "segment"_L1);

        listeners_->addButton(button, int(kind));
        row->addWidget(button);
        if (first < 0) first = int(kind);
    }
    row->addStretch(1);

    const int shown = plan.is_open(wanted) ? int(wanted) : first;
    if (QAbstractButton* button = listeners_->button(shown)) button->setChecked(true);
    whole->setVisible(listeners_->buttons().size() > 1);
    connect(listeners_, &QButtonGroup::idClicked, this, &ConnectDialog::chooseListener);
    return whole;
}

QWidget* ConnectDialog::buildIdentity(const ConnectAs& as) {
    auto* whole = new QWidget(this);

    const auto line = [&](const QString& name, const QString& text, QWidget* in) {
        auto* edit = new QLineEdit(text, in);
        edit->setAccessibleName(name);
        in->layout()->addWidget(makeFieldCaption(name, in));
        in->layout()->addWidget(edit);

        connect(edit, &QLineEdit::textChanged, this, &ConnectDialog::showSnippets);
        connect(edit, &QLineEdit::textChanged, this, [this] { setOptionalText(resultLabel_, {}); });
        return edit;
    };

    for (QWidget** part : {&login_, &certificateRow_}) {
        *part = new QWidget(whole);
        auto* lines = new QVBoxLayout(*part);
        lines->setContentsMargins(0, 0, 0, 0);
    }

    user_ = line(tr("User"), as.user, login_);
    connect(user_, &QLineEdit::editingFinished, this, &ConnectDialog::loadMechanisms);
    password_ = line(tr("Password (used only in this configuration)"), as.password, login_);

    certificate_ = line(tr("File with the client's certificate and key (PEM)"), {}, certificateRow_);
    auto* choose = new QPushButton(tr("Choose…"), certificateRow_);
    certificateRow_->layout()->addWidget(choose);
    connect(choose, &QPushButton::clicked, this, [this] {
        promptOpenPath(this, tr("The client's certificate and key"), {tr("PEM (*.pem)"), tr("All files (*)")},
                       [this](const QString& path) { certificate_->setText(path); });
    });

    auto* column = new QVBoxLayout(whole);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(login_);
    column->addWidget(certificateRow_);
    return whole;
}

QWidget* ConnectDialog::buildCreateTopicRow() {
    createTopicRow_ = new QWidget(this);
    createTopicLabel_ = new QLabel(createTopicRow_);
    createTopicLabel_->setWordWrap(true);

    createTopicButton_ = new QPushButton(createTopicRow_);
    createTopicButton_->setObjectName(u"createExample"_s);
    connect(createTopicButton_, &QPushButton::clicked, this, &ConnectDialog::createTopic);

    auto* row = new QHBoxLayout(createTopicRow_);
    row->setContentsMargins(0, 0, 0, 8);
    row->addWidget(createTopicLabel_, 1);
    row->addWidget(createTopicButton_);
    return createTopicRow_;
}

api::ListenerKind ConnectDialog::listener() const {
    return static_cast<api::ListenerKind>(std::max(0, listeners_->checkedId()));
}

QString ConnectDialog::bootstrap() const {
    const api::ClusterRow& row = cluster_.bridge().cluster();
    for (const api::ListenerRow& it : row.security.listeners) {
        if (it.kind == listener()) {
            return qt(fromOutside_->isChecked() && !it.public_bootstrap.empty() ? it.public_bootstrap
                                                                                : it.bootstrap);
        }
    }
    // The cluster's own address has the plaintext port, which no other listener must show.
    return listener() == api::ListenerKind::plaintext ? qt(row.bootstrap) : QString();
}

void ConnectDialog::chooseListener() {
    const api::ListenerKind kind = listener();
    const api::ClientCertificate certificate = cluster_.bridge().cluster().security.plan.certificate;
    descriptionLabel_->setText(
        kind == api::ListenerKind::plaintext
            ? tr("Any Kafka client on this machine can connect in plaintext. One bootstrap server is enough; "
                 "list them all so that a client can start while a broker is down.")
            : tr("This listener requires %1.").arg(listenerRequirements(kind, certificate)));

    defaultPort_->setVisible(kind == api::ListenerKind::plaintext);
    login_->setVisible(usesScramLogin(kind));
    certificateRow_->setVisible(kind == api::ListenerKind::tls &&
                                certificate != api::ClientCertificate::none);
    setOptionalText(resultLabel_, {});

    tabs_->clear(); // clear() does not delete the pages.
    for (CopyField* field : std::exchange(fields_, {})) field->parentWidget()->deleteLater();
    for (const Text& text : texts()) {
        fields_.push_back(new CopyField(text.client, CopyField::Lines::many, tabs_));
        tabs_->addTab(makeTab(text.note, fields_.back(), tabs_), text.client);
    }

    refresh();
}

std::vector<ConnectDialog::Text> ConnectDialog::texts() const {
    std::vector<Text> texts;
    const api::ListenerKind kind = listener();
    if (kind == api::ListenerKind::plaintext) {
        for (const Snippet& it :
             connectSnippets(bootstrap(), topic_, registryBeside(bootstrap(), cluster_.bridge().cluster())))
            texts.push_back({it.client, it.note, {}, it.code});
        return texts;
    }

    api::ClientAccess access;
    access.bootstrap = bootstrap().toStdString();
    access.encrypted = api::encrypts(kind);
    access.iam = kind == api::ListenerKind::iam;
    access.authority = cluster_.bridge().cluster().security.authority_file;
    if (!certificateRow_->isHidden()) access.certificate = expandUserPath(certificate_->text()).toStdString();

    if (usesScramLogin(kind)) {
        access.mechanism = mechanism();
        access.user = user_->text().isEmpty() ? "USER" : user_->text().toStdString();
        access.password = password_->text().isEmpty() ? "PASSWORD" : password_->text().toStdString();
    }
    access.registry = registryBeside(bootstrap(), cluster_.bridge().cluster(), access);

    for (const std::string_view word : api::client_languages()) {
        const api::ClientLanguage language = *api::client_language(word);
        const api::ClientConfig config = api::client_config(language, access);
        texts.push_back({titleOf(language), qt(config.file), qt(config.file), qt(config.text)});
    }
    return texts;
}

void ConnectDialog::refresh() {
    const SessionBridge& bridge = cluster_.bridge();
    const QString first = firstTopic(bridge);

    const bool examples = listener() == api::ListenerKind::plaintext;
    createTopicRow_->setVisible(examples && first.isEmpty());
    enableUnless(createTopicButton_, topicAdminDisabledReason(cluster_));

    if (!bridge.topics().contains({topic_.toStdString()})) topic_ = first.isEmpty() ? u"orders"_s : first;
    style::setTone(createTopicLabel_, style::Tone::muted);
    createTopicLabel_->setText(
        tr("This cluster has no topics yet. The examples use “%1”, so create it first.").arg(topic_));
    createTopicButton_->setText(tr("Create topic “%1”").arg(topic_));

    const bool reached =
        std::ranges::any_of(bridge.cluster().security.listeners, [this](const api::ListenerRow& it) {
            return it.kind == listener() && !it.public_bootstrap.empty();
        });
    enableUnless(fromOutside_, reached ? QString()
                                       : tr("This listener is reachable only from this machine. Change that "
                                            "under Security, Listeners."));

    QString warning = missingPortsWarning(bridge.cluster());
    if (warning.isEmpty() && api::encrypts(listener())) warning = authorityFileNote();
    fromOutsideNote_->setText(reached || !warning.isEmpty() ? warning : fromOutside_->toolTip());
    style::setTone(fromOutsideNote_, warning.isEmpty() ? style::Tone::muted : style::Tone::warning);

    servers_->setText(bootstrap());
    registryUrl_->setText(qt(registryBeside(bootstrap(), bridge.cluster()).url));
    registryUrl_->parentWidget()->setVisible(!registryUrl_->text().isEmpty());

    for (const auto& [id, field] : serviceUrls_) {
        const api::ServiceStatus service = bridge.cluster().features.status(id);
        field->setText(qt(urlBeside(bootstrap(), service.url, service.other_urls)));
        field->parentWidget()->setVisible(!field->text().isEmpty());
    }

    saveButton_->setVisible(!examples);
    testButton_->setVisible(listener() != api::ListenerKind::iam); // Only the client has the AWS credentials.
    showSnippets();
}

void ConnectDialog::showSnippets() {
    if (fields_.empty()) return;
    const std::vector<Text> all = texts();
    for (std::size_t i = 0; i < std::min(all.size(), fields_.size()); ++i) fields_[i]->setText(all[i].code);

    const bool unknown =
        usesScramLogin(listener()) && (user_->text().isEmpty() || password_->text().isEmpty());
    const QString reason = securityDisabledReason(cluster_, &api::SecurityCapabilities::trials);
    enableUnless(testButton_,
                 reason.isEmpty() && unknown ? tr("Enter the user name and password first.") : reason,
                 tr("Test the connection with these settings"));
}

void ConnectDialog::showMessage(const QString& message, bool good) {
    style::setTone(resultLabel_, good ? style::Tone::ok : style::Tone::bad);
    setOptionalText(resultLabel_, message);
}

void ConnectDialog::createTopic() {
    api::NewTopic command;
    command.name = topic_.toStdString();
    command.partitions = defaultPartitions(cluster_.bridge().brokers().size());

    createTopicButton_->setEnabled(false);
    cluster_.bridge().ask(api::CreateTopics{{command}}, this, [this](Reply<> reply) {
        createTopicButton_->setEnabled(true);
        if (!reply.failed()) return;

        createTopicLabel_->setText(reply.error());
        style::setTone(createTopicLabel_, style::Tone::bad);
    });
}

void ConnectDialog::saveFiles() {
    const std::vector<Text> all = texts();
    const int at = tabs_->currentIndex();
    if (at < 0 || at >= static_cast<int>(all.size())) return;

    const Text& text = all[static_cast<std::size_t>(at)];
    promptSavePath(this, tr("Save the configuration"), text.file, {tr("All files (*)")},
                   [this, code = text.code](const QString& path, const QString&) {
                       // The file may contain a password.
                       const QString failure = savePrivately(path, code.toUtf8());
                       const bool written = failure.isEmpty();
                       showMessage(written ? tr("Saved as %1.").arg(QFileInfo(path).fileName())
                                           : tr("%1 could not be written: %2").arg(path, failure),
                                   written);
                   });
}

void ConnectDialog::testConnection() {
    if (!certificateRow_->isHidden() && certificate_->text().trimmed().isEmpty() &&
        cluster_.bridge().cluster().security.plan.certificate == api::ClientCertificate::required) {
        return showMessage(
            tr("Choose the client certificate first. You can issue one under Security, Certificates."),
            false);
    }

    enableUnless(testButton_, tr("Connecting…"));

    api::TryConnection command;
    command.listener = listener();
    if (usesScramLogin(command.listener)) {
        command.mechanism = mechanism();
        command.user = user_->text().toStdString();
        command.password = password_->text().toStdString();
    }
    if (!certificateRow_->isHidden())
        command.certificate = expandUserPath(certificate_->text()).toStdString();

    cluster_.bridge().ask(std::move(command), this, [this](Reply<> reply) {
        showSnippets();
        showMessage(reply.failed() ? reply.error() : tr("Connection succeeded."), !reply.failed());
    });
}

} // namespace ui
