#include "ui/features/records/record_detail.h"

#include "ui/core/editors/hex_view.h"
#include "ui/core/models/record_text.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/style/colors.h"
#include "ui/features/records/format_text.h"
#include "ui/features/records/record_view_menu.h"

#include <QClipboard>
#include <QComboBox>
#include <QDateTime>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QStackedWidget>
#include <QTabWidget>
#include <QTableWidget>
#include <QTreeView>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

enum HeaderColumn { headerNameColumn, headerValueColumn, headerColumnCount };

/// Longer texts get line breaks, because laying out a multi-megabyte line would freeze the window.
constexpr qsizetype longText = 1 << 20, longLine = 16 << 10;

QString displayText(base::Bytes bytes) {
    const QString text =
        QString::fromUtf8(reinterpret_cast<const char*>(bytes.data()), static_cast<qsizetype>(bytes.size()));
    if (text.size() <= longText) return text;

    QString broken;
    broken.reserve(text.size() + text.size() / longLine);
    qsizetype run = 0;
    for (const QChar c : text) {
        run = c == u'\n' ? 0 : run + 1;
        broken += c;
        if (run < longLine || c.isHighSurrogate()) continue;

        broken += u'\n';
        run = 0;
    }

    return broken;
}

} // namespace

RecordDetail::RecordDetail(QWidget* parent) : QFrame(parent) {
    setProperty("card", u"true"_s);
    setAccessibleName(tr("The selected record"));

    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(16, 10, 12, 10);
    column->setSpacing(4);

    buildHead();
    column->addWidget(mismatchLabel_ = makeNote({}, this, style::Text::caption, style::Tone::bad));
    buildTabs();

    sizeColumns();
    clear();
}

void RecordDetail::buildHead() {
    positionLabel_ = makeLabel({}, this, style::Text::strong);
    positionLabel_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    metadataLabel_ = makeSummary(this, style::Text::caption);

    auto* row = new QHBoxLayout;
    row->addWidget(positionLabel_);
    row->addSpacing(8);
    addSchemaLink(row);
    row->addWidget(metadataLabel_, 1);

    auto* links = new QHBoxLayout;
    links->setAlignment(Qt::AlignLeft);

    const auto link = [&](const QString& text, const QString& tip, auto signal) {
        QPushButton* button = makeLinkButton(text, "", this, std::bind_front(signal, this));
        button->setToolTip(tip);
        links->addWidget(button);
        return button;
    };

    link(tr("Copy"), tr("The record as one line of JSON (Ctrl+C in the table)"),
         &RecordDetail::copyRequested);
    link(tr("Resend…"), tr("Copy the record into the Produce tab"), &RecordDetail::resendRequested);
    sameKeyButton_ = link(tr("Find all with this key"), {}, &RecordDetail::findKeyRequested);

    headerLayout_ = new QHBoxLayout;
    headerLayout_->addLayout(row, 1);
    headerLayout_->addLayout(links);
    static_cast<QVBoxLayout*>(layout())->addLayout(headerLayout_);
}

void RecordDetail::addSchemaLink(QBoxLayout* row) {
    schemaLink_ = makeLinkButton({}, "schemaLink", this, [this] {
        if (schema_) emit schemaRequested(qt(schema_->subject), schema_->version);
    });
    frameLabel_ = new ElidedLabel(Qt::ElideMiddle, this);
    style::styleLabel(frameLabel_, style::Text::caption, style::Tone::muted);
    row->addWidget(schemaLink_);
    row->addWidget(frameLabel_);
}

