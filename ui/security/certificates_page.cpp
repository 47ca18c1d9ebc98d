#include "ui/security/certificates_page.h"

#include "ui/core/bridge/clock.h"
#include "ui/core/client_config/host_ports.h"
#include "ui/core/editors/copy_field.h"
#include "ui/core/panes/dialog_frame.h"
#include "ui/core/panes/page_parts.h"
#include "ui/security/keys_panel.h"
#include "ui/security/password.h"
#include "ui/security/security_list.h"

#include <QDesktopServices>
#include <QDir>
#include <QUrl>
#include <algorithm>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

enum class CertificateColumn { owner, subject, principal, valid, serial };

constexpr qint64 day_ms = 86'400'000;

/// In display order.
enum class CertificateOwner { authority, broker, client, cluster };

struct CertificateKey {
    CertificateOwner owner = CertificateOwner::client;
    std::string serial;
    std::optional<std::int32_t> broker; ///< Brokers may share an imported certificate.
    std::strong_ordering operator<=>(const CertificateKey&) const = default;
};

bool hasWrongAddress(const api::Certificate& certificate, const std::vector<api::CertificateIssue>& issues) {
    return std::ranges::any_of(issues, [&](const api::CertificateIssue& issue) {
        return issue.broker == certificate.imported_for &&
               issue.kind == api::CertificateIssue::Kind::wrong_address;
    });
}

Line certificateLine(const api::Certificate& certificate, CertificateOwner owner, const QString& ownerText,
                     qint64 nowMs) {
    const QString until = QDateTime::fromMSecsSinceEpoch(certificate.until_ms).toString(u"yyyy-MM-dd"_s);
    const bool isValid = !certificate.revoked && certificate.from_ms <= nowMs && nowMs < certificate.until_ms;

    Line line(RowKey::of(CertificateKey{owner, certificate.serial, certificate.imported_for}));
    line[CertificateColumn::owner] = {
        ownerText, QString(QString::number(static_cast<int>(owner)) + qt(certificate.subject))};
    line[CertificateColumn::subject] = {
        qt(certificate.subject), {}, CertificatesPage::tr("Signed by %1").arg(qt(certificate.issuer))};
    line[CertificateColumn::principal] = {certificate.principal.empty() ? QString(format::none)
                                                                        : qt(certificate.principal),
                                          {},
                                          CertificatesPage::tr("The principal to use in ACLs")};
    line[CertificateColumn::valid] = {.text = validityText(certificate, nowMs),
                                      .order = qlonglong(certificate.until_ms),
                                      .toolTip = CertificatesPage::tr("Valid until %1").arg(until),
                                      .pill = isValid ? nullptr : &style::colors().bad};
    line[CertificateColumn::serial] = {qt(certificate.serial)};
    return line;
}

} // namespace

QString validityText(const api::Certificate& certificate, qint64 nowMs) {
    const qint64 days = std::abs(certificate.until_ms - nowMs) / day_ms;
    if (certificate.revoked) return CertificatesPage::tr("revoked");
    if (nowMs < certificate.from_ms) return CertificatesPage::tr("not valid yet");

    if (nowMs >= certificate.until_ms) {
        return days == 0
                   ? CertificatesPage::tr("expired today")
                   : CertificatesPage::tr("expired %1 day(s) ago", nullptr, format::plural(days)).arg(days);
    }
    return days == 0 ? CertificatesPage::tr("expires today")
                     : CertificatesPage::tr("for %1 more day(s)", nullptr, format::plural(days))
                           .arg(format::number(days));
}

