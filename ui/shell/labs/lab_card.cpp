#include "ui/shell/labs/lab_card.h"

#include "ui/core/panes/page_parts.h"
#include "ui/core/widgets/form_layout.h"
#include "ui/shell/labs/lab_text.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QProgressBar>
#include <QScrollBar>
#include <QTimer>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

QPushButton* makeLabCopyButton(const QString& label, const char* name, const QString* text, QWidget* parent) {
    QPushButton* button =
        makeLinkButton(label, name, parent, [text] { QGuiApplication::clipboard()->setText(*text); });
    QObject::connect(button, &QPushButton::clicked, button, [button, label] {
        button->setText(LabCard::tr("Copied"));
        QTimer::singleShot(1500, button, [button, label] { button->setText(label); });
    });
    return button;
}

QLabel* makeLabHeading(const QString& text, QWidget* parent, style::Text role) {
    QLabel* label = makeNote(QString(text).remove(u'`'), parent, role, style::Tone::normal);
    label->setMinimumWidth(1); // A long word must not widen the card.
    return label;
}

/// New widgets are at the end of the window's tab order, wherever they are shown.
void chainLabTabOrder(QWidget& card) {
    QWidget* previous = nullptr;
    for (QWidget* widget : card.findChildren<QWidget*>()) {
        if (!(widget->focusPolicy() & Qt::TabFocus) || widget->focusProxy()) continue;
        if (previous) QWidget::setTabOrder(previous, widget);
        previous = widget;
    }
}

} // namespace

LabCard::LabCard(CtlProcess& lab, std::function<void()> leave, QWidget* parent) : Card(parent), lab_(lab) {
    body()->addWidget(labTitle_ = makeLabHeading(tr("Lab"), this, style::Text::strong));
    body()->addWidget(progress_ = new QProgressBar(this));
    body()->addWidget(caption_ = makeNote({}, this, style::Text::caption));
    body()->addWidget(scroll_ = new QScrollArea(this), 1);
    body()->addWidget(status_ = makeNote("labStatus", style::Tone::muted, this));

    progress_->setTextVisible(false);
    progress_->setAccessibleName(tr("Progress"));
    scroll_->setAccessibleName(tr("Lab"));
    setFocusProxy(scroll_);

    hint_ = makeButton(tr("Hint"), "labHint", this, [this] {
        addBox(tr("Hint"), hintText_);
        offer(status_->text(), {hint_, solve_});
        hint_->setEnabled(false);
    });
    solve_ = makeButton(tr("Show me"), "labShow", this, [this] { lab_.reply(u"show"_s); });
    solve_->setToolTip(tr("Does the task for you, and shows the commands."));
    next_ = makePrimaryButton(tr("Next"), "labNext", this, [this] { lab_.reply({}); });

    terminal_ = makeLabCopyButton(tr("Copy terminal setup"), "labTerminal", &script_, this);
    terminal_->setToolTip(tr("Paste it into a terminal to use command-line tools on the lab's cluster."));
    terminal_->hide();

    leave_ = makeLinkButton(tr("Leave"), "labLeave", this, std::move(leave));
    leave_->setToolTip(tr("The lab's cluster is deleted, and your progress is kept."));

    body()->addLayout(lineOf({hint_, solve_}, {next_}));
    body()->addLayout(lineOf({terminal_}, {leave_}));

    connect(scroll_->verticalScrollBar(), &QScrollBar::rangeChanged, this, &LabCard::scrollToNewBox,
            Qt::QueuedConnection);
    connect(&lab, &CtlProcess::eventAdded, this, &LabCard::apply);
    for (const QJsonObject& event : lab.events()) apply(event);
}

void LabCard::beginView(const QString& caption, const QString& title, int position) {
    caption_->setText(caption);
    progress_->setRange(0, steps_ + questions_);
    progress_->setValue(position);
    offer({});

    content_ = beginScrolling(scroll_);
    scroll_->setFocusPolicy(Qt::StrongFocus);
    content_->setContentsMargins(0, 0, 0, 0);
    content_->addWidget(makeLabHeading(title, this, style::Text::title));
    content_->addStretch(1);
}

QWidget* LabCard::addBox(const QString& heading, const QString& markdown, const QString& banner) {
    auto* box = new QFrame(this);
    box->setProperty(banner.isEmpty() ? "card" : "banner", banner.isEmpty() ? u"code"_s : banner);

    auto* column = new QVBoxLayout(box);
    column->addWidget(makeLabHeading(heading, box, style::Text::strong));
    if (!markdown.isEmpty()) column->addWidget(makeLabMarkdown(markdown, box));

    // The first box comes with the title and the explanation, which the student has yet to read.
    if (content_->count() > 3) newBox_ = box;
    content_->insertWidget(content_->count() - 1, box);
    return box;
}

void LabCard::scrollToNewBox() {
    if (newBox_) scroll_->verticalScrollBar()->setValue((measurements_ ? measurements_ : newBox_)->y());
}

void LabCard::offer(const QString& status, const QList<QPushButton*>& buttons) {
    // A student who works on a page keeps the focus there.
    const bool hadFocus = isAncestorOf(window()->focusWidget());
    if (hadFocus) setFocus();
    setOptionalText(status_, status);
    for (QPushButton* button : {hint_, solve_, next_}) button->setVisible(buttons.contains(button));
    if (hadFocus && buttons.contains(next_)) next_->setFocus();
    chainLabTabOrder(*this);
}

