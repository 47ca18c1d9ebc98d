#include "ui/shell/labs/labs_page.h"

#include "base/json/members.h"
#include "features/scenarios/api/lab_events.h"
#include "ui/core/models/translated.h"
#include "ui/core/panes/dialog_frame.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/widgets/status_pill.h"
#include "ui/features/components/install_dialog.h"
#include "ui/features/connectors/plugin_install_dialog.h"
#include "ui/features/scenarios/card_parts.h"
#include "ui/features/scenarios/ctl_process.h"
#include "ui/features/scenarios/file_approval.h"
#include "ui/shell/labs/lab_dock.h"
#include "ui/shell/main_window.h"

#include <QCoreApplication>
#include <boost/json/parse.hpp>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

using LabPlugins = QList<scenarios::LabPlugin>;

QStringList labArguments(const QStringList& words) {
    return QStringList{u"lab"_s} + words +
           QStringList{u"-o"_s, u"json"_s, u"--language"_s, QLocale().name().left(2)};
}

class LabsPage : public Page {
    Q_DECLARE_TR_FUNCTIONS(ui::LabsPage)
public:
    LabsPage(MainWindow& window, QWidget* parent);
    void open(const QStringList& path) override;

private:
    /// Fills `list` with the lab of `file`, or with the built-in labs if that is empty.
    void load(QWidget* list, const QString& file);
    Card* makeRow(const scenarios::LabEntry& lab, const QString& name, const QString& title);
    /// Offers to install each missing component and plugin first.
    void start(const QStringList& words, const QStringList& missing, const LabPlugins& plugins);
    void offerPlugin(const scenarios::LabPlugin& plugin, const std::function<void()>& then);

    MainWindow& window_;
    CtlProcess& lab_;
    Banner* errors_ = new Banner(this);
    QWidget *fromFile_ = new QWidget(this), *builtIn_ = new QWidget(this);
    QString file_;
};

LabsPage::LabsPage(MainWindow& window, QWidget* parent)
    : Page(parent), window_(window), lab_(labProcessOf(window)) {
    QVBoxLayout* page =
        beginPage(this, {}, {makeButton(tr("Open lab file…"), "openLab", this, [this] {
                      promptOpenPath(this, tr("Open a lab file"), {tr("Lab files (*.yaml *.yml *.json)")},
                                     [this](const QString& file) { open({file}); });
                  })});

    page->addWidget(makeNote(tr("Learn Kafka and Amazon MSK by doing. Each lab has its own temporary "
                                "cluster. You can leave it and resume later."),
                             this));
    page->addWidget(errors_);

    auto* content = new QWidget(this);
    page->addWidget(makeScrollArea(content, this), 1);
    QVBoxLayout* column = beginColumn(content);
    for (QWidget* list : {fromFile_, builtIn_}) {
        beginColumn(list);
        column->addWidget(list);
    }
    column->addStretch(1);

    connect(&lab_, &CtlProcess::entryAdded, this, [this](const CtlEntry& entry) {
        if (entry.kind == CtlEntry::exited) open({});
    });
}

void LabsPage::open(const QStringList& path) {
    file_ = path.value(0, file_);
    errors_->hide();
    if (!file_.isEmpty()) load(fromFile_, file_);
    load(builtIn_, {});
}

void LabsPage::load(QWidget* list, const QString& file) {
    QStringList words{u"list"_s};
    if (!file.isEmpty()) words << file;

    runCtl(labArguments(words), this, [=, this](const QByteArray& output, const QString& error) {
        if (!error.isEmpty()) {
            if (file == file_) file_.clear();
            errors_->showMessage(Banner::Kind::bad, error, tr("Try again"), [=, this] { open({file}); });
        }

        qDeleteAll(list->findChildren<Card*>());
        boost::system::error_code malformed;
        const base::Json entries = boost::json::parse(output.toStdString(), malformed);
        if (!entries.is_array()) return;

        for (int number = 1; const base::Json& entry : entries.as_array()) {
            const auto lab = scenarios::decode_lab_entry(base::json_text(entry));
            if (!lab) continue;

            const QString title = translated(lab->title);
            list->layout()->addWidget(file.isEmpty()
                                          ? makeRow(*lab, qt(lab->name), u"%1. %2"_s.arg(number++).arg(title))
                                          : makeRow(*lab, file, title));
        }
    });
}

