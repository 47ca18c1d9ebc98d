#include "ui/topics/records/payload_view.h"

#include "ui/core/bridge/run_in_pool.h"
#include "ui/core/editors/code/indentation.h"
#include "ui/core/editors/code_edit.h"
#include "ui/core/editors/hex_view.h"
#include "ui/core/models/record_text.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/page_parts.h"
#include "ui/topics/records/format_text.h"
#include "ui/topics/records/record_view_menu.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLineEdit>
#include <QStackedWidget>
#include <QTreeView>

namespace ui {

using namespace Qt::StringLiterals;

struct PayloadView::Content {
    serde::Decoded decoded;
    std::optional<serde::JsonTree> tree;
    std::optional<serde::Problem> jsonProblem;
    QString text; ///< Indented, if it is JSON or XML.
};

PayloadView::PayloadView(serde::RecordPart part, QWidget* parent) : QWidget(parent), part_(part) {
    QVBoxLayout* column = beginColumn(this, 2);
    column->setContentsMargins(0, 2, 0, 0);
    column->addLayout(buildTools());

    findEdit_ = new QLineEdit(this);
    findEdit_->setObjectName(u"findInRecord"_s);
    findEdit_->setPlaceholderText(tr("Find in this record"));
    findEdit_->setAccessibleName(findEdit_->placeholderText());
    findEdit_->setClearButtonEnabled(true);
    findEdit_->hide();
    connect(findEdit_, &QLineEdit::returnPressed, this, &PayloadView::findNext);
    findEdit_->installEventFilter(this);

    buildViews();
    column->addWidget(findEdit_);
    column->addWidget(views_, 1);
}

QLayout* PayloadView::buildTools() {
    format_ = makeLinkButton({}, "decodingFormat", this, [this] { chooseFormat(); });
    format_->setAccessibleName(tr("Decoding format"));
    schemaLink_ = makeLinkButton({}, "schemaLink", this, [this] {
        if (schema_) emit schemaRequested(qt(schema_->subject), schema_->version);
    });
    note_ = makeSummary(this, style::Text::caption);
    loadAll_ = makeLinkButton(tr("Load all"), "loadAll", this, [this] { loadAll(); });

    mode_ = new Choice(tr("Show as"), Choice::numbered({tr("Tree"), tr("Text"), tr("Raw"), tr("Hex")}), this);
    connect(mode_, &Choice::activated, this, [this] {
        preferredMode_ = mode();
        showMode();
    });
    return lineOf({format_, schemaLink_, note_}, {loadAll_, mode_});
}

void PayloadView::buildViews() {
    tree_ = new QTreeView(this);
    tree_->setModel(&json_);
    tree_->setHeaderHidden(true);
    tree_->installEventFilter(this);
    tree_->setUniformRowHeights(true);
    tree_->setFrameShape(QFrame::NoFrame);
    tree_->setAccessibleName(tr("The record as a JSON tree"));
    tree_->header()->setStretchLastSection(false);
    tree_->header()->setSectionResizeMode(JsonModel::valueColumn, QHeaderView::Stretch);
    tree_->header()->setSectionResizeMode(JsonModel::noteColumn, QHeaderView::ResizeToContents);
    tree_->header()->setResizeContentsPrecision(0); // Only the visible rows.
    tree_->setItemDelegate(new MatchDelegate(highlight_, tree_));
    tree_->setIndentation(2 * fontMetrics().averageCharWidth());

    // The bar could cover the only row with a note. It would then disappear and reappear endlessly.
    tree_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);

    tree_->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(tree_, &QTreeView::customContextMenuRequested, this, [this](const QPoint& at) {
        const QModelIndex index = tree_->indexAt(at).isValid() ? tree_->indexAt(at) : tree_->currentIndex();
        if (!index.isValid()) return;

        const Field field{.path = isKey() ? u"key"_s + json_.path(index).mid(1) : json_.path(index),
                          .text = json_.plainText(index),
                          .kind = static_cast<serde::JsonKind>(index.data(JsonModel::kindRole).toInt())};
        emit fieldMenuRequested(field, tree_->viewport()->mapToGlobal(at));
    });

    noTree_ = new EmptyState(this);
    noTree_->setCompact(); // Otherwise it takes height from the table.
    text_ = new CodeEdit(CodeEdit::Mode::view, tr("The record as text"), this);
    hex_ = new HexView(this);

    views_ = new QStackedWidget(this);
    for (QWidget* view : QWidgetList{tree_, noTree_, text_, hex_}) views_->addWidget(view);
}

