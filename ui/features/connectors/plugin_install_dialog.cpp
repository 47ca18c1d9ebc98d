#include "ui/features/connectors/plugin_install_dialog.h"

#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/poller.h"
#include "ui/core/style/format.h"
#include "ui/features/connectors/connector_requests.h"
#include "ui/features/connectors/tab_parts.h"
#include "ui/features/migration/dialog_parts.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QFormLayout>
#include <QLineEdit>
#include <QProgressBar>
#include <algorithm>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

class PluginInstallDialog : public QDialog {
    Q_DECLARE_TR_FUNCTIONS(ui::PluginInstallDialog)
public:
    PluginInstallDialog(ClusterContext& cluster, const api::PluginPackage& package, QWidget* parent);
    void reject() override;

private:
    QVBoxLayout* describePackage(const api::PluginPackage& package);
    QVBoxLayout* askForSource();
    void install();
    void showStatus(bool installing, const QString& text);

    ClusterContext& cluster_;
    QString name_;
    bool installing_ = false;
    QLineEdit* source_ = nullptr; ///< Null for a package of the catalogue.
    QProgressBar* progress_;
    QLabel* status_;
    QPushButton* install_;
    Poller* poller_;
};

PluginInstallDialog::PluginInstallDialog(ClusterContext& cluster, const api::PluginPackage& package,
                                         QWidget* parent)
    : QDialog(parent), cluster_(cluster), name_(qt(package.name)) {
    setObjectName(u"pluginInstall"_s);
    setMinimumWidth(fontMetrics().averageCharWidth() * 76);
    QVBoxLayout* column = name_.isEmpty() ? askForSource() : describePackage(package);
    column->addWidget(progress_ = new QProgressBar(this));
    progress_->setTextVisible(false);
    progress_->setAccessibleName(tr("Installation progress"));
    progress_->hide();
    column->addWidget(status_ = makePlainLabel("installStatus", style::Tone::muted, this));
    column->addStretch();
    install_ = endDialog(this, source_ ? tr("Install") : tr("Download and install"), "primary"_L1,
                         [this] { install(); });
    install_->setObjectName(u"confirmInstall"_s);
    poller_ = new Poller(cluster, *this, [this]() -> std::optional<api::Command> {
        if (!installing_) return std::nullopt;
        return api::ListPluginPackages{};
    });
    poller_->pollWhileStopped();
    poller_->setInterval(std::chrono::milliseconds(300));
    connect(poller_, &Poller::responseReceived, this, [this](const api::ResponseBody& response) {
        const auto* listed = response.get_if<api::PluginPackagesResponse>();
        if (!listed || !installing_) return;
        const auto it = std::ranges::find(listed->packages, api::PluginPackage::State::installing,
                                          &api::PluginPackage::state);
        if (it == listed->packages.end()) return;
        progress_->setMaximum(100);
        progress_->setValue(qRound(it->fraction * 100));
        showStatus(true, qt(it->step));
    });
}

QVBoxLayout* PluginInstallDialog::describePackage(const api::PluginPackage& package) {
    QVBoxLayout* column = beginDialog(this, tr("Install %1?").arg(qt(package.title)), qt(package.summary));
    const auto label = [this](const char* name, const QString& text, style::Tone tone = style::Tone::normal) {
        QLabel* made = makePlainLabel(name, tone, this);
        setOptionalText(made, text);
        return made;
    };
    auto* facts = new QFormLayout;
    facts->setHorizontalSpacing(16);
    facts->addRow(tr("Version"), label("pluginVersion", qt(package.version)));
    facts->addRow(tr("Licence"), label("pluginLicence", qt(package.licence)));
    facts->addRow(tr("Download"), label("pluginSize", format::bytes(package.download_bytes)));
    column->addLayout(facts);
    column->addWidget(
        label("pluginNote",
              tr("Riparium downloads this version into your cache folder and verifies its checksums. It "
                 "needs Java 17 or later, but no root. Running workers restart to load it."),
              style::Tone::muted));
    return column;
}

QVBoxLayout* PluginInstallDialog::askForSource() {
    QVBoxLayout* column = beginDialog(
        this, tr("Add a plugin"),
        tr("Choose a JAR or ZIP file, or enter Maven coordinates. A plugin runs with your permissions, so "
           "add only one that you trust. Kafka Connect is downloaded too if it is missing."));
    source_ = new QLineEdit(this);
    source_->setObjectName(u"pluginSource"_s);
    source_->setAccessibleName(tr("File, or group:artifact:version"));
    source_->setPlaceholderText(source_->accessibleName());
    auto* row = new QHBoxLayout;
    row->addWidget(source_, 1);
    row->addWidget(makeDialogButton(tr("Choose…"), "choosePluginFile", this, [this] {
        promptOpenPath(this, tr("Add a plugin"), {tr("Plugins (*.jar *.zip)"), tr("All files (*)")},
                       [this](const QString& path) { source_->setText(path); });
    }));
    column->addLayout(row);
    return column;
}

void PluginInstallDialog::install() {
    QString source = source_ ? source_->text().trimmed() : name_;
    if (source.isEmpty()) return showStatus(false, tr("Choose a file, or enter Maven coordinates."));
    if (source_ && (source.contains(u'/') || !source.contains(u':')))
        source = QFileInfo(expandUserPath(source)).absoluteFilePath();
    progress_->setMaximum(0);
    showStatus(true, {});
    submitConnectCommand(cluster_, api::InstallPlugin{source.toStdString()}, this,
                         [this](const QString& failure) {
                             showStatus(false, failure);
                             if (failure.isEmpty() && isVisible()) accept();
                         });
    poller_->poll();
}

void PluginInstallDialog::reject() {
    if (installing_) cluster_.bridge().submit(api::CancelPluginInstall{});
    QDialog::reject();
}

void PluginInstallDialog::showStatus(bool installing, const QString& text) {
    installing_ = installing;
    install_->setEnabled(!installing);
    progress_->setVisible(installing);
    setOptionalText(status_, text);
    style::setTone(status_, installing ? style::Tone::muted : style::Tone::bad);
    layout()->activate();
    resize(width(), std::max(height(), heightForWidth(width())));
}

} // namespace

void promptPluginInstall(ClusterContext& cluster, QWidget* owner, const api::PluginPackage& package,
                         std::function<void()> then) {
    auto* dialog = new PluginInstallDialog(cluster, package, owner->window());
    QObject::connect(dialog, &QDialog::accepted, owner, std::move(then));
    openDialog(cluster, dialog);
}

} // namespace ui
