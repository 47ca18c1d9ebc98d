#include "ui/core/editors/pair_table.h"

#include "ui/core/style/theme.h"

#include <QHBoxLayout>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>
#include <QTableWidget>
#include <algorithm>

namespace ui {

using namespace Qt::StringLiterals;

namespace {
enum Column { keyColumn, valueColumn, nullColumn };
} // namespace

PairTable::PairTable(const QString& title, const QString& keyTitle, bool nullable, QWidget* parent)
    : QWidget(parent), nullable_(nullable) {
    auto* caption = new QLabel(title, this);
    style::styleLabel(caption, style::Text::caption, style::Tone::muted);

    addButton_ = new QPushButton(tr("+ Add"), this);
    style::setKind(addButton_, "link"_L1);
    addButton_->setAccessibleName(tr("Add to %1").arg(title));

    const int columnCount = (nullable ? nullColumn : valueColumn) + 1;
    table_ = new QTableWidget(0, columnCount, this);
    table_->setAccessibleName(title);
    table_->setHorizontalHeaderLabels(QStringList{keyTitle, tr("Value"), tr("Null")}.mid(0, columnCount));

    table_->verticalHeader()->hide();
    table_->verticalHeader()->setDefaultSectionSize(fontMetrics().height() + 14);
    table_->horizontalHeader()->setStretchLastSection(!nullable);
    table_->horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    table_->horizontalHeader()->setSectionResizeMode(valueColumn, QHeaderView::Stretch);
    if (nullable) table_->setColumnWidth(nullColumn, fontMetrics().horizontalAdvance(tr("Null")) + 28);

    table_->setFrameShape(QFrame::NoFrame);
    table_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    table_->setMinimumWidth(fontMetrics().averageCharWidth() * 24);

    table_->setTabKeyNavigation(false);
    table_->setToolTip(tr("Double-click or press F2 to edit. Press Del to remove the row."));
    table_->installEventFilter(this);

    auto* head = new QHBoxLayout;
    head->setContentsMargins(0, 0, 0, 0);
    head->addWidget(caption);
    head->addStretch();
    head->addWidget(addButton_);

    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(2);
    column->addLayout(head);
    column->addWidget(table_);

    connect(addButton_, &QPushButton::clicked, this, &PairTable::add);
    connect(table_, &QTableWidget::itemChanged, this, &PairTable::changed);
    fit();
}

void PairTable::addLine(const Pair& pair) {
    // Receivers of changed() read all pairs, so block signals until the row has all its cells.
    const QSignalBlocker quiet(table_);
    const int row = table_->rowCount();
    table_->insertRow(row);

    auto* key = new QTableWidgetItem(pair.key);
    auto* value = new QTableWidgetItem(pair.value.value_or(QString()));
    key->setFont(style::font(style::Text::mono));
    value->setFont(style::font(style::Text::mono));
    table_->setItem(row, keyColumn, key);
    table_->setItem(row, valueColumn, value);

    if (nullable_) {
        auto* null = new QTableWidgetItem;
        null->setFlags(Qt::ItemIsEnabled | Qt::ItemIsUserCheckable | Qt::ItemIsSelectable);
        null->setCheckState(pair.value ? Qt::Unchecked : Qt::Checked);
        null->setToolTip(tr("The value is null"));
        table_->setItem(row, nullColumn, null);
    }

    fit();
}

void PairTable::add() {
    addLine({{}, QString()});
    const int row = table_->rowCount() - 1;
    table_->setCurrentCell(row, keyColumn);
    table_->editItem(table_->item(row, keyColumn));
    emit changed();
}

void PairTable::removeCurrent() {
    if (table_->currentRow() < 0) return;
    table_->removeRow(table_->currentRow());
    fit();
    emit changed();
}

void PairTable::makeRoomFor(const QString& key) {
    const QFontMetrics metrics(style::font(style::Text::mono));
    table_->setColumnWidth(keyColumn, metrics.horizontalAdvance(key) + 24);
}

void PairTable::fit() {
    // A header that was never shown is unpolished and would report too small a height.
    table_->ensurePolished();
    table_->horizontalHeader()->ensurePolished();

    // Hide the table if it has no rows. More than four rows scroll.
    const int rows = table_->rowCount();
    table_->setVisible(rows > 0);
    const int height = table_->horizontalHeader()->sizeHint().height() +
                       std::min(rows, 4) * table_->verticalHeader()->defaultSectionSize() + 2;
    table_->setFixedHeight(height);
}

std::vector<PairTable::Pair> PairTable::pairs() const {
    std::vector<Pair> pairs;
    for (int row = 0; row < table_->rowCount(); ++row) {
        Pair pair{table_->item(row, keyColumn)->text(), table_->item(row, valueColumn)->text()};
        if (nullable_ && table_->item(row, nullColumn)->checkState() == Qt::Checked) pair.value.reset();
        if (!pair.key.isEmpty() || (pair.value && !pair.value->isEmpty())) pairs.push_back(std::move(pair));
    }
    return pairs;
}

void PairTable::setPairs(const std::vector<Pair>& pairs) {
    table_->setRowCount(0);
    for (const Pair& pair : pairs) addLine(pair);
    fit();
    emit changed();
}

bool PairTable::eventFilter(QObject* watched, QEvent* event) {
    if (watched == table_ && event->type() == QEvent::KeyPress) {
        const int key = static_cast<QKeyEvent*>(event)->key();
        if (key == Qt::Key_Delete || key == Qt::Key_Backspace) {
            removeCurrent();
            return true;
        }
    }
    return QWidget::eventFilter(watched, event);
}

} // namespace ui