PayloadView::Content PayloadView::decode(const api::Record& record, serde::RecordPart part,
                                         const RecordDecoder& decoder, std::size_t limit) {
    Content content{.decoded = decoder.decode(record, part, limit)};
    const serde::Decoded& decoded = content.decoded;
    if (decoded.format == serde::Format::hex) return content;

    if (!decoded.cut && decoded.format != serde::Format::uuid) {
        auto parsed = serde::JsonTree::parse(decoded.text);
        if (auto* tree = std::get_if<serde::JsonTree>(&parsed))
            content.tree = std::move(*tree);
        else if (content.tree = decoded.tree(); !content.tree) // That also accepts a byte order mark.
            content.jsonProblem = std::get<serde::Problem>(parsed);
    }

    content.text = qt(serde::readable_json(content.tree ? content.tree->pretty() : decoded.text));
    if (!decoded.cut && QStringView(content.text).trimmed().startsWith(u'<')) {
        if (const auto xml = indentXml(content.text)) content.text = qt(*xml);
    }
    return content;
}

RecordDecoder PayloadView::decoder() const {
    return settings_ ? settings_->recordDecoder() : RecordDecoder();
}

void PayloadView::setRecord(const api::Record& record) {
    record_ = record;
    ++generation_;
    shownBytes_ = previewBytes;
    loadAll_->setEnabled(true);
    showContent(decode(record_, part_, decoder(), previewBytes));
}

void PayloadView::loadAll() {
    loadAll_->setEnabled(false);
    shownBytes_ = serde::Decoder::max_text_bytes;
    const auto work = [record = record_, part = part_, formats = decoder()] {
        return std::make_shared<Content>(decode(record, part, formats, serde::Decoder::max_text_bytes));
    };

    runInPool(work, this, [this, generation = generation_](const std::shared_ptr<Content>& content) {
        if (generation == generation_) showContent(std::move(*content));
    });
}

void PayloadView::showContent(Content content) {
    const serde::Decoded& decoded = content.decoded;
    const bool isBinary = decoded.format == serde::Format::hex;

    hex_->setBytes(payload().value_or(base::Buffer()));
    formattedText_ = isBinary ? hexText(payload()->bytes(), 4096) : content.text;
    loadAll_->setVisible(decoded.cut && !isBinary);
    showTree(content);
    showFormat(decoded);

    // If the preferred mode cannot show this record, use the next that can. In place of the tree, a
    // placeholder explains why the expected format failed.
    const bool isChosen = settings_ && settings_->decoder(part_).format() != serde::Format::automatic;
    const bool hasFailed = (isChosen && !decoded.tried.empty()) || decoded.is_undecodable_frame();
    Mode shown = preferredMode_;
    if (shown == treeMode && json_.isEmpty() && !hasFailed) shown = textMode;
    if (shown == textMode && isBinary) shown = hexMode;

    mode_->setCurrentIndex(shown);
    showMode();
}

