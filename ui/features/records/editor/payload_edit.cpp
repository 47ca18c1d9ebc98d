#include "ui/features/records/editor/payload_edit.h"

#include "ui/core/bridge/session_bridge.h"
#include "ui/core/models/record_text.h"
#include "ui/core/style/colors.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/layouts.h"
#include "ui/features/records/format_text.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPlainTextEdit>
#include <QSettings>
#include <QTextBlock>
#include <utility>

namespace ui {

using namespace Qt::StringLiterals;

namespace {
/// Longer texts are not validated on each keystroke.
constexpr qsizetype maxValidatedSize = 1 << 20;
} // namespace

PayloadEdit::PayloadEdit(SessionBridge& bridge, serde::RecordPart part, QWidget* parent)
    : QWidget(parent), bridge_(bridge), watch_(bridge, part, this),
      singleLine_(part == serde::RecordPart::key) {
    const QString title = singleLine_ ? tr("Key") : tr("Value");
    QLabel* caption = makeLabel(title, this, style::Text::caption, style::Tone::muted);
    validationLabel_ = makeLabel({}, this, style::Text::caption, style::Tone::muted);

    encodingBox_ = new QComboBox(this);
    encodingBox_->addItems({tr("Text"), tr("Hex"), tr("Null"), tr("Schema")});
    encodingBox_->setAccessibleName(tr("Format of %1").arg(title));
    encodingBox_->setToolTip(
        tr("Null means absent: a record with a null key goes to any partition, and a null "
           "value is a tombstone"));

    field_ = new QPlainTextEdit(this);
    field_->setFont(style::font(style::Text::mono));
    field_->setAccessibleName(title);
    if (!singleLine_) field_->document()->setDocumentMargin(0);
    field_->setTabChangesFocus(true);
    field_->setWordWrapMode(QTextOption::WrapAnywhere); // Keeps editing fast on long lines.
    field_->setLineWrapMode(singleLine_ ? QPlainTextEdit::NoWrap : QPlainTextEdit::WidgetWidth);
    caption->setBuddy(field_);

    const int lineHeight = QFontMetrics(field_->font()).lineSpacing();
    if (singleLine_) {
        field_->setFixedHeight(lineHeight + 20);
        field_->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
        field_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
        field_->installEventFilter(this);
    } else {
        field_->setMinimumHeight(2 * lineHeight + 20);
        // Fill the available height without requesting more.
        field_->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    }

    auto* head = new QHBoxLayout;
    head->setContentsMargins(0, 0, 0, 0);
    head->addWidget(caption);
    head->addStretch();
    head->addWidget(validationLabel_);
    head->addWidget(encodingBox_);

    QVBoxLayout* column = beginColumn(this, 3);
    column->addLayout(head);
    column->addWidget(field_, 1);
    buildSchemaRows(bridge, title);

    connect(field_, &QPlainTextEdit::textChanged, this, [this] {
        // An edited record is new input, so it follows the topic's subject again.
        if (std::exchange(isVerbatim_, false) && form() == Form::text) proposeForm(textForm());

        // Typing into a null field switches it to text.
        if (form() == Form::null && !field_->document()->isEmpty()) {
            textBeforeNull_.clear();
            proposeForm(textForm());
        }
        refresh();
    });

    connect(encodingBox_, &QComboBox::currentIndexChanged, this, [this] {
        recordChosenForm();
        onFormSelected();
    });
    // Selecting the proposed form again is also a choice.
    connect(encodingBox_, &QComboBox::activated, this, [this] {
        recordChosenForm();
        refresh();
    });

    refresh();
}

void PayloadEdit::buildSchemaRows(SessionBridge& bridge, const QString& title) {
    picker_ = new SchemaPicker(bridge, title, this);
    schemaLabel_ = new ElidedLabel(this);
    style::styleLabel(schemaLabel_, style::Text::caption, style::Tone::bad);

    auto* column = static_cast<QVBoxLayout*>(layout());
    static_cast<QHBoxLayout*>(column->itemAt(0)->layout())->insertWidget(1, picker_, 1);
    column->addWidget(schemaLabel_);

    connect(picker_, &SchemaPicker::changed, this, &PayloadEdit::refresh);
    connect(picker_, &SchemaPicker::sampleRequested, this, &PayloadEdit::insertSample);
    connect(picker_, &SchemaPicker::chosen, this, &PayloadEdit::recordChosenForm);
    connect(&watch_, &SubjectWatch::changed, this, &PayloadEdit::followSubject);
}

void PayloadEdit::setTopic(const api::TopicRow& topic) {
    if (std::exchange(topic_, {topic.name, topic.id}) == std::pair(topic.name, topic.id)) return;
    const QStringList saved = QSettings().value(settingsKey()).toStringList();
    chosen_ = {saved.value(0),
               saved.value(1) == "schema"_L1 ? Form::schema : Form::text,
               {saved.value(2), saved.value(3).toInt(), saved.value(4).toStdString()}};
    watch_.setTopic(qt(topic.name));
}

QString PayloadEdit::settingsKey() const {
    return u"produce/%1/%2/%3"_s.arg(qt(bridge_.cluster().name).replace(u'/', u'|'), qt(topic_.first),
                                     singleLine_ ? u"key"_s : u"value"_s);
}

QString PayloadEdit::situation() const {
    return u"%1 %2"_s.arg(qt(serde::schema_id_text(topic_.second))).arg(static_cast<int>(watch_.state()));
}

const PayloadEdit::Chosen* PayloadEdit::chosen() const {
    return chosen_.situation == situation() ? &chosen_ : nullptr;
}

void PayloadEdit::followSubject() {
    const SchemaPicker::Choice wanted = chosen() ? chosen_.schema : SchemaPicker::Choice{watch_.subject()};
    if (const QSignalBlocker quiet(picker_); picker_->choice() != wanted) picker_->choose(wanted);
    proposeForm(form() == Form::text || form() == Form::schema ? textForm() : form());
}

void PayloadEdit::recordChosenForm() {
    isVerbatim_ = false;
    if (form() != Form::text && form() != Form::schema) return;

    const auto& [subject, version, message] = picker_->choice();
    chosen_ = {situation(), form(), picker_->choice()};

    // A choice during an outage of the registry must not apply to the next outage.
    if (topic_.first.empty() || watch_.state() == SubjectWatch::State::unknown) return;
    QSettings().setValue(settingsKey(),
                         QStringList{situation(), form() == Form::schema ? u"schema"_s : u"text"_s, subject,
                                     QString::number(version), qt(message)});
}

PayloadEdit::Form PayloadEdit::textForm() const {
    if (isVerbatim_) return Form::text;
    if (chosen()) return chosen_.form;
    return watch_.schema() ? Form::schema : Form::text;
}

void PayloadEdit::proposeForm(Form form) {
    const QSignalBlocker quiet(encodingBox_);
    setForm(form);
    refresh();
}

void PayloadEdit::encode() {
    encoded_.clear();
    field_->setExtraSelections({});

    schemaProblem_ = form() == Form::schema ? picker_->problem() : QString();
    if (form() == Form::text && watch_.state() == SubjectWatch::State::unknown && !isVerbatim_ && !chosen()) {
        schemaProblem_ =
            watch_.failure().isEmpty()
                ? SchemaPicker::tr("Loading the schema…")
                : tr("Choose Text to send without a schema. The registry failed: %1").arg(watch_.failure());
    }

    if (form() != Form::schema || !picker_->encoder()) return;
    auto result = picker_->encoder()->encode(field_->toPlainText().toStdString());
    if (result) {
        encoded_ = std::move(*result);
        return;
    }

    const serde::SchemaError error = result.error();
    schemaProblem_ = field_->document()->isEmpty()
                         ? tr("Enter JSON, or click Sample.")
                         : qt(serde::describe({.message = error.message, .path = error.path}));

    const QTextBlock line = field_->document()->findBlockByNumber(error.line - 1);
    if (!line.isValid()) return;

    QTextEdit::ExtraSelection mark{QTextCursor(line), {}};
    mark.cursor.setPosition(
        line.position() +
        static_cast<int>(QString::fromUtf8(line.text().toUtf8().left(error.column - 1)).size()));
    mark.cursor.movePosition(QTextCursor::NextCharacter, QTextCursor::KeepAnchor);
    mark.cursor.movePosition(QTextCursor::EndOfWord, QTextCursor::KeepAnchor);

    mark.format.setUnderlineStyle(QTextCharFormat::WaveUnderline);
    mark.format.setUnderlineColor(style::colors().bad.shape);
    field_->setExtraSelections({mark});
}

void PayloadEdit::insertSample() {
    if (!picker_->encoder()) return;

    base::Rng rng = base::Rng::from_system();
    const auto json = picker_->encoder()->sample(rng);
    if (!json) {
        schemaLabel_->setText(qt(serde::describe(json.error())));
        return schemaLabel_->show();
    }

    field_->selectAll(); // Unlike setPlainText(), this can be undone.
    field_->insertPlainText(qt(*json));
    field_->moveCursor(QTextCursor::Start);
}

PayloadEdit::Form PayloadEdit::form() const {
    return static_cast<Form>(encodingBox_->currentIndex());
}

void PayloadEdit::setForm(Form form) {
    encodingBox_->setCurrentIndex(static_cast<int>(form));
}

PayloadEdit::Payload PayloadEdit::payload() const {
    switch (form()) {
    case Form::null:
        return std::nullopt;
    case Form::hex:
        return parseHex(field_->toPlainText()).value_or(std::vector<base::Byte>());
    case Form::schema:
        return encoded_;
    case Form::text:
        break;
    }

    const QByteArray bytes = field_->toPlainText().toUtf8();
    return std::vector<base::Byte>(bytes.begin(), bytes.end());
}

void PayloadEdit::setPayload(const Payload& payload) {
    isVerbatim_ = false;
    textBeforeNull_.clear();

    if (!payload) {
        field_->clear();
        return setForm(Form::null);
    }

    const QByteArray bytes(reinterpret_cast<const char*>(payload->data()),
                           static_cast<qsizetype>(payload->size()));
    if (isText(*payload)) {
        proposeForm(Form::text);
        field_->setPlainText(QString::fromUtf8(bytes));
        // The editor would alter line endings, non-breaking spaces and BOMs, so show such data as hex.
        isVerbatim_ = field_->toPlainText().toUtf8() == bytes;
        if (isVerbatim_) return refresh();
    }

    setForm(Form::hex);
    field_->setPlainText(QString::fromLatin1(bytes.toHex(' ')));
}

PayloadEdit::Draft PayloadEdit::draft() const {
    return {form(), form() == Form::null ? textBeforeNull_ : field_->toPlainText(), picker_->choice(),
            isVerbatim_};
}

void PayloadEdit::restore(const Draft& draft) {
    proposeForm(Form::text);
    field_->setPlainText(draft.text);
    const QSignalBlocker quietPicker(picker_), quietBox(encodingBox_); // The user makes no new choice.
    picker_->choose(draft.schema);
    setForm(draft.form);
    isVerbatim_ = draft.isVerbatim;
    onFormSelected();
}

bool PayloadEdit::isValid() const {
    if (!schemaProblem_.isEmpty()) return false;
    return form() != Form::hex || parseHex(field_->toPlainText()).has_value();
}

void PayloadEdit::onFormSelected() {
    if (form() == Form::null) {
        textBeforeNull_ = field_->toPlainText();
        field_->clear();
    } else if (field_->document()->isEmpty() && !textBeforeNull_.isEmpty()) {
        field_->setPlainText(std::exchange(textBeforeNull_, QString()));
    }
    refresh();
}

void PayloadEdit::refresh() {
    encode();
    picker_->setVisible(form() == Form::schema);
    schemaLabel_->setText(schemaProblem_);
    schemaLabel_->setVisible(!schemaProblem_.isEmpty());

    // Placeholder text wraps, so use the short versions in a single-line field.
    const QString null = singleLine_ ? tr("null") : tr("null: type to write something");
    const QString empty = singleLine_ ? tr("empty, not null") : tr("empty: zero bytes, not null");
    field_->setPlaceholderText(form() == Form::null     ? null
                               : form() == Form::hex    ? tr("such as 00 ff 7b")
                               : form() == Form::schema ? QStringLiteral("JSON")
                                                        : empty);
    style::setStyleProperty(field_, "invalid", !isValid());

    QString verdict;
    auto tone = style::Tone::muted;
    const QString text = field_->toPlainText();
    if (form() == Form::hex) {
        const auto bytes = parseHex(text);
        verdict = bytes ? tr("%1 byte(s)", nullptr, format::plural(bytes->size())).arg(bytes->size())
                        : tr("invalid hex");
        tone = bytes ? style::Tone::muted : style::Tone::bad;
    } else if (form() == Form::schema && isValid()) {
        verdict = QStringLiteral("✓"); // The subject needs the rest of the row.
        tone = style::Tone::ok;
    } else if (form() == Form::text && watch_.schema()) {
        verdict = tr("⚠ schema not used");
        tone = style::Tone::warning;
    } else if (form() == Form::text && !singleLine_ && text.size() < maxValidatedSize) {
        // Validate only text that starts like JSON, since plain text is allowed too.
        const QString start = text.trimmed().left(1);
        const bool meant = start == QLatin1String("{") || start == QLatin1String("[");
        const auto parsed = serde::JsonTree::parse(text.toStdString());
        const bool json = meant && std::holds_alternative<serde::JsonTree>(parsed);

        if (meant) verdict = json ? tr("JSON ✓") : tr("invalid JSON");
        if (meant && !json) validationLabel_->setToolTip(problemMessage(std::get<serde::Problem>(parsed)));
        tone = json ? style::Tone::ok : style::Tone::muted;
    }

    validationLabel_->setText(verdict);
    style::setTone(validationLabel_, tone);
    emit changed();
}

bool PayloadEdit::eventFilter(QObject* watched, QEvent* event) {
    if (watched == field_ && event->type() == QEvent::KeyPress) {
        auto* key = static_cast<QKeyEvent*>(event);
        // In a single-line field, Enter moves to the next field. The Produce tab handles Ctrl+Enter.
        if ((key->key() == Qt::Key_Return || key->key() == Qt::Key_Enter) &&
            !(key->modifiers() & Qt::ControlModifier)) {
            focusNextChild();
            return true;
        }
    }

    return QWidget::eventFilter(watched, event);
}

} // namespace ui
