#include "ui/shell/new_cluster/new_cluster_dialog.h"

#include "ui/core/panes/dialogs.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"
#include "ui/features/storage/remote_store_fields.h"
#include "ui/shell/new_cluster/draft_canvas.h"
#include "ui/shell/new_cluster/layout_panels.h"
#include "ui/shell/open_clusters.h"
#include "ui/shell/standard_panes.h"

#include <QButtonGroup>
#include <QCheckBox>
#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QSpinBox>
#include <QStorageInfo>
#include <QVBoxLayout>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

QString defaultFolder(const QString& name) {
    return u"~/Riparium/"_s + name;
}

// The nearest existing ancestor folder, which determines the disk.
QString nearestExistingFolder(QString path) {
    while (!path.isEmpty() && !QFileInfo::exists(path)) {
        const QString up = QFileInfo(path).absolutePath();
        if (up == path) break;
        path = up;
    }
    return path;
}

QPushButton* makeSegmentButton(const QString& text, QButtonGroup* group, int id, QWidget* parent) {
    auto* button = new QPushButton(text, parent);
    button->setCheckable(true);
    button->setAutoDefault(false);
    style::setKind(button, "segment"_L1);
    group->addButton(button, id);
    return button;
}

QLabel* caption(const QString& text, QWidget* buddy, QWidget* parent) {
    auto* label = new QLabel(text, parent);
    style::styleLabel(label, style::Text::caption, style::Tone::muted);
    label->setBuddy(buddy);
    return label;
}

/// Adds the check box of an optional feature, with one line of explanation below it.
QCheckBox* addOption(Card& card, const QString& title, const char* name, const QString& summary,
                     const QString& toolTip) {
    auto* box = new QCheckBox(title, &card);
    box->setObjectName(QLatin1StringView(name));
    box->setToolTip(toolTip);
    box->setAccessibleDescription(summary);
    QLabel* note = caption(summary, nullptr, &card);
    note->setWordWrap(true);
    note->setContentsMargins(22, 0, 0, 0); // Aligned with the text of the check box.
    auto* lines = new QVBoxLayout;
    lines->setSpacing(0);
    lines->addWidget(box);
    lines->addWidget(note);
    card.body()->addLayout(lines);
    return box;
}

} // namespace

