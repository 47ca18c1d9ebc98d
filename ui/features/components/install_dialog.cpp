#include "ui/features/components/install_dialog.h"

#include "ui/core/panes/dialogs.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"
#include "ui/features/components/component_monitor.h"

#include <QCoreApplication>
#include <QDialog>
#include <QFormLayout>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

class InstallDialog : public QDialog {
    Q_DECLARE_TR_FUNCTIONS(ui::InstallDialog)
public:
    InstallDialog(AccountLink& account, const QString& component, const QString& purpose, QWidget* parent);
    /// Also cancels the installation.
    void reject() override;

private:
    void install();
    void showComponent();
    void showStatus(const QString& text, style::Tone tone);

    AccountLink& account_;
    ComponentMonitor& monitor_;
    QString component_;
    QString refusal_;         ///< Why InstallComponent failed.
    bool requesting_ = false; ///< InstallComponent has not responded yet.
    QLabel *summary_, *program_, *licence_, *size_, *status_;
    QProgressBar* progress_;
    QPushButton* install_;
};

InstallDialog::InstallDialog(AccountLink& account, const QString& component, const QString& purpose,
                             QWidget* parent)
    : QDialog(parent), account_(account), monitor_(ComponentMonitor::of(account)), component_(component) {
    setObjectName(u"installComponent"_s);
    setMinimumWidth(fontMetrics().averageCharWidth() * 72);
    QVBoxLayout* column = beginDialog(this, tr("Install %1?").arg(component), purpose);
    column->addWidget(summary_ = new QLabel(this));
    auto* facts = new QFormLayout;
    facts->setHorizontalSpacing(16);
    facts->addRow(tr("Program"), program_ = new QLabel(this));
    facts->addRow(tr("Licence"), licence_ = new QLabel(this));
    facts->addRow(tr("Size"), size_ = new QLabel(this));
    column->addLayout(facts);
    auto* note =
        new QLabel(tr("Riparium downloads this version into your cache folder and verifies its "
                      "checksums. It needs no root, and you can remove it under Edit > Preferences."),
                   this);
    style::setTone(note, style::Tone::muted);
    column->addWidget(note);
    column->addWidget(progress_ = new QProgressBar(this));
    progress_->setTextVisible(false);
    progress_->setAccessibleName(tr("Installation progress"));
    progress_->hide();
    column->addWidget(status_ = new QLabel(this));
    status_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    for (QLabel* label : {summary_, licence_, note, status_}) label->setWordWrap(true);
    column->addStretch();
    install_ = endDialog(this, tr("Download and install"), "primary"_L1, [this] { install(); });
    install_->setObjectName(u"confirmInstall"_s);
    install_->setEnabled(false); // Until the size and the licence are shown.
    connect(&monitor_, &ComponentMonitor::updated, this, &InstallDialog::showComponent);
    monitor_.refresh();
}

void InstallDialog::install() {
    install_->setEnabled(false);
    requesting_ = true;
    const auto responded = [this](const QString& refusal) {
        requesting_ = false;
        refusal_ = refusal;
        monitor_.refresh();
    };
    account_.call(
        aws::riparium::InstallComponent{component_.toStdString()}, this,
        [responded](const auto&) { responded({}); }, responded);
}

void InstallDialog::reject() {
    if (requesting_ || progress_->isVisible())
        account_.call(aws::riparium::CancelComponentInstall{component_.toStdString()}, &monitor_,
                      [&monitor = monitor_](const auto&) { monitor.refresh(); });
    QDialog::reject();
}

void InstallDialog::showComponent() {
    if (!isVisible()) return;
    const ComponentStatus* it = monitor_.find(component_);
    if (!it) return showStatus(monitor_.failure(), style::Tone::bad);
    if (isInstalled(*it)) return accept();
    summary_->setText(qt(*it->summary));
    program_->setText(qt(*it->program) + u' ' + qt(*it->version));
    licence_->setText(qt(*it->licence));
    size_->setText(tr("%1 to download, %2 on disk")
                       .arg(format::bytes(*it->download_bytes), format::bytes(*it->installed_bytes)));
    const bool installing = requesting_ || isInstalling(*it);
    const QString error = refusal_.isEmpty() ? qt(*it->error) : refusal_;
    progress_->setVisible(installing);
    progress_->setValue(qRound(*it->fraction * 100));
    install_->setEnabled(!installing);
    if (!installing && !error.isEmpty()) install_->setText(tr("Retry"));
    showStatus(installing ? qt(*it->step) : error, installing ? style::Tone::muted : style::Tone::bad);
}

void InstallDialog::showStatus(const QString& text, style::Tone tone) {
    status_->setText(text);
    style::setTone(status_, tone);
    layout()->activate();
    resize(width(), std::max(height(), heightForWidth(width())));
}

} // namespace

void promptInstall(AccountLink& account, QWidget* owner, const QString& component, const QString& purpose,
                   std::function<void()> then) {
    auto* dialog = new InstallDialog(account, component, purpose, owner->window());
    if (then) QObject::connect(dialog, &QDialog::accepted, owner, std::move(then));
    QObject::connect(owner, &QObject::destroyed, dialog, &QObject::deleteLater);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->open();
}

void describeUpstream(AccountLink& account, QObject* context, std::function<void(const UpstreamStatus&)> done,
                      AccountLink::Failed failed) {
    const auto described = [done = std::move(done)](const aws::riparium::GetAccount::Response& response) {
        const QString url = qt(*response.upstream->url);
        done({.url = url, .needsInstall = url.isEmpty() && !*response.upstream->available});
    };
    account.call(aws::riparium::GetAccount{}, context, described, std::move(failed));
}

} // namespace ui