void PayloadView::showTree(Content& content) {
    const serde::Decoded& decoded = content.decoded;
    json_.clear();

    if (content.tree) {
        const std::uint32_t size = content.tree->size();
        json_.setTree(std::move(*content.tree), isKey() ? tr("key") : tr("value"));
        if (size <= 50'000) tree_->expandToDepth(size <= 200 ? 2 : 0);

        const int unit = fontMetrics().averageCharWidth();
        tree_->setColumnWidth(JsonModel::nameColumn, 22 * unit);
    } else if (!payload()) {
        noTree_->offer(
            u"info"_s, tr("null"),
            isKey() ? tr("This record has no key.")
                    : tr("No value. In a compacted topic that is a tombstone, which deletes its key."));
    } else if (decoded.format == serde::Format::hex && !decoded.tried.empty()) {
        const serde::Decoded::FailedAttempt& first = decoded.tried.front();
        QString title = decoded.tried.size() == 1 ? tr("Not valid %1").arg(formatName(first.format))
                                                  : tr("Unknown format");
        if (first.problem.why == serde::Problem::Why::no_schema) title = tr("Schema not available");
        if (decoded.has_failed_conversion()) title = tr("Not decoded");

        noTree_->offer(u"document"_s, title, decodeFailureText(decoded),
                       settings_ ? tr("Decode as…") : QString(), [this] { chooseFormat(); });
    } else if (decoded.cut) {
        noTree_->offer(
            u"info"_s, tr("Too large to preview"),
            tr("A JSON tree needs the whole text, %1.").arg(format::bytes(std::ssize(*payload()))));
    } else {
        noTree_->offer(u"document"_s, tr("This is not JSON"),
                       content.jsonProblem ? problemMessage(*content.jsonProblem) : QString());
    }
}

void PayloadView::showFormat(const serde::Decoded& decoded) {
    const bool isJson = decoded.format == serde::Format::text && !json_.isEmpty();
    const QString failure = decodeFailureText(decoded);
    format_->setVisible(payload() && settings_);
    const QString content = isJson ? u"JSON"_s : formatName(decoded.format);
    const bool hasEncoding = decoded.conversion == serde::Format::encoding && settings_;
    if (hasEncoding)
        format_->setText(u"%1 · %2"_s.arg(qt(settings_->decoder(part_).spec()), content));
    else if (decoded.conversion && decoded.tried.empty())
        format_->setText(u"%1 · %2"_s.arg(formatName(*decoded.conversion), content));
    else
        format_->setText(content);
    format_->setToolTip(failure.isEmpty() ? tr("Decode with another format") : failure);

    schema_ = decoded.schema;
    schemaLink_->setVisible(schema_ && !schema_->subject.empty());
    if (schema_) {
        QString subject = fontMetrics().elidedText(qt(schema_->subject), Qt::ElideMiddle,
                                                   22 * fontMetrics().averageCharWidth());
        schemaLink_->setText(
            u"%1 v%2"_s.arg(subject.replace(u'&', "&&"_L1), QString::number(schema_->version)));
        schemaLink_->setToolTip(tr("Open %1 on the Schemas page").arg(qt(schema_->subject)));
    }

    if (!loadAll_->isHidden())
        note_->setText(tr("Only the start of %1 is shown").arg(format::bytes(std::ssize(*payload()))));
    else
        note_->setText(decoded.frame ? frameText(*decoded.frame) : failure.section(u'\n', 0, 0));
}

PayloadView::Mode PayloadView::mode() const {
    return static_cast<Mode>(mode_->currentIndex());
}

QString PayloadView::rawText() const {
    if (!payload()) return {};

    const base::Bytes bytes = payload()->bytes();
    const QString text = qt(base::as_text(bytes.first(std::min(bytes.size(), shownBytes_))));
    return bytes.size() > shownBytes_ ? text + u'…' : text;
}

void PayloadView::showMode() {
    const QString text = mode() == rawMode ? rawText() : formattedText_;
    text_->setCode(showsText() ? text : QString());
    if (showsText()) findEdit_->hide(); // The editor has its own.

    if (!payload() || (mode() == treeMode && json_.isEmpty())) return views_->setCurrentWidget(noTree_);
    if (mode() == hexMode) return views_->setCurrentWidget(hex_);

    const QList<MatchHighlight::Range> matches = highlight_.find(text.left(previewBytes));
    if (mode() == treeMode) {
        const MatchHighlight::Range first = matches.value(0);
        views_->setCurrentWidget(tree_);
        return tree_->scrollTo(json_.find(formattedText_.mid(first.start, first.length), {}));
    }

    QList<CodeEdit::Range> ranges;
    for (const auto& [start, length] : matches) ranges.append({start, length});
    text_->setHighlights(ranges);
    views_->setCurrentWidget(text_);
}

void PayloadView::chooseFormat() {
    auto* menu = new QMenu(this);
    fillFormatMenu(menu, settings_, part_, window());
    popUp(menu, format_->mapToGlobal(format_->rect().bottomLeft()));
}

bool PayloadView::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize && watched == tree_) {
        const bool isNarrow = tree_->width() < 75 * fontMetrics().averageCharWidth();
        tree_->setColumnHidden(JsonModel::noteColumn, isNarrow);
    }

    if (event->type() != QEvent::ShortcutOverride && event->type() != QEvent::KeyPress)
        return QWidget::eventFilter(watched, event);

    // Handle both keys here, before the window's and the page's shortcuts do.
    auto* key = static_cast<QKeyEvent*>(event);
    const bool away = watched == findEdit_ && key->key() == Qt::Key_Escape;
    const bool copy = watched == tree_ && key->matches(QKeySequence::Copy);
    if (!away && !copy) return QWidget::eventFilter(watched, event);

    event->accept();
    if (event->type() == QEvent::ShortcutOverride) return true;

    if (away) {
        findEdit_->hide();
        views_->currentWidget()->setFocus();
    }
    if (copy) QGuiApplication::clipboard()->setText(json_.rawText(tree_->currentIndex()));
    return true;
}

void PayloadView::find() {
    if (showsText()) return text_->showFind();

    findEdit_->show();
    findEdit_->setFocus(Qt::ShortcutFocusReason);
    findEdit_->selectAll();
}

void PayloadView::findNext() {
    const QString wanted = findEdit_->text();
    bool found = false;

    if (mode() == treeMode) {
        const QModelIndex at = json_.find(wanted, tree_->currentIndex());
        found = at.isValid();
        if (found) tree_->setCurrentIndex(at);
    } else if (mode() == hexMode) {
        const QByteArray bytes = wanted.toUtf8();
        found = hex_->find(
            base::as_bytes(std::string_view(bytes.data(), static_cast<std::size_t>(bytes.size()))));
    }

    style::setStyleProperty(findEdit_, "invalid", !found && !wanted.isEmpty());
    findEdit_->setToolTip(found || wanted.isEmpty() ? QString() : tr("Not found."));
}

} // namespace ui