void RecordDetail::setNarrow(bool narrow) {
    headerLayout_->setDirection(narrow ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    if (narrow == (tabs_->cornerWidget() == nullptr)) return;

    // The tabs need the whole width, so the controls beside them get their own row.
    if (narrow) {
        tabs_->setCornerWidget(nullptr);
        headerLayout_->addWidget(cornerWidget_, 0, Qt::AlignLeft);
    } else {
        headerLayout_->removeWidget(cornerWidget_);
        tabs_->setCornerWidget(cornerWidget_);
    }

    cornerWidget_->show();
    sizeColumns();
}

void RecordDetail::sizeColumns() {
    const bool narrow = headerLayout_->direction() == QBoxLayout::TopToBottom;
    const int unit = fontMetrics().averageCharWidth();
    const int nameWidth = (narrow ? 17 : 30) * unit;
    tree_->setIndentation((narrow ? 2 : 3) * unit);
    tree_->setColumnWidth(JsonModel::nameColumn, nameWidth);
    tree_->setColumnWidth(JsonModel::valueColumn, 44 * unit);
    headers_->setColumnWidth(headerNameColumn, nameWidth);
}

void RecordDetail::buildTabs() {
    tabs_ = makeTabs("recordTabs", this);

    tree_ = new QTreeView(this);
    tree_->setModel(&json_);
    tree_->setHeaderHidden(true);
    tree_->installEventFilter(this);
    tree_->setUniformRowHeights(true);
    tree_->setFrameShape(QFrame::NoFrame);
    tree_->setAccessibleName(tr("The record as a JSON tree"));
    tree_->header()->setStretchLastSection(true);
    tree_->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(tree_, &QTreeView::customContextMenuRequested, this, &RecordDetail::showTreeMenu);

    jsonEmptyState_ = new EmptyState(this);
    jsonEmptyState_->setCompact(); // Otherwise it takes height from the table.
    connect(jsonEmptyState_, &EmptyState::triggered, this, [this] {
        if (loadAll_->isHidden())
            chooseFormat();
        else
            refresh(true);
    });

    jsonStack_ = new QStackedWidget(this);
    jsonStack_->addWidget(tree_);
    jsonStack_->addWidget(jsonEmptyState_);

    text_ = new QPlainTextEdit(this);
    text_->setReadOnly(true);
    // Word wrapping is quadratic in the line length, and JSON is often one long line.
    text_->setWordWrapMode(QTextOption::WrapAnywhere);
    text_->setFont(style::font(style::Text::mono));
    text_->setFrameShape(QFrame::NoFrame);
    text_->setAccessibleName(tr("The record as text"));

    hex_ = new HexView(this);

    headers_ = new QTableWidget(0, headerColumnCount, this);
    headers_->setHorizontalHeaderLabels({tr("Header"), tr("Value")});
    headers_->verticalHeader()->hide();
    headers_->horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    headers_->setShowGrid(false);
    headers_->setTabKeyNavigation(false);
    headers_->setEditTriggers(QAbstractItemView::NoEditTriggers);
    headers_->setSelectionBehavior(QAbstractItemView::SelectRows);
    headers_->setAccessibleName(tr("Headers"));
    headers_->horizontalHeader()->setStretchLastSection(true);

    tabs_->addTab(jsonStack_, tr("JSON"));
    tabs_->addTab(text_, tr("Text"));
    tabs_->addTab(hex_, tr("Hex"));
    tabs_->addTab(headers_, tr("Headers"));
    connect(tabs_, &QTabWidget::currentChanged, this, [this](int tab) {
        if (!switchingTab_) preferredTab_ = tab;
    });

    QWidget* corner = cornerWidget_ = new QWidget(this);
    auto* row = new QHBoxLayout(corner);
    row->setContentsMargins(0, 0, 0, 2);
    loadAll_ = makeLinkButton({}, "loadAll", corner, [this] { refresh(true); });

    findEdit_ = new QLineEdit(corner);
    findEdit_->setPlaceholderText(tr("Find in this record"));
    findEdit_->setAccessibleName(findEdit_->placeholderText());
    findEdit_->setClearButtonEnabled(true);
    findEdit_->setMaximumWidth(200);
    findEdit_->hide();
    connect(findEdit_, &QLineEdit::returnPressed, this, &RecordDetail::findNext);
    findEdit_->installEventFilter(this);

    partChoice_ = new QComboBox(corner);
    partChoice_->addItems({tr("Value"), tr("Key")});
    partChoice_->setAccessibleName(tr("Part of the record to show"));
    connect(partChoice_, &QComboBox::currentIndexChanged, this, [this] { refresh(false); });

    format_ = makeLinkButton({}, "decodingFormat", corner, [this] { chooseFormat(); });
    format_->setAccessibleName(tr("Decoding format"));

    row->addWidget(loadAll_);
    row->addWidget(findEdit_);
    row->addWidget(format_);
    row->addWidget(partChoice_);

    tabs_->setCornerWidget(corner);
    static_cast<QVBoxLayout*>(layout())->addWidget(tabs_, 1);
}

QString RecordDetail::origin(const api::Record& record) {
    QStringList parts;
    if (record.timestamp_ms >= 0)
        parts << format::timeWithDate(record.timestamp_ms, QDateTime::currentMSecsSinceEpoch());
    parts << (record.log_append_time ? u"LogAppendTime"_s : u"CreateTime"_s);
    parts << (record.compression == api::Compression::none ? tr("not compressed")
                                                           : codecName(record.compression));
    parts << tr("batch of %1").arg(format::number(record.batch_count));

    if (record.producer_id >= 0) {
        parts << tr("producer %1 epoch %2 sequence %3")
                     .arg(record.producer_id)
                     .arg(record.producer_epoch)
                     .arg(record.sequence);
    }
    if (record.transactional) parts << tr("transactional");
    if (record.leader_epoch >= 0) parts << tr("leader epoch %1").arg(record.leader_epoch);

    return parts.join(u" · "_s);
}

void RecordDetail::setViewSettings(TopicViewSettings* reading) {
    viewSettings_ = reading;
    connect(reading, &TopicViewSettings::decodersChanged, this, [this] { refresh(false); });
    connect(reading, &TopicViewSettings::subjectsChanged, this, &RecordDetail::showMismatch);
}

void RecordDetail::showMismatch() {
    QStringList reasons;
    if (record_ && viewSettings_) {
        for (const auto which : {TopicViewSettings::key, TopicViewSettings::value})
            reasons << mismatchText(viewSettings_->recordDecoder(), *record_, which);
    }
    setOptionalText(mismatchLabel_, reasons.join(u'\n').trimmed());
}

void RecordDetail::setRecord(const api::Record& record) {
    record_ = record;
    setEnabled(true);

    positionLabel_->setText(u"%1 @ %2"_s.arg(record.partition).arg(format::id(record.offset)));
    positionLabel_->setToolTip(
        tr("partition %1, offset %2").arg(record.partition).arg(format::id(record.offset)));
    metadataLabel_->setText(origin(record));
    metadataLabel_->setToolTip(record.timestamp_ms >= 0
                                   ? format::absoluteTime(record.timestamp_ms) + u'\n' + origin(record)
                                   : origin(record));

    sameKeyButton_->setEnabled(record.key.has_value());
    sameKeyButton_->setToolTip(record.key
                                   ? tr("Search all partitions from the earliest offset for this exact key")
                                   : tr("This record has no key."));

    showHeaders();
    refresh(false);
}

void RecordDetail::clear() {
    record_.reset();
    json_.clear();
    hex_->setBytes({});
    text_->clear();
    headers_->setRowCount(0);

    positionLabel_->setText(tr("No record selected"));
    metadataLabel_->clear();

    mismatchLabel_->hide();
    loadAll_->hide();
    format_->hide();
    schemaLink_->hide();
    frameLabel_->hide();
    setEnabled(false);
}

const std::optional<base::Buffer>& RecordDetail::part() const {
    return partChoice_->currentIndex() == 0 ? record_->value : record_->key;
}

TopicViewSettings::Part RecordDetail::displayedPart() const {
    return partChoice_->currentIndex() == 0 ? TopicViewSettings::value : TopicViewSettings::key;
}

void RecordDetail::refresh(bool whole) {
    if (!record_) return;

    const std::optional<base::Buffer>& it = part();
    const base::Bytes all = it ? it->bytes() : base::Bytes{};
    const RecordDecoder decoder = viewSettings_ ? viewSettings_->recordDecoder() : RecordDecoder();
    const serde::Decoded decoded =
        decoder.decode(*record_, displayedPart(), whole ? serde::Decoder::max_text_bytes : previewBytes);

    const bool cut = decoded.cut && !whole;
    loadAll_->setVisible(cut);
    loadAll_->setText(all.size() > previewBytes ? tr("%1 of %2 shown: load all")
                                                      .arg(format::bytes(qint64{previewBytes}),
                                                           format::bytes(static_cast<qint64>(all.size())))
                                                : tr("truncated: load all"));

    hex_->setBytes(it.value_or(base::Buffer()));
    showText(decoded);
    showJson(decoded);
    showFormat(decoded);
    showMismatch();

    // The first tab explains why decoding with the selected format failed.
    const bool chosen =
        viewSettings_ && viewSettings_->decoder(displayedPart()).format() != serde::Format::automatic;
    const bool misfit = (chosen && !decoded.tried.empty()) || decoded.is_undecodable_frame();
    pickTab(!json_.isEmpty() || misfit, decoded.format != serde::Format::hex);
}

void RecordDetail::showText(const serde::Decoded& decoded) {
    using serde::Format;
    if (!part()) {
        text_->setPlainText(partChoice_->currentIndex() == 0
                                ? tr("null: no value; in a compacted topic a tombstone")
                                : tr("null: no key"));
    } else if (decoded.format == Format::hex) {
        text_->setPlainText(hexText(part()->bytes(), 4096));
    } else if (decoded.format == Format::text || decoded.format == Format::json) {
        text_->setPlainText(displayText(base::as_bytes(decoded.text)));
    } else if (const auto tree = decoded.tree()) {
        text_->setPlainText(displayText(base::as_bytes(tree->pretty())));
    } else {
        text_->setPlainText(displayText(base::as_bytes(decoded.text)));
    }
}

void RecordDetail::showFormat(const serde::Decoded& decoded) {
    format_->setVisible(part() && viewSettings_);
    const bool json = decoded.format == serde::Format::text && !json_.isEmpty();
    const QString name = json ? QStringLiteral("JSON") : formatName(decoded.format);
    format_->setText(name);

    frameLabel_->setVisible(decoded.frame.has_value());
    if (decoded.frame) frameLabel_->setText(frameText(*decoded.frame));

    schema_ = decoded.schema;
    schemaLink_->setVisible(schema_ && !schema_->subject.empty());
    if (schema_) {
        QString subject = fontMetrics().elidedText(qt(schema_->subject), Qt::ElideMiddle,
                                                   30 * fontMetrics().averageCharWidth());
        schemaLink_->setText(
            u"%1 v%2"_s.arg(subject.replace(u'&', "&&"_L1), QString::number(schema_->version)));
        schemaLink_->setToolTip(tr("Open %1 on the Schemas page").arg(qt(schema_->subject)));
    }

    const QString tried = decodeFailureText(decoded);
    format_->setToolTip(tried.isEmpty() ? tr("Decode with another format") : tried);
}

void RecordDetail::chooseFormat() {
    if (!viewSettings_) return;
    auto* menu = new QMenu(this);
    fillFormatMenu(menu, viewSettings_, displayedPart(), window());
    const QWidget* at = format_->isVisible() ? static_cast<QWidget*>(format_) : partChoice_;
    popUp(menu, at->mapToGlobal(QPoint(0, at->height())));
}

void RecordDetail::showJson(const serde::Decoded& decoded) {
    using serde::Format;
    json_.clear();

    const bool value = partChoice_->currentIndex() == 0;
    auto parsed = part() && !decoded.cut ? serde::JsonTree::parse(decoded.text) : serde::Problem();
    auto* tree = std::get_if<serde::JsonTree>(&parsed);

    if (!part()) {
        jsonEmptyState_->set(
            u"info"_s, tr("null"),
            value ? tr("No value. In a compacted topic that is a tombstone, which deletes its key.")
                  : tr("This record has no key."),
            {});
    } else if (decoded.format == Format::hex && !decoded.tried.empty()) {
        const bool lacksSchema = decoded.tried.front().problem.why == serde::Problem::Why::no_schema;
        const bool chosen = decoded.tried.size() == 1;
        jsonEmptyState_->set(u"document"_s,
                             lacksSchema ? tr("Schema not available")
                             : chosen    ? tr("Not valid %1").arg(formatName(decoded.tried.front().format))
                                         : tr("Unknown format"),
                             decodeFailureText(decoded), viewSettings_ ? tr("Decode as…") : QString());
    } else if (decoded.cut) {
        jsonEmptyState_->set(u"info"_s, tr("Too large to preview"),
                             tr("A JSON tree needs the whole text, %1.")
                                 .arg(format::bytes(static_cast<qint64>(part()->size()))),
                             tr("Load all"));
    } else if (tree && decoded.format != Format::hex && decoded.format != Format::uuid) {
        const std::uint32_t size = tree->size();
        json_.setTree(std::move(*tree), value ? tr("value") : tr("key"));
        tree_->expandToDepth(size <= 200 ? 2 : 0);
        sizeColumns();
    } else {
        const auto* problem = std::get_if<serde::Problem>(&parsed);
        jsonEmptyState_->set(u"document"_s, tr("This is not JSON"),
                             problem ? problemMessage(*problem) : QString(), {});
    }

    jsonStack_->setCurrentWidget(json_.isEmpty() ? static_cast<QWidget*>(jsonEmptyState_) : tree_);
}

void RecordDetail::showTreeMenu(const QPoint& at) {
    const QModelIndex index = tree_->indexAt(at).siblingAtColumn(JsonModel::nameColumn);
    if (!index.isValid()) return;

    const bool ofKey = displayedPart() == TopicViewSettings::key;
    const QString place = json_.path(index), text = json_.plainText(index);
    const QString path = ofKey ? u"key"_s + place.mid(1) : place;

    auto* menu = new QMenu(this);
    menu->setToolTipsVisible(true);
    const auto copy = [](const QString& what) { QGuiApplication::clipboard()->setText(what); };
    menu->addAction(tr("Copy value"), this, [=] { copy(text); });
    menu->addAction(tr("Copy path %1").arg(path), this, [=] { copy(path); });
    menu->addSeparator();

    const auto kind = static_cast<serde::JsonKind>(index.data(JsonModel::kindRole).toInt());
    const bool scalar = kind != serde::JsonKind::object && kind != serde::JsonKind::array;
    QString literal = text;
    if (kind == serde::JsonKind::string)
        literal = u'"' + literal.replace(u'\\', u"\\\\"_s).replace(u'"', u"\\\""_s) + u'"';
    QAction* same = menu->addAction(tr("Only records with this value"), this,
                                    [=, this] { emit filterRequested(u"%1 == %2"_s.arg(path, literal)); });
    same->setEnabled(scalar && text.size() < 1000);

    QAction* column =
        menu->addAction(tr("Show as a column"), this, [=, this] { viewSettings_->addColumn(place); });
    column->setEnabled(viewSettings_ && !ofKey && scalar && index.parent().isValid());
    column->setToolTip(ofKey ? tr("Columns show fields of values.") : QString());

    popUp(menu, tree_->viewport()->mapToGlobal(at));
}

void RecordDetail::showHeaders() {
    headers_->setRowCount(static_cast<int>(record_->headers.size()));
    for (int row = 0; row < headers_->rowCount(); ++row) {
        const api::Header& header = record_->headers[static_cast<std::size_t>(row)];
        auto* name = new QTableWidgetItem(QString::fromStdString(header.key));
        auto* value = new QTableWidgetItem(header.value ? cellText(*header.value, 4096) : tr("null"));

        name->setFont(style::font(style::Text::mono));
        value->setFont(style::font(style::Text::mono));
        if (!header.value) value->setForeground(style::colors().warning.text);

        headers_->setItem(row, headerNameColumn, name);
        headers_->setItem(row, headerValueColumn, value);
    }

    const qsizetype count = static_cast<qsizetype>(record_->headers.size());
    tabs_->setTabText(headersTab, count > 0 ? tr("Headers %1").arg(count) : tr("Headers"));
}

void RecordDetail::pickTab(bool json, bool text) {
    // Prefer the tab that the user selected last. If it cannot show this record, use the next that can.
    int tab = preferredTab_;
    if (tab == jsonTab && !json && part()) tab = text ? textTab : hexTab;
    if (tab == textTab && !text && part()) tab = hexTab;
    switchingTab_ = true;
    tabs_->setCurrentIndex(tab);
    switchingTab_ = false;
}

bool RecordDetail::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::ShortcutOverride && event->type() != QEvent::KeyPress)
        return QFrame::eventFilter(watched, event);

    // Handle both keys here, before the window's and the page's shortcuts do.
    auto* key = static_cast<QKeyEvent*>(event);
    const bool away = watched == findEdit_ && key->key() == Qt::Key_Escape;
    const bool copy = watched == tree_ && key->matches(QKeySequence::Copy);
    if (!away && !copy) return QFrame::eventFilter(watched, event);

    event->accept();
    if (event->type() == QEvent::ShortcutOverride) return true;

    if (away) {
        findEdit_->hide();
        tabs_->currentWidget()->setFocus();
    }
    if (copy) QGuiApplication::clipboard()->setText(json_.rawText(tree_->currentIndex()));
    return true;
}

void RecordDetail::find() {
    findEdit_->show();
    findEdit_->setFocus(Qt::ShortcutFocusReason);
    findEdit_->selectAll();
}

void RecordDetail::findNext() {
    const QString wanted = findEdit_->text();
    bool found = false;

    if (tabs_->currentIndex() == jsonTab) {
        const QModelIndex at = json_.find(wanted, tree_->currentIndex());
        found = at.isValid();
        if (found) tree_->setCurrentIndex(at);
    } else if (tabs_->currentIndex() == textTab) {
        found = text_->find(wanted);
        if (!found) {
            text_->moveCursor(QTextCursor::Start);
            found = text_->find(wanted);
        }
    } else if (tabs_->currentIndex() == hexTab) {
        const QByteArray bytes = wanted.toUtf8();
        found = hex_->find(
            base::as_bytes(std::string_view(bytes.data(), static_cast<std::size_t>(bytes.size()))));
    }

    style::setStyleProperty(findEdit_, "invalid", !found && !wanted.isEmpty());
    findEdit_->setToolTip(found || wanted.isEmpty() ? QString() : tr("Not found."));
}

} // namespace ui
