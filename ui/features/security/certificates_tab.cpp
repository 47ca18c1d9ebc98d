#include "ui/features/security/certificates_tab.h"

#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/form_dialog.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/widgets/copy_field.h"
#include "ui/features/security/certificate_dialog.h"
#include "ui/features/security/security_list.h"

#include <QDesktopServices>
#include <QUrl>
#include <algorithm>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 day_ms = 86'400'000;

struct CertificateOwner {
    QString text;
    int order = 0;
};

Line certificateLine(const api::Certificate& certificate, const CertificateOwner& owner, qint64 nowMs) {
    const QString until = QDateTime::fromMSecsSinceEpoch(certificate.until_ms).toString(u"yyyy-MM-dd"_s);
    const bool isValid = !certificate.revoked && certificate.from_ms <= nowMs && nowMs < certificate.until_ms;
    return {u"%1/%2"_s.arg(owner.order).arg(qt(certificate.serial)),
            {{owner.text, QString(QString::number(owner.order) + qt(certificate.subject)), {}},
             {qt(certificate.subject), {}, CertificatesTab::tr("Signed by %1").arg(qt(certificate.issuer))},
             {certificate.principal.empty() ? QString(format::none) : qt(certificate.principal),
              {},
              CertificatesTab::tr("The principal to use in ACLs")},
             {.text = validityText(certificate, nowMs),
              .order = qlonglong(certificate.until_ms),
              .toolTip = CertificatesTab::tr("Valid until %1").arg(until),
              .pill = isValid ? &style::colors().ok : &style::colors().bad},
             {qt(certificate.serial), {}, {}}}};
}

} // namespace

QString validityText(const api::Certificate& certificate, qint64 nowMs) {
    const qint64 days = std::abs(certificate.until_ms - nowMs) / day_ms;
    if (certificate.revoked) return CertificatesTab::tr("revoked");
    if (nowMs < certificate.from_ms) return CertificatesTab::tr("not valid yet");
    if (nowMs >= certificate.until_ms)
        return days == 0 ? CertificatesTab::tr("expired today")
                         : CertificatesTab::tr("expired %1 days ago").arg(days);
    return days == 0   ? CertificatesTab::tr("expires today")
           : days == 1 ? CertificatesTab::tr("for 1 more day")
                       : CertificatesTab::tr("for %1 more days").arg(format::number(days));
}

CertificatesTab::CertificatesTab(ClusterContext& cluster, QWidget* parent)
    : QWidget(parent), cluster_(cluster) {
    list_ = new SecurityList(
        cluster,
        {u"certificates"_s,
         tr("Certificates"),
         &api::SecurityCapabilities::certificates,
         {tr("No certificates yet"),
          tr("Certificates are created when you enable a TLS listener or issue one for a client."),
          tr("Issue certificate…")}},
        {{tr("Owner")}, {tr("Subject")}, {tr("Principal")}, {tr("Valid")}, {tr("Serial")}},
        [] { return api::DescribeCertificates{}; }, this);
    list_->poller().pollWhileStopped();
    QVBoxLayout* column = beginColumn(this);
    column->addWidget(list_, 1);
    auto* caption = makeLabel(tr("CA certificate"), this, style::Text::caption, style::Tone::muted);
    caPath_ = new CopyField(tr("CA certificate path"), CopyField::Lines::one, this);
    caPath_->setMinimumWidth(fontMetrics().averageCharWidth() * 30);
    import_ = new QPushButton(tr("Import CA…"), this);
    import_->setObjectName(u"importAuthority"_s);
    connect(import_, &QPushButton::clicked, this, &CertificatesTab::importAuthority);
    list_->bar().insertWidget(0, import_);
    caRow_ = new QWidget(this);
    auto* foot = new QHBoxLayout(caRow_);
    foot->setContentsMargins(0, 0, 0, 0);
    foot->addWidget(caption);
    foot->addWidget(caPath_, 1);
    column->addWidget(caRow_);
    renew_ = list_->addButton(tr("Renew…"), {}, [this] { renew(); });
    revoke_ = list_->addButton(tr("Revoke…"), {}, [this] { confirmRevoke(); });
    issue_ = list_->addButton(tr("Issue certificate…"), "primary"_L1, [this] { issue(); });
    issue_->setObjectName(u"issueCertificate"_s);
    connect(list_, &SecurityList::responseReceived, this, [this](const api::ResponseBody& response) {
        if (const auto* result = response.get_if<api::CertificatesResponse>()) show(*result);
    });
    connect(list_, &SecurityList::changed, this, &CertificatesTab::refresh);
    refresh();
}

void CertificatesTab::show(const api::CertificatesResponse& response) {
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    issued_ = response.issued;
    std::vector<Line> lines;
    renewCommands_.clear();
    if (response.authority)
        renewCommands_[lines.emplace_back(certificateLine(*response.authority, {tr("CA"), 0}, now)).key] = {};
    for (const api::Certificate& it : response.brokers) {
        const auto& broker = it.imported_for;
        Line& line = lines.emplace_back(certificateLine(
            it,
            broker ? CertificateOwner{tr("broker %1").arg(*broker), 1} : CertificateOwner{tr("cluster"), 3},
            now));
        if (broker) renewCommands_[line.key += u"/%1"_s.arg(*broker)] = {broker}; // Brokers may share one.
        for (const api::CertificateIssue& certificateIssue :
             cluster_.bridge().cluster().security.certificate_issues)
            if (certificateIssue.broker == broker &&
                certificateIssue.kind == api::CertificateIssue::Kind::wrong_address)
                line.cells[3] = {
                    .text = tr("wrong address: renew"), .order = 0, .pill = &style::colors().bad};
    }
    for (const api::Certificate& it : response.issued)
        lines.push_back(certificateLine(it, {tr("client"), 2}, now));
    list_->set(std::move(lines));
}

