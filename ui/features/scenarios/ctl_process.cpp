#include "ui/features/scenarios/ctl_process.h"

#include "platform/process.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QStandardPaths>
#include <csignal>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

QString ctlFailure(QProcess& process) {
    const bool hasCrashed = process.exitStatus() == QProcess::CrashExit;
    if (!hasCrashed && process.exitCode() == 0) return {};
    const QString errors = QString::fromUtf8(process.readAllStandardError().right(2000)).trimmed();
    return errors.isEmpty() ? CtlProcess::tr("ripariumctl ended unexpectedly. Try again.") : errors;
}

QProcess* startCtl(const QStringList& arguments, QObject* context, const CtlCallback& done) {
    // It has no parent, because ~QProcess would kill the command before that has healed its faults.
    auto* process = new QProcess;
    process->setChildProcessModifier(
        [parent = platform::process_id()] { platform::terminate_with_parent(parent); });

    QObject::connect(context, &QObject::destroyed, process, &QProcess::terminate);
    QObject::connect(process, &QProcess::finished, process, &QObject::deleteLater);
    QObject::connect(process, &QProcess::finished, context,
                     [=] { done(process->readAllStandardOutput(), ctlFailure(*process)); });

    const auto onError = [process, done, owner = QPointer(context)](QProcess::ProcessError error) {
        if (error != QProcess::FailedToStart) return;
        process->deleteLater();
        if (owner) {
            done({}, CtlProcess::tr("Cannot start ripariumctl. Install it beside riparium or on PATH. After "
                                    "app/run, wait until it is built."));
        }
    };
    QObject::connect(process, &QProcess::errorOccurred, process, onError, Qt::QueuedConnection);

    const QString name = u"ripariumctl"_s;
    const QString beside = QStandardPaths::findExecutable(name, {QCoreApplication::applicationDirPath()});
    process->start(beside.isEmpty() ? name : beside, arguments);
    return process;
}

} // namespace

CtlProcess& CtlProcess::of(QObject& owner) {
    auto* found = owner.findChild<CtlProcess*>(QString(), Qt::FindDirectChildrenOnly);
    return found ? *found : *new CtlProcess(&owner);
}

void CtlProcess::start(const QStringList& arguments) {
    if (process_) return;

    process_ = startCtl(arguments, this, [this](const QByteArray&, const QString& error) {
        process_.clear();
        addEvent({{u"event"_s, u"exited"_s},
                  {u"error"_s, error},
                  {u"time_ms"_s, QDateTime::currentMSecsSinceEpoch()}});
    });

    connect(process_, &QProcess::readyReadStandardOutput, this, [this] {
        while (process_ && process_->canReadLine()) {
            if (const auto line = QJsonDocument::fromJson(process_->readLine()); line.isObject())
                addEvent(line.object());
        }
    });

    events_.clear();
    addEvent({{u"event"_s, u"started"_s}});
}

void CtlProcess::reply(const QString& line) {
    if (!process_) return;
    process_->write(line.toUtf8() + '\n');
    addEvent({{u"event"_s, u"reply"_s}, {u"text"_s, line}});
}

void CtlProcess::stop() {
    const QJsonObject stopping{{u"event"_s, u"stopping"_s}};
    if (!process_ || events_.contains(stopping)) return;
    process_->terminate();
    addEvent(stopping);
}

void CtlProcess::addEvent(const QJsonObject& event) {
    events_ << event;
    emit eventAdded(event);
}

void runCtl(const QStringList& arguments, QObject* context, const CtlCallback& done) {
    startCtl(arguments, context, done)->closeWriteChannel();
}

QString quotedCommand(QStringList words) {
    static const QRegularExpression plain(uR"(\A[\w./:=%-]+\z)"_s);
    for (QString& word : words)
        if (!plain.match(word).hasMatch()) word = u'\'' + word.replace(u'\'', uR"('"'"')"_s) + u'\'';
    return words.join(u' ');
}

} // namespace ui