CertificatesPage::CertificatesPage(ClusterContext& cluster, QWidget* parent)
    : Page(parent), cluster_(cluster) {
    list_ = new SecurityList(
        cluster,
        {u"certificates"_s,
         tr("Certificates"),
         &api::SecurityCapabilities::certificates,
         {tr("No certificates yet"),
          tr("Certificates are created when you enable a TLS listener or issue one for a client."),
          {}}},
        {{CertificateColumn::owner, tr("Owner")},
         {CertificateColumn::subject, tr("Subject")},
         {CertificateColumn::principal, tr("Principal")},
         {CertificateColumn::valid, tr("Valid")},
         {CertificateColumn::serial, tr("Serial")}},
        [] { return api::DescribeCertificates{}; }, this);
    list_->poller().pollWhileStopped();

    QVBoxLayout* column = beginColumn(this);
    column->addWidget(list_, 1);

    column->addWidget(new KeysPanel(cluster, this));
    list_->table().setOptionalColumns({CertificateColumn::serial, CertificateColumn::principal});

    caPath_ = new CopyField(tr("CA certificate path"), CopyField::Lines::one, this);
    caRow_ = new QWidget(this);
    auto* row = new QHBoxLayout(caRow_);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(makeLabel(tr("CA certificate"), this, style::Text::strong));
    row->addWidget(caPath_, 1);
    list_->bar().insertWidget(0, caRow_, 9);

    renew_ = makeButton(tr("Renew…"), "renewCertificate", this, [this] { renew(); });
    revoke_ = makeButton(tr("Revoke…"), "revokeCertificate", this, [this] { confirmRevoke(); });
    inspector_ = list_->addInspector();
    inspector_->addActions({renew_, revoke_});

    import_ = list_->addButton(tr("Import CA…"), {}, [this] { importAuthority(); });
    import_->setObjectName(u"importAuthority"_s);
    issue_ = list_->addButton(tr("Issue certificate…"), "primary"_L1, [this] { issue(); });
    issue_->setObjectName(u"issueCertificate"_s);

    connect(list_, &SecurityList::responseReceived, this, [this](Reply<api::CertificatesResponse> reply) {
        if (reply) show(*reply);
    });
    connect(list_, &SecurityList::changed, this, &CertificatesPage::refresh);
    refresh();
}

void CertificatesPage::show(const api::CertificatesResponse& response) {
    const qint64 now = wallMs();
    issued_ = response.issued;
    renewCommands_.clear();

    std::vector<Line> lines;
    if (response.authority) {
        Line line = certificateLine(*response.authority, CertificateOwner::authority, tr("CA"), now);
        renewCommands_[line.key] = {};
        lines.push_back(std::move(line));
    }

    for (const api::Certificate& certificate : response.brokers) {
        const auto& broker = certificate.imported_for;
        const CertificateOwner owner = broker ? CertificateOwner::broker : CertificateOwner::cluster;
        const QString ownerText = broker ? tr("broker %1").arg(*broker) : tr("cluster");

        Line line = certificateLine(certificate, owner, ownerText, now);
        if (hasWrongAddress(certificate, cluster_.bridge().cluster().security.certificate_issues)) {
            line[CertificateColumn::valid] = {
                .text = tr("wrong address: renew"), .order = 0, .pill = &style::colors().bad};
        }
        if (broker) renewCommands_[line.key] = {broker};
        lines.push_back(std::move(line));
    }

    for (const api::Certificate& certificate : response.issued) {
        lines.push_back(certificateLine(certificate, CertificateOwner::client, tr("client"), now));
    }

    list_->set(std::move(lines));
}

const api::Certificate* CertificatesPage::current() const {
    const auto key = list_->currentKey().as<CertificateKey>();
    if (!key || key->owner != CertificateOwner::client) return nullptr;

    const auto found = std::ranges::find(issued_, key->serial, &api::Certificate::serial);
    return found == issued_.end() ? nullptr : &*found;
}

void CertificatesPage::showSelected() {
    const QModelIndex row = list_->table().currentIndex();
    const auto text = [&](CertificateColumn column, int role = Qt::DisplayRole) {
        return row.siblingAtColumn(int(column)).data(role).toString();
    };

    const QStringList facts{text(CertificateColumn::valid, Qt::ToolTipRole),
                            text(CertificateColumn::subject, Qt::ToolTipRole),
                            tr("Principal: %1").arg(text(CertificateColumn::principal)),
                            tr("Serial: %1").arg(text(CertificateColumn::serial))};
    inspector_->setHeading(text(CertificateColumn::subject), facts.join(u'\n').trimmed());
}