void LabCard::showQuestion(const QJsonObject& question) {
    const bool isQuiz = question[u"kind"] == "quiz"_L1;
    if (isQuiz) {
        beginView(tr("Question %1 of %2").arg(questionsAsked_ + 1).arg(questions_), tr("Quiz"),
                  steps_ + questionsAsked_);
        ++questionsAsked_;
    }

    QWidget* box = addBox(isQuiz ? tr("Question") : tr("Predict"), question[u"text"].toString());
    box->layout()->addWidget(choices_ = new QWidget(box));
    QVBoxLayout* list = beginColumn(choices_, 6);

    choiceTexts_ = question[u"choices"].toVariant().toStringList();
    for (int number = 1; const QString& text : std::as_const(choiceTexts_)) {
        // A button cannot wrap its own text.
        QPushButton* button = makeButton({}, "labChoice", choices_,
                                         [this, line = QString::number(number++)] { lab_.reply(line); });
        button->setAccessibleName(text);
        button->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Preferred);
        (new QVBoxLayout(button))->addWidget(makeLabHeading(text, button, style::Text::body));
        list->addWidget(button);
    }

    offer(tr("Choose an answer."));
}

void LabCard::onReply(const QString& line) {
    offer({});
    if (!choices_ || choices_->isHidden()) return;
    choices_->hide();
    choices_->parentWidget()->layout()->addWidget(
        makeLabMarkdown(tr("**Your answer:** %1").arg(choiceTexts_.value(line.toInt() - 1)), this));
}

void LabCard::showAnswer(const QJsonObject& answer) {
    const bool isCorrect = answer[u"correct"].toBool();
    const QString text = tr("**Answer:** %1").arg(answer[u"answer"].toString()) + u"\n\n"_s +
                         answer[u"explanation"].toString();
    const QWidget* box =
        isCorrect ? addBox(tr("You were right"), text) : addBox(tr("Not quite"), text, u"warning"_s);
    style::setTone(box->findChild<QLabel*>(), isCorrect ? style::Tone::ok : style::Tone::warning);
}

void LabCard::showSolution() {
    if (!solution_.isEmpty()) {
        QLayout* box = addBox(tr("Solution"), {})->layout();
        QPushButton* copy = makeLabCopyButton(tr("Copy commands"), "labCopySolution", &solution_, this);
        box->addWidget(makeLabCode(solution_, this));
        box->addWidget(copy);
        box->setAlignment(copy, Qt::AlignRight);
    }
    offer(tr("Running the solution…"));
}

void LabCard::applyToStep(const QString& name, const QJsonObject& event) {
    const QString text = event[u"text"].toString();

    if (name == "question"_L1) return showQuestion(event);
    if (name == "reply"_L1) return onReply(text);
    if (name == "answer"_L1) return showAnswer(event);
    if (name == "solving"_L1) return showSolution();
    if (name == "pause"_L1) return offer({}, {next_});

    if (name == "task"_L1) {
        hint_->setEnabled(true);
        hintText_ = event[u"hint"].toString();
        solution_ = event[u"solution"].toString().trimmed();

        addBox(tr("Task"), text, u"info"_s);
        offer(tr("The lab goes on when the task is done."), {hint_, solve_});
    } else if (name == "done"_L1) {
        measurements_ = addBox(tr("Task done"), {});
        style::setTone(measurements_->findChild<QLabel*>(), style::Tone::ok);
        progress_->setValue(progress_->value() + 1);
        offer(tr("Measuring…"));
    } else if (name == "measurement"_L1 && measurements_) {
        QLabel* label = makeLabHeading(event[u"label"].toString(), this, style::Text::caption);
        style::setTone(label, style::Tone::muted);
        measurements_->layout()->addWidget(label);
        measurements_->layout()->addWidget(makeLabCode(event[u"value"].toString(), this));
    } else if (name == "problem"_L1) {
        addBox(tr("A command failed"), {}, u"bad"_s)->layout()->addWidget(makeLabCode(text, this));
        if (!measurements_) offer(tr("To reset this step, leave the lab and resume it."), {solve_});
    }
}

void LabCard::apply(const QJsonObject& event) {
    const QString name = event[u"event"].toString(), error = event[u"error"].toString();
    const int index = event[u"index"].toInt();
    const QString step = tr("Step %1 of %2").arg(index + 1).arg(steps_);

    if (name == "started"_L1) {
        beginView({}, tr("Starting the lab's cluster…"), 0);
    } else if (name == "lab"_L1) {
        labTitle_->setText(event[u"title"].toString());
        steps_ = event[u"steps"].toInt();
        questions_ = event[u"questions"].toInt();
        script_ = quotedCommand({u"."_s, event[u"script"].toString()});
        terminal_->show();
    } else if (name == "restoring"_L1) {
        beginView(step, tr("Restoring your progress…"), index);
    } else if (name == "step"_L1) {
        beginView(step, event[u"title"].toString(), index);
        content_->insertWidget(1, makeLabMarkdown(event[u"text"].toString(), this));
        offer(tr("Preparing the step…"));
    } else if (name == "finished"_L1) {
        beginView({}, tr("The lab is finished"), steps_ + questions_);
        if (questions_ > 0)
            addBox(tr("Quiz"), tr("Correct answers: %1 of %2").arg(event[u"score"].toInt()).arg(questions_));
    } else if (name == "exited"_L1) {
        if (!error.isEmpty()) {
            beginView({}, tr("The lab has stopped"), 0);
            addBox(tr("A command failed"), {}, u"bad"_s)->layout()->addWidget(makeLabCode(error, this));
            progress_->hide();
        }

        offer({});
        terminal_->hide();
        leave_->setText(tr("Close"));
    } else {
        applyToStep(name, event);
    }
}

} // namespace ui