NewClusterDialog::NewClusterDialog(int addressRange, QWidget* parent) : QDialog(parent) {
    draft_.setAddressRange(addressRange);
    setObjectName(u"newCluster"_s);
    setWindowTitle(tr("New cluster"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(buildHeader());
    column->addWidget(buildForm());
    column->addWidget(buildBody(), 1);
    column->addWidget(buildFooter());
    connect(&draft_, &LayoutDraft::changed, this, &NewClusterDialog::refresh);
    connect(name_, &QLineEdit::textChanged, &draft_, &LayoutDraft::setName);
    connect(storage_, &QSpinBox::valueChanged, &draft_, &LayoutDraft::setStorageGib);
    connect(folder_, &QLineEdit::textEdited, this, [this] {
        folderEditedByUser_ = true;
        refresh();
    });
    refresh();
    resize(fontMetrics().averageCharWidth() * 168, fontMetrics().height() * 48);
    if (parent) resize(size().boundedTo(parent->size() - QSize(24, 24)));
    name_->setFocus();
    name_->selectAll();
}

QWidget* NewClusterDialog::buildHeader() {
    auto* head = new QFrame(this);
    head->setProperty("bar", u"top"_s);
    auto* title = new QLabel(tr("New cluster"), head);
    style::styleLabel(title, style::Text::title);
    presets_ = new QButtonGroup(this);
    auto* row = new QHBoxLayout(head);
    row->setContentsMargins(24, 12, 24, 12);
    row->setSpacing(8);
    row->addWidget(title);
    row->addStretch(1);
    const QStringList titles = {tr("Single broker"), tr("Three brokers, one AZ"), tr("High availability"),
                                tr("High availability × 2")};
    int id = 0;
    for (const std::string_view name : api::preset_names()) {
        auto* button = makeSegmentButton(titles.value(id), presets_, id, head);
        button->setObjectName(u"preset."_s +
                              QString::fromUtf8(name.data(), static_cast<qsizetype>(name.size())));
        row->addWidget(button);
        ++id;
    }
    row->addStretch(1);
    auto* asOnMsk = new QPushButton(tr("MSK-style…"), head);
    asOnMsk->setObjectName(u"asOnMsk"_s);
    asOnMsk->setAutoDefault(false);
    asOnMsk->setToolTip(
        tr("Choose the instance type, version, storage and access control, and see the price"));
    style::setKind(asOnMsk, "link"_L1);
    row->addWidget(asOnMsk);
    connect(asOnMsk, &QPushButton::clicked, this, [this] {
        reject();
        emit mskDialogRequested();
    });
    connect(presets_, &QButtonGroup::idClicked, this, [this](int preset) {
        const std::string_view name = api::preset_names()[static_cast<std::size_t>(preset)];
        draft_.usePreset(QString::fromUtf8(name.data(), static_cast<qsizetype>(name.size())));
    });
    return head;
}

QWidget* NewClusterDialog::buildForm() {
    auto* form = new QWidget(this);
    name_ = new QLineEdit(QString::fromStdString(draft_.layout().name), form);
    name_->setObjectName(u"name"_s);
    name_->setMaxLength(100);
    name_->setMinimumWidth(fontMetrics().averageCharWidth() * 26);
    nameErrorLabel_ = new QLabel(form);
    nameErrorLabel_->setObjectName(u"nameProblem"_s);
    nameErrorLabel_->setWordWrap(true);
    // Do not let a long error widen the form.
    nameErrorLabel_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    style::styleLabel(nameErrorLabel_, style::Text::caption, style::Tone::bad);
    folder_ = new QLineEdit(form);
    folder_->setObjectName(u"folder"_s);
    auto* choose = new QPushButton(tr("Choose…"), form);
    choose->setAutoDefault(false);
    connect(choose, &QPushButton::clicked, this, &NewClusterDialog::chooseFolder);
    freeSpaceLabel_ = new QLabel(form);
    style::styleLabel(freeSpaceLabel_, style::Text::caption);

    azCountButtons_ = new QButtonGroup(this);
    auto* zones = new QHBoxLayout;
    zones->setSpacing(4);
    for (int n = 1; n <= 3; ++n) {
        auto* button = makeSegmentButton(QString::number(n), azCountButtons_, n, form);
        button->setObjectName(u"azs%1"_s.arg(n));
        button->setAccessibleName(tr("%n availability zone(s)", nullptr, n));
        zones->addWidget(button);
    }
    connect(azCountButtons_, &QButtonGroup::idClicked, &draft_, &LayoutDraft::setAzCount);
    storage_ = new QSpinBox(form);
    storage_->setObjectName(u"storage"_s);
    storage_->setRange(1, 16384);
    storage_->setSuffix(tr(" GiB"));
    storage_->setValue(draft_.storageGib());
    storage_->setMinimumWidth(fontMetrics().averageCharWidth() * 16);
    storage_->setToolTip(tr("The size of each broker's volume. No disk space is reserved."));

    auto* grid = new QGridLayout(form);
    grid->setContentsMargins(24, 12, 24, 0);
    grid->setHorizontalSpacing(16);
    grid->setVerticalSpacing(4);
    grid->addWidget(caption(tr("Name"), name_, form), 0, 0);
    grid->addWidget(name_, 1, 0);
    grid->addWidget(nameErrorLabel_, 2, 0);
    grid->addWidget(caption(tr("Data folder"), folder_, form), 0, 1);
    auto* place = new QHBoxLayout;
    place->setSpacing(8);
    place->addWidget(folder_, 1);
    place->addWidget(choose);
    grid->addLayout(place, 1, 1);
    grid->addWidget(freeSpaceLabel_, 2, 1, Qt::AlignTop);
    grid->addWidget(caption(tr("Availability zones"), azCountButtons_->button(1), form), 0, 2);
    grid->addLayout(zones, 1, 2);
    grid->addWidget(caption(tr("Storage per broker"), storage_, form), 0, 3);
    grid->addWidget(storage_, 1, 3);
    grid->setColumnStretch(1, 1);
    return form;
}

QLayout* NewClusterDialog::buildOptions() {
    auto *services = new Card(tr("Services"), this), *brokers = new Card(tr("Security and storage"), this);
    for (const ServiceSettings& service : standardServices()) {
        const auto& option = service.layoutSwitch;
        connect(addOption(*services, service.title, option.objectName, option.summary, option.toolTip),
                &QCheckBox::toggled, this, [this, set = option.set](bool on) { draft_.setService(set, on); });
    }
    requireTlsCheckBox_ =
        addOption(*brokers, tr("Require TLS and authentication"), "secure",
                  tr("Clients need a password or a certificate."),
                  tr("You can change listeners, users and ACLs later on the Security page."));
    connect(requireTlsCheckBox_, &QCheckBox::toggled, &draft_, &LayoutDraft::setSecure);
    tieredCheckBox_ = addOption(
        *brokers, tr("Tiered storage"), "tieredStorage", tr("Moves old segments to a folder or to S3."),
        tr("Sets remote.log.storage.system.enable. You can also enable it later on the Storage page."));
    connect(addOption(*brokers, tr("Refuse writes on a full volume"), "enforceVolumeSize",
                      tr("Enforces the storage per broker, as MSK does."), u"enforce_volume_size"_s),
            &QCheckBox::toggled, &draft_, &LayoutDraft::setEnforceVolumeSize);
    auto* row = new QHBoxLayout;
    for (Card* card : {services, brokers}) row->addWidget(card, 1);
    return row;
}

QWidget* NewClusterDialog::buildRemoteStore() {
    auto* card = new Card(tr("Tiered storage"), this);
    card->body()->addWidget(remoteStore_ = new RemoteStoreFields({}, card));
    card->hide();
    const auto apply = [this, card] {
        const bool isOn = tieredCheckBox_->isChecked();
        card->setVisible(isOn);
        draft_.setTieredStorage(isOn ? std::optional(remoteStore_->config()) : std::nullopt);
    };
    connect(tieredCheckBox_, &QCheckBox::toggled, this, apply);
    connect(remoteStore_, &RemoteStoreFields::changed, this, apply);
    return card;
}

QWidget* NewClusterDialog::buildBody() {
    auto* content = new QWidget;
    content->setProperty("ground", u"none"_s);
    canvas_ = new DraftCanvas(draft_, content);
    faultTolerance_ = new FaultToleranceCard(content);
    clients_ = new ClientsCard(content);
    auto *main = new QVBoxLayout, *side = new QVBoxLayout;
    for (QVBoxLayout* column : {main, side}) column->setSpacing(12);
    main->addWidget(canvas_, 1);
    main->addLayout(buildOptions());
    side->addWidget(buildRemoteStore());
    side->addWidget(faultTolerance_);
    side->addWidget(clients_);
    side->addStretch(1);
    auto* row = new QHBoxLayout(content);
    row->setContentsMargins(24, 6, 24, 12);
    row->setSpacing(12);
    row->addLayout(main, 5);
    row->addLayout(side, 3);
    auto* scroll = new QScrollArea(this);
    scroll->setWidgetResizable(true);
    scroll->setFrameShape(QFrame::NoFrame);
    scroll->setFocusPolicy(Qt::NoFocus);
    scroll->setWidget(content);
    return scroll;
}

QWidget* NewClusterDialog::buildFooter() {
    auto* foot = new QFrame(this);
    foot->setProperty("bar", u"bottom"_s);
    summary_ = new QLabel(foot);
    summary_->setObjectName(u"summary"_s);
    detail_ = new QLabel(foot);
    detail_->setObjectName(u"detail"_s);
    detail_->setWordWrap(true);
    style::styleLabel(summary_, style::Text::title);
    style::setTone(detail_, style::Tone::muted);
    undoButton_ = new QPushButton(foot);
    undoButton_->setObjectName(u"undo"_s);
    undoButton_->setShortcut(QKeySequence::Undo);
    style::setKind(undoButton_, "link"_L1);
    auto* cancel = new QPushButton(tr("Cancel"), foot);
    createButton_ = new QPushButton(tr("Create"), foot);
    createButton_->setObjectName(u"create"_s);
    createAndStartButton_ = new QPushButton(tr("Create and start"), foot);
    createAndStartButton_->setObjectName(u"createAndStart"_s);
    style::setKind(createAndStartButton_, "primary"_L1);
    // In a field, Enter creates and starts the cluster. On a button, it activates that button.
    createAndStartButton_->setDefault(true);
    auto* words = new QVBoxLayout;
    words->setSpacing(4);
    words->addWidget(summary_);
    words->addWidget(detail_);
    auto* row = new QHBoxLayout(foot);
    row->setContentsMargins(24, 14, 24, 16);
    row->setSpacing(10);
    row->addLayout(words, 1);
    row->addWidget(undoButton_);
    row->addWidget(cancel);
    row->addWidget(createButton_);
    row->addWidget(createAndStartButton_);
    connect(undoButton_, &QPushButton::clicked, &draft_, &LayoutDraft::undo);
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(createButton_, &QPushButton::clicked, this, [this] { emit createRequested(false); });
    connect(createAndStartButton_, &QPushButton::clicked, this, [this] { emit createRequested(true); });
    return foot;
}

QString NewClusterDialog::folder() const {
    return expandUserPath(folder_->text().trimmed());
}

QString NewClusterDialog::dataDir() const {
    return OpenClusters::defaultDataDir(document());
}

QString NewClusterDialog::document() const {
    return folder() + u'/' + QString::fromStdString(draft_.layout().name) + u".riparium"_s;
}

void NewClusterDialog::chooseFolder() {
    auto* dialog = new QFileDialog(this, tr("Data folder"), nearestExistingFolder(folder()));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::Directory);
    dialog->setOption(QFileDialog::ShowDirsOnly);
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString& path) {
        folderEditedByUser_ = true;
        folder_->setText(path);
        refresh();
    });
    dialog->open();
}