void CertificatesPage::refresh() {
    if (!issue_) return;

    const QString file = qt(cluster_.bridge().cluster().security.authority_file);
    caPath_->setText(file);
    caRow_->setVisible(!file.isEmpty());

    showSelected();

    const api::Certificate* it = current();
    const bool other = !it && !list_->currentKey().isEmpty();
    const QString own = other ? tr("The cluster manages this certificate automatically.") : QString();
    const QString over = it && it->revoked ? tr("The certificate is revoked. Issue a new one.") : own;

    if (renewCommands_.contains(list_->currentKey()))
        list_->enable(renew_, true, tr("Replace it with a newly generated certificate"));
    else
        list_->enable(renew_, true, tr("Extend the validity and keep the key"), over);
    list_->enable(revoke_, true, tr("Make brokers reject this certificate"), over);

    list_->enable(import_, false, tr("Replace the cluster's CA with your own"));
    list_->enable(issue_, false, tr("Create a client certificate for mTLS"));
}

void CertificatesPage::showWrittenFiles(const api::FilesResponse& files, const QString& message) {
    list_->poller().poll();
    const QStringList names = toStringList(files.files);
    const QString folder = qt(files.folder);
    list_->banner().showMessage(Banner::Kind::info, message.arg(names.join(u", "_s), folder),
                                tr("Open folder"),
                                [folder] { QDesktopServices::openUrl(QUrl::fromLocalFile(folder)); });
}

void CertificatesPage::showReplaced() {
    list_->poller().poll();
    list_->banner().showMessage(
        Banner::Kind::info,
        cluster_.isRunning() ? tr("Certificate replaced.")
                             : tr("Certificate replaced. Nodes get their certificates at the next start."));
}

void CertificatesPage::issue() {
    if (list_->disabledReason().isEmpty()) promptCertificate(std::nullopt);
}

void CertificatesPage::promptCertificate(const std::optional<api::Certificate>& renewed) {
    auto* dialog = new DialogFrame(
        renewed ? tr("Renew the certificate of %1").arg(qt(renewed->subject)) : tr("Issue certificate"),
        renewed ? tr("The private key is unchanged. Replace the certificate file on the client.")
                : tr("For mutual TLS (mTLS) client authentication. The private key is written to the folder "
                     "and stored nowhere else."),
        window());

    FormLayout& form = dialog->form();
    QLineEdit* name = form.addLine(tr("Name"), {}, tr("order-service, or CN=order-service,O=Acme"));
    form.require(name, tr("Type a name."));
    form.setFieldVisible(name, !renewed);
    const auto subject = [name] {
        const QString typed = name->text().trimmed();
        return typed.isEmpty() || typed.contains(u'=') ? typed : u"CN="_s + typed;
    };

    const QSpinBox* days = form.addNumber(tr("Valid for"), {1, 3650}, 365, tr(" days"));
    QLineEdit* folder = form.addPath(
        tr("Folder"), FormLayout::Path::folder,
        (isInBrowser() ? QDir::current() : QDir::home()).filePath(cluster_.name() + u"-client"_s));
    form.addRule(folder, [folder] {
        return QDir::isAbsolutePath(expandUserPath(folder->text())) ? QString() : tr("Choose a folder.");
    });

    const QCheckBox* pkcs12 = form.addCheck(tr("Also write PKCS12 files for Java"));
    QLineEdit* password = form.addLine(tr("PKCS12 password"), makePassword());
    password->setFont(style::font(style::Text::mono));
    form.addRule(password, [password] {
        return password->text().size() < 6 ? tr("Java requires at least 6 characters.") : QString();
    });

    form.onChange([=, &form] {
        form.setFieldVisible(password, pkcs12->isChecked());
        form.setHint(name, subject().isEmpty() ? tr("The subject is the principal in ACLs.")
                                               : tr("Principal in ACLs: User:%1").arg(subject()));
    });

    connect(this, &QObject::destroyed, dialog, &QObject::deleteLater);
    dialog->openWithAction(cluster_, renewed ? tr("Renew") : tr("Issue certificate"), [=, this] {
        const std::string path = expandUserPath(folder->text()).toStdString();
        const std::string secret = pkcs12->isChecked() ? password->text().toStdString() : std::string();

        const auto showFiles = [self = QPointer(this), renewed](Reply<api::FilesResponse> reply) {
            if (!reply || !self) return;
            self->showWrittenFiles(*reply,
                                   renewed ? tr("Wrote the renewed %1 to %2.") : tr("Wrote %1 to %2."));
        };

        if (renewed) {
            const api::RenewCertificate renewal{renewed->serial, days->value(), path, secret};
            dialog->run(cluster_, renewal, showFiles);
        } else {
            const api::IssueCertificate issue{subject().toStdString(), days->value(), path, secret};
            dialog->run(cluster_, issue, showFiles);
        }
    });
}

