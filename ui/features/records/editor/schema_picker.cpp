#include "ui/features/records/editor/schema_picker.h"

#include "api/commands/schema_conversions.h"
#include "api/rows/schema_registry_row.h"
#include "ui/core/bridge/run_in_pool.h"
#include "ui/core/bridge/session_bridge.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"
#include "ui/features/records/subject_watch.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <utility>

namespace ui {

using namespace Qt::StringLiterals;

void fillSubjects(SessionBridge& bridge, QComboBox* box) {
    bridge.submit(api::ListSubjects{}, box, [box](const api::ResponseBody& response) {
        const auto* list = response.get_if<api::SubjectsResponse>();
        if (!list) return;

        QStringList names;
        for (const api::SubjectSummary& subject : list->subjects) names << qt(subject.name);

        const QSignalBlocker quiet(box);
        const QString text = box->currentText();
        box->clear();
        box->addItems(names);
        box->setCurrentIndex(box->findText(text));
        box->setEditText(text);
        if (!box->hasFocus()) box->lineEdit()->setCursorPosition(0);
    });
}

SchemaPicker::SchemaPicker(SessionBridge& bridge, const QString& title, QWidget* parent)
    : QWidget(parent), bridge_(bridge), subject_(new QComboBox(this)), version_(new QPushButton(this)),
      sample_(new QPushButton(tr("Sample"), this)), loadTimer_(new QTimer(this)) {
    subject_->setEditable(true);
    subject_->setInsertPolicy(QComboBox::NoInsert);
    subject_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    subject_->setAccessibleName(tr("Subject of %1").arg(title));
    version_->setToolTip(tr("Choose the version and the Protobuf message"));

    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(4);
    row->addWidget(subject_, 1);
    for (QPushButton* button : {version_, sample_}) {
        style::setKind(button, "link"_L1);
        row->addWidget(button);
    }

    loadTimer_->setSingleShot(true);
    loadTimer_->setInterval(150); // Typing a name must not send a request for every letter.
    connect(loadTimer_, &QTimer::timeout, this, &SchemaPicker::load);

    connect(subject_, &QComboBox::editTextChanged, this, [this](const QString& text) { choose({text}); });
    connect(sample_, &QPushButton::clicked, this, &SchemaPicker::sampleRequested);

    connect(version_, &QPushButton::clicked, this, [this] {
        bridge_.submit(api::DescribeSubject{choice_.subject.toStdString()}, this,
                       [this, mine = generation_](const api::ResponseBody& response) {
                           if (mine != generation_ || !isVisible()) return;
                           if (const auto* found = response.get_if<api::SubjectResponse>())
                               return showVersionMenu(*found);
                           load(); // It shows the error.
                       });
    });

    connect(&bridge_, &SessionBridge::clusterChanged, this,
            [this, last = bridge_.cluster().features.get<api::SchemaRegistryRow>()]() mutable {
                const api::SchemaRegistryRow& now = bridge_.cluster().features.get<api::SchemaRegistryRow>();
                if (std::exchange(last, now) != now) loadTimer_->start();
            });

    choose({});
}

void SchemaPicker::choose(Choice choice) {
    choice_ = std::move(choice);
    ++generation_;

    if (const QSignalBlocker quiet(subject_); subject_->currentText() != choice_.subject)
        subject_->setEditText(choice_.subject);
    subject_->setToolTip(choice_.subject);
    if (!subject_->hasFocus()) subject_->lineEdit()->setCursorPosition(0);
    version_->setText(u"v…"_s);

    setResult({}, choice_.subject.isEmpty() ? tr("Choose a subject first.") : tr("Loading the schema…"));
    loadTimer_->start();
    emit chosen();
}

void SchemaPicker::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    fillSubjects(bridge_, subject_);
    load();
}

void SchemaPicker::load() {
    loadTimer_->stop();
    if (!isVisible() || choice_.subject.isEmpty()) return;

    const api::GetSchema command{.subject = choice_.subject.toStdString(), .version = choice_.version};
    bridge_.submit(command, this, [this, mine = ++generation_](const api::ResponseBody& response) {
        if (mine != generation_) return;

        if (const auto* failed = response.get_if<api::Failed>()) {
            setResult({}, qt(failed->detail));
            if (!failed->is(base::ErrorCategory::not_found)) {
                QTimer::singleShot(SubjectWatch::retryIntervalMs, this, [this, mine] {
                    if (mine == generation_) load();
                });
            }
        }

        if (const auto* found = response.get_if<api::SchemaResponse>()) onSchema(*found);
    });
}

void SchemaPicker::onSchema(const api::SchemaResponse& response) {
    const auto done = [this, mine = generation_,
                       version = response.schema.version](base::Result<serde::Encoder> encoder) {
        if (mine != generation_) return;

        version_->setText(u"v%1"_s.arg(version));
        if (!encoder) return setResult({}, qt(encoder.error().detail));
        if (!choice_.message.empty()) {
            if (const auto selected = encoder->select_message(choice_.message); !selected)
                return setResult({}, qt(selected.error().detail));
        }
        setResult(std::move(*encoder), {});
    };

    runInPool([response] { return api::to_encoder(response); }, this, done);
}

void SchemaPicker::setResult(std::optional<serde::Encoder> encoder, const QString& problem) {
    encoder_ = std::move(encoder);
    problem_ = problem;
    enableUnless(sample_, problem_, tr("Generate a random value from the schema"));
    emit changed();
}

void SchemaPicker::showVersionMenu(const api::SubjectResponse& subject) {
    auto* menu = new QMenu(this);

    const auto add = [this, menu](const QString& text, int version, const std::string& message,
                                  bool checked) {
        QAction* action =
            menu->addAction(text, this, [=, this] { choose({choice_.subject, version, message}); });
        action->setCheckable(true);
        action->setChecked(checked);
    };

    add(tr("Latest version"), serde::latest_version, {}, choice_.version == serde::latest_version);
    for (auto it = subject.versions.rbegin(); it != subject.versions.rend(); ++it) {
        if (!it->deleted)
            add(tr("Version %1").arg(it->version), it->version, {}, choice_.version == it->version);
    }

    menu->addSeparator();
    if (encoder_) {
        for (const std::string& name : encoder_->message_names()) {
            add(qt(name), choice_.version, name,
                name == (choice_.message.empty() ? encoder_->schema().name() : choice_.message));
        }
    }

    popUp(menu, version_->mapToGlobal(QPoint(0, version_->height())));
}

} // namespace ui