const api::Certificate* CertificatesTab::current() const {
    const QString key = list_->currentKey();
    const auto found = std::ranges::find_if(
        issued_, [&](const api::Certificate& it) { return key == u"2/"_s + qt(it.serial); });
    return found == issued_.end() ? nullptr : &*found;
}

void CertificatesTab::refresh() {
    if (!issue_) return;
    const QString file = qt(cluster_.bridge().cluster().security.authority_file);
    caPath_->setText(file);
    caRow_->setVisible(!file.isEmpty());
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

void CertificatesTab::showWrittenFiles(const api::FilesResponse& files, const QString& message) {
    list_->poller().poll();
    QStringList names;
    for (const std::string& name : files.files) names << qt(name);
    const QString folder = qt(files.folder);
    list_->banner().showMessage(Banner::Kind::info, message.arg(names.join(u", "_s), folder),
                                tr("Open folder"),
                                [folder] { QDesktopServices::openUrl(QUrl::fromLocalFile(folder)); });
}

void CertificatesTab::showReplaced() {
    list_->poller().poll();
    list_->banner().showMessage(
        Banner::Kind::info,
        cluster_.isRunning() ? tr("Certificate replaced.")
                             : tr("Certificate replaced. Nodes get their certificates at the next start."));
}

void CertificatesTab::issue() {
    if (!list_->disabledReason().isEmpty()) return;
    auto* dialog = new CertificateDialog(cluster_, std::nullopt, window());
    connect(dialog, &CertificateDialog::written, this,
            [this](const api::FilesResponse& files) { showWrittenFiles(files, tr("Wrote %1 to %2.")); });
    openDialog(cluster_, dialog);
}

void CertificatesTab::importAuthority() {
    auto* dialog = new FormDialog(cluster_, tr("Import a certificate authority"),
                                  tr("Brokers get new certificates immediately. All clients must trust the "
                                     "new CA, and previously issued certificates become invalid."),
                                  window());
    const QLineEdit* certificate = dialog->addFile(tr("Certificate (PEM)"));
    const QLineEdit* key = dialog->addFile(tr("Private key (PEM)"));
    connect(dialog, &QDialog::accepted, this, &CertificatesTab::showReplaced);
    dialog->openWithCommand(tr("Import"), "danger"_L1, [certificate, key] {
        return api::ImportCa{certificate->text().toStdString(), key->text().toStdString()};
    });
}

void CertificatesTab::confirmReset(api::ResetCertificate command) {
    auto* dialog =
        command.broker
            ? new FormDialog(cluster_, tr("Renew the certificate of broker %1?").arg(*command.broker),
                             tr("The imported certificate is replaced by one signed by the cluster's CA."),
                             window())
            : new FormDialog(cluster_, tr("Create a new certificate authority?"),
                             tr("Brokers get new certificates immediately. All clients must trust the new "
                                "CA, and previously issued certificates become invalid."),
                             window());
    connect(dialog, &QDialog::accepted, this, &CertificatesTab::showReplaced);
    dialog->openWithCommand(command.broker ? tr("Renew") : tr("Replace CA"), "danger"_L1,
                            [command] { return command; });
}

void CertificatesTab::renew() {
    if (const auto reset = renewCommands_.find(list_->currentKey()); reset != renewCommands_.end())
        return confirmReset(reset->second);
    const api::Certificate* it = current();
    if (!it) return;
    auto* dialog = new CertificateDialog(cluster_, *it, window());
    connect(dialog, &CertificateDialog::written, this, [this](const api::FilesResponse& files) {
        showWrittenFiles(files, tr("Wrote the renewed %1 to %2."));
    });
    openDialog(cluster_, dialog);
}

void CertificatesTab::confirmRevoke() {
    const api::Certificate* it = current();
    if (!it) return;
    auto* dialog = new QDialog(window());
    QString what =
        tr("Brokers will reject this certificate. This cannot be undone, but you can issue a new one.");
    what += u' ' + tr("Existing connections stay open until the brokers restart or an ACL denies them.");
    if (std::ranges::any_of(issued_, [it](const api::Certificate& other) {
            return &other != it && other.subject == it->subject && !other.revoked;
        }))
        what += u' ' + tr("Another certificate with this subject, possibly with the same key, stays valid.");
    beginDialog(dialog, tr("Revoke the certificate of %1?").arg(qt(it->subject)), what);
    endDialog(dialog, tr("Revoke"), "danger"_L1,
              [this, dialog, serial = it->serial, subjectName = qt(it->subject)] {
                  dialog->accept();
                  list_->submit(api::RevokeCertificate{serial},
                                tr("Revoked the certificate of %1.").arg(subjectName));
              });
    openDialog(cluster_, dialog);
}

} // namespace ui