void CertificatesPage::importAuthority() {
    auto* dialog = new DialogFrame(tr("Import a certificate authority"),
                                   tr("Brokers get new certificates immediately. All clients must trust the "
                                      "new CA, and previously issued certificates become invalid."),
                                   window());

    QLineEdit* certificate = dialog->form().addPath(tr("Certificate (PEM)"), FormLayout::Path::file);
    QLineEdit* key = dialog->form().addPath(tr("Private key (PEM)"), FormLayout::Path::file);
    for (QLineEdit* path : {certificate, key}) dialog->form().require(path, tr("Choose both files."));

    connect(dialog, &QDialog::accepted, this, &CertificatesPage::showReplaced);
    dialog->openWithCommand(
        cluster_, tr("Import"),
        [certificate, key] {
            return api::ImportCa{expandUserPath(certificate->text()).toStdString(),
                                 expandUserPath(key->text()).toStdString()};
        },
        DialogFrame::danger);
}

void CertificatesPage::confirmReset(api::ResetCertificate command) {
    auto* dialog =
        command.broker
            ? new DialogFrame(tr("Renew the certificate of broker %1?").arg(*command.broker),
                              tr("The imported certificate is replaced by one signed by the cluster's CA."),
                              window())
            : new DialogFrame(tr("Create a new certificate authority?"),
                              tr("Brokers get new certificates immediately. All clients must trust the new "
                                 "CA, and previously issued certificates become invalid."),
                              window());

    connect(dialog, &QDialog::accepted, this, &CertificatesPage::showReplaced);
    dialog->openWithCommand(
        cluster_, command.broker ? tr("Renew") : tr("Replace CA"), [command] { return command; },
        DialogFrame::danger);
}

void CertificatesPage::renew() {
    if (const auto reset = renewCommands_.find(list_->currentKey()); reset != renewCommands_.end())
        return confirmReset(reset->second);
    if (const api::Certificate* it = current()) promptCertificate(*it);
}

void CertificatesPage::confirmRevoke() {
    const api::Certificate* it = current();
    if (!it) return;

    QString what =
        tr("Brokers will reject this certificate. This cannot be undone, but you can issue a new one.");
    what += u' ' + tr("Existing connections stay open until the brokers restart or an ACL denies them.");
    if (std::ranges::any_of(issued_, [it](const api::Certificate& other) {
            return &other != it && other.subject == it->subject && !other.revoked;
        }))
        what += u' ' + tr("Another certificate with this subject, possibly with the same key, stays valid.");

    confirmAction(cluster_, this, tr("Revoke the certificate of %1?").arg(qt(it->subject)), what,
                  tr("Revoke"), DialogFrame::danger,
                  [this, serial = it->serial, subjectName = qt(it->subject)] {
                      list_->submit(api::RevokeCertificate{serial},
                                    tr("Revoked the certificate of %1.").arg(subjectName));
                  });
}

} // namespace ui