Card* LabsPage::makeRow(const scenarios::LabEntry& lab, const QString& name, const QString& title) {
    QStringList missing, commands;
    for (const std::string& component : lab.missing_components) missing << qt(component);
    for (const std::string& command : lab.install_commands) commands << qt(command);
    const auto done = lab.steps_done;

    LabPlugins plugins;
    QStringList downloads = missing;
    for (const scenarios::LabPlugin& plugin : lab.missing_plugins) {
        if (plugin.version.empty()) continue;
        plugins << plugin;
        downloads << qt(plugin.name);
    }

    auto* card = new Card(this);
    card->setObjectName(name);

    auto* progress = new StatusPill(card);
    if (done > 0) {
        progress->set(tr("Steps done: %1 of %2").arg(done).arg(lab.steps), style::colors().info);
    } else if (lab.score) {
        progress->set(tr("Finished, %1 of %2 correct").arg(*lab.score).arg(lab.questions),
                      style::colors().ok);
    }

    auto* heading = new QHBoxLayout;
    heading->setSpacing(8);
    heading->addWidget(makeNote(title, card, style::Text::title, style::Tone::normal), 1);
    heading->addWidget(progress, 0, Qt::AlignVCenter);
    heading->addWidget(makeLabel(tr("%1 min").arg(lab.minutes), card, style::Text::body, style::Tone::muted));

    const auto addButton = [&](const QString& text, const char* id, const QStringList& words) {
        QPushButton* button = makeButton(text, id, card, [=, this] {
            if (lab_.isRunning()) {
                if (!labDockOf(window_)) showLabDock(window_); // Its window may have been closed.
                return errors_->showMessage(
                    Banner::Kind::info, labDockOf(window_)
                                            ? tr("A lab is running. Leave it first.")
                                            : tr("The last lab is still stopping. Try again in a moment."));
            }
            withFileApproval(u"lab"_s, name, errors_, [=, this] { start(words, missing, plugins); });
        });
        button->setAccessibleName(text + u": "_s + title);
        heading->addWidget(button);
    };

    if (done > 0) addButton(tr("Restart"), "restartLab", {u"run"_s, name, u"--restart"_s});
    addButton(done > 0 ? tr("Resume") : tr("Start"), "startLab", {u"run"_s, name});

    card->body()->setSpacing(2);
    card->body()->addLayout(heading);
    card->body()->addWidget(makeNote(translated(lab.summary).remove(u'`'), card));
    if (commands.size() > downloads.size()) {
        card->body()->addWidget(
            makeNote(tr("Run this in a terminal first:"), card, style::Text::body, style::Tone::warning));
        addCopyableCode(*card, commands.join(u'\n'), "copyLabInstallation");
    } else if (!downloads.isEmpty()) {
        card->body()->addWidget(makeNote(tr("Needs a download first: %1").arg(downloads.join(u", "_s)), card,
                                         style::Text::body, style::Tone::warning));
    }
    return card;
}

void LabsPage::start(const QStringList& words, const QStringList& missing, const LabPlugins& plugins) {
    if (!missing.isEmpty()) {
        return promptInstall(window_.openClusters().account(), this, missing[0],
                             tr("The lab needs this component."), [=, this] {
                                 open({});
                                 start(words, missing.mid(1), plugins);
                             });
    }

    if (!plugins.isEmpty()) {
        return offerPlugin(plugins[0], [=, this] {
            open({});
            start(words, {}, plugins.mid(1));
        });
    }

    lab_.start(labArguments(words));
    showLabDock(window_);
}

/// promptPluginInstall() needs a cluster, and the lab has none yet. Closing the dialog ends the command.
void LabsPage::offerPlugin(const scenarios::LabPlugin& plugin, const std::function<void()>& then) {
    const QString name = qt(plugin.name);
    auto* dialog = new DialogFrame(tr("Install %1?").arg(name), tr("The lab needs this plugin."), window());
    describePluginDownload(
        *dialog,
        {.version = plugin.version, .licence = plugin.licence, .download_bytes = plugin.download_bytes});

    dialog->setSubmit(tr("Download and install"), [dialog, name] {
        const DialogFrame::Completion done = dialog->beginWork(tr("Installing the plugin…"));
        runCtl({u"connect"_s, u"plugin"_s, u"install"_s, name}, dialog,
               [done](const QByteArray&, const QString& error) { done(error); });
    });
    connect(dialog, &QDialog::accepted, this, then);
    dialog->openStandalone();
}

} // namespace

void addLabPanes(PaneRegistry& registry, MainWindow& window) {
    registry.add(PaneInfo{.id = u"labs"_s,
                          .title = LabsPage::tr("Labs"),
                          .help = "labs.md#in-the-window",
                          .order = 61,
                          .icon = u"play"_s,
                          .perApplication = true,
                          .create = [&window](ClusterContext*, QWidget* parent) -> Page* {
                              return new LabsPage(window, parent);
                          },
                          .section = PaneSection::learn});
    registry.add(ActionInfo{
        .id = u"help.labs"_s,
        .title = LabsPage::tr("Labs"),
        .menu = u"help"_s,
        .needsCluster = false,
        .run = [&window](ClusterContext*, QWidget*) { window.navigator().go({QString(), u"labs"_s, {}}); },
        .keywords = u"learn, tutorial, course, quiz"_s});
}

} // namespace ui