QString NewClusterDialog::nameProblem(const std::vector<api::LayoutProblem>& problems) const {
    for (const api::LayoutProblem& problem : problems)
        if (problem.path == "name") return QString::fromStdString(problem.message);
    if (QFileInfo::exists(document()))
        return tr("This cluster already exists. Choose another name, or open it.");
    return {};
}

void NewClusterDialog::refreshFolder() {
    if (!folderEditedByUser_) folder_->setText(defaultFolder(QString::fromStdString(draft_.layout().name)));
    const QString at = nearestExistingFolder(folder());
    const QStorageInfo disk(at);
    const bool writable = QFileInfo(at).isWritable() && QFileInfo(at).isDir();
    freeSpaceLabel_->setText(!writable ? tr("not writable: choose another folder")
                                       : tr("%1 free").arg(format::bytes(disk.bytesAvailable())));
    style::setTone(freeSpaceLabel_, writable ? style::Tone::muted : style::Tone::bad);
    style::setStyleProperty(folder_, "invalid", !writable);
}

void NewClusterDialog::refresh() {
    const api::ClusterLayout& layout = draft_.layout();
    const std::vector<api::LayoutProblem> problems = api::problems_of(layout);
    refreshFolder();
    const QString name = nameProblem(problems);
    nameErrorLabel_->setText(name);
    style::setStyleProperty(name_, "invalid", !name.isEmpty());

    presets_->setExclusive(false);
    const QString preset = u"preset."_s + draft_.preset();
    for (QAbstractButton* button : presets_->buttons()) button->setChecked(button->objectName() == preset);
    presets_->setExclusive(true);
    azCountButtons_->button(static_cast<int>(layout.azs.size()))->setChecked(true);
    storage_->setValue(draft_.storageGib());
    requireTlsCheckBox_->setChecked(!layout.listeners.plaintext);
    canvas_->setProblems(problems);
    faultTolerance_->setClusterLayout(layout);
    clients_->setSecure(!layout.listeners.plaintext);
    clients_->setBootstrap(draft_.bootstrap());

    const auto brokers = static_cast<int>(layout.broker_count());
    summary_->setText(tr("%1, %2, %3 × %4 GiB")
                          .arg(tr("%n AZ(s)", nullptr, static_cast<int>(layout.azs.size())),
                               tr("%n broker(s)", nullptr, brokers))
                          .arg(brokers)
                          .arg(draft_.storageGib()));
    const bool folderBad = folder_->property("invalid").toBool();
    QString why = name;
    if (why.isEmpty() && layout.tiered_storage) why = remoteStore_->problem();
    if (why.isEmpty() && !problems.empty()) why = QString::fromStdString(problems.front().message);
    if (why.isEmpty() && folderBad) why = tr("The data folder cannot be written: choose another one.");
    const bool showInFooter =
        !why.isEmpty() && name.isEmpty(); // A name error is shown beside the name instead.
    detail_->setText(showInFooter ? why
                                  : tr("Data is stored in Kafka's log format in %1.").arg(folder_->text()));
    style::setTone(detail_, showInFooter ? style::Tone::bad : style::Tone::muted);
    for (QPushButton* button : {createButton_, createAndStartButton_}) {
        button->setEnabled(why.isEmpty());
        button->setToolTip(why);
    }
    undoButton_->setVisible(draft_.canUndo());
    undoButton_->setText(tr("Undo: %1").arg(draft_.lastStep()));
}

void NewClusterDialog::showError(const QString& message) {
    detail_->setText(message);
    style::setTone(detail_, style::Tone::bad);
}

} // namespace ui
