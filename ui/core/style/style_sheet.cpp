#include "ui/core/style/style_sheet.h"

#include <initializer_list>
#include <utility>

namespace ui::style {
namespace {

using namespace Qt::StringLiterals;

// Colors are written as $role, and sizes are on a 4 px grid. No font may depend on a state (":checked",
// ":selected"): a widget is measured only once, so bolder text would be clipped.
constexpr auto window_rules =
    "\n"
    "QMainWindow, QDialog, QWidget[ground=\"window\"] { background: $window; }\n"
    "QDialog#commandPalette { background: $surface; border: 1px solid $textFaint; }\n"
    "QMenuBar { background: $menuBar; color: $text; padding: 2px 6px; }\n"
    "QMenuBar::item { padding: 4px 10px; border-radius: 5px; background: transparent; }\n"
    "QMenuBar::item:selected, QMenuBar::item:pressed { background: $accentTint; color: $accent; }\n"
    "QMenu { background: $surface; border: 1px solid $line; padding: 4px; }\n"
    "QMenu::item { padding: 5px 28px 5px 12px; border-radius: 5px; margin: 0 2px; }\n"
    "QMenu::item:selected { background: $accentTint; color: $accent; }\n"
    "QMenu::item:disabled { color: $textFaint; background: transparent; }\n"
    "QMenu::separator { height: 1px; background: $lineSoft; margin: 4px 8px; }\n"
    "QMenu::icon { padding-left: 8px; }\n"
    "QToolTip { background: $surface; color: $text; border: 1px solid $line; padding: 5px 8px; }\n"
    "QDialogButtonBox { button-layout: 3; dialogbuttonbox-buttons-have-icons: 0; }\n"
    "QMessageBox { "
    "messagebox-question-icon: url(:/icons/$mode/question.svg); "
    "messagebox-information-icon: url(:/icons/$mode/info.svg);\n"
    "  messagebox-warning-icon: url(:/icons/$mode/warning.svg); "
    "messagebox-critical-icon: url(:/icons/$mode/warning.svg); }\n"
    "QSplitter::handle { background: transparent; }\n"
    "QSplitter::handle:hover { background: $accentTint; }\n";

constexpr auto frame_rules =
    "\n"
    "QFrame[card=\"true\"] { background: $surface; border: 1px solid $line; border-radius: 8px; }\n"
    "QFrame[card=\"strip\"] { background: $surface; border: 1px solid $line; border-radius: 8px; }\n"
    "QFrame[card=\"code\"] { background: $raised; border: none; border-radius: 6px; }\n"
    "QFrame[rule=\"true\"] { background: $lineSoft; border: none; max-height: 1px; min-height: 1px; }\n"
    "QFrame[bar=\"top\"] { background: $surface; border: none; border-bottom: 1px solid $line; }\n"
    "QFrame[bar=\"left\"] { background: $surface; border: none; border-right: 1px solid $line; }\n"
    "QWidget[production=\"true\"] { border: 3px solid $bad; }\n"
    "QLabel[badge=\"production\"] { "
    "background: $badTint; color: $badText; border: 1px solid $bad; border-radius: 6px; "
    "padding: 2px 8px; }\n"
    "QFrame[banner=\"bad\"] { background: $badTint; border: 1px solid $bad; border-radius: 8px; }\n"
    "QFrame[banner=\"warning\"] { "
    "background: $warningTint; border: 1px solid $warning; border-radius: 8px; }\n"
    "QFrame[banner=\"info\"] { background: $infoTint; border: 1px solid $info; border-radius: 8px; }\n"
    "QScrollArea, QScrollArea > QWidget > QWidget[ground=\"none\"] { "
    "background: transparent; border: none; }\n"
    "*[tone=\"muted\"] { color: $textMuted; }\n"
    "*[tone=\"faint\"] { color: $textFaint; }\n"
    "*[tone=\"accent\"] { color: $accent; }\n"
    "*[tone=\"ok\"] { color: $okText; }\n"
    "*[tone=\"warning\"] { color: $warningText; }\n"
    "*[tone=\"bad\"] { color: $badText; }\n";

constexpr auto button_rules =
    "\n"
    "QPushButton { background: $surface; color: $text; border: 1px solid $line; border-radius: 6px;\n"
    "  padding: 4px 14px; min-height: 18px; font-weight: 500; }\n"
    "QPushButton:hover { background: $raised; }\n"
    "QPushButton:pressed { background: $accentTint; }\n"
    "QPushButton:focus { border-color: $accentLine; outline: none; }\n"
    "QPushButton:disabled { color: $textFaint; background: $window; }\n"
    "QPushButton[kind=\"primary\"] { "
    "background: $primary; color: $onPrimary; border-color: $primary; font-weight: 600; }\n"
    "QPushButton[kind=\"primary\"]:hover { background: $primaryHover; border-color: $primaryHover; }\n"
    "QPushButton[kind=\"primary\"]:focus { border: 2px solid $text; padding: 3px 13px; }\n"
    "QPushButton[kind=\"primary\"]:disabled { "
    "background: $track; border-color: $track; color: $textFaint; }\n"
    "QPushButton[kind=\"danger\"] { color: $badText; border-color: $bad; }\n"
    "QPushButton[kind=\"danger\"]:disabled { color: $textFaint; border-color: $line; }\n"
    "QPushButton[kind=\"danger\"]:hover { background: $badTint; }\n"
    "QPushButton[kind=\"link\"] { "
    "background: transparent; border: 1px solid transparent; color: $accent; padding: 2px 4px; }\n"
    "QPushButton[kind=\"link\"]:hover { text-decoration: underline; background: transparent; }\n"
    "QPushButton[kind=\"link\"]:disabled { color: $textFaint; }\n"
    "QPushButton[kind=\"link\"]:focus { border-color: $accentLine; }\n"
    "QPushButton[kind=\"quiet\"], QToolButton { "
    "background: transparent; border: 1px solid transparent; border-radius: 6px; padding: 4px; }\n"
    "QPushButton[kind=\"quiet\"]:hover, QToolButton:hover { background: $raised; }\n"
    "QToolButton:focus { border-color: $accentLine; }\n"
    "QPushButton[kind=\"segment\"]:checked { "
    "background: $accentTint; color: $accent; border: 1px solid $accentLine; }\n"
    "QFrame[chip=\"true\"] { background: $raised; border-radius: 10px; }\n"
    "ui--MenuButton, ui--MenuButton[kind=\"link\"], ui--MenuButton[kind=\"primary\"]:focus { "
    "padding-right: 28px; }\n"
    "QPushButton[kind=\"dashed\"] { "
    "background: transparent; border: 1px dashed $textFaint; border-radius: 8px; color: $accent; }\n"
    "QPushButton[kind=\"dashed\"]:hover { background: $surface; border-color: $accentLine; }\n"
    "QPushButton[kind=\"dashed\"]:focus { border-color: $accentLine; }\n";

constexpr auto field_rules =
    "\n"
    "QLineEdit, QSpinBox, QDoubleSpinBox, QComboBox, QDateTimeEdit, QPlainTextEdit, QTextEdit { "
    "background: $surface; color: $text;\n"
    "  border: 1px solid $line; border-radius: 6px; padding: 4px 8px; "
    "selection-background-color: $primary; selection-color: $onPrimary; }\n"
    "QLineEdit, QSpinBox, QDoubleSpinBox, QComboBox, QDateTimeEdit { min-height: 18px; }\n"
    "QLineEdit:focus, QSpinBox:focus, QDoubleSpinBox:focus, QComboBox:focus, QDateTimeEdit:focus, "
    "QPlainTextEdit:focus, QTextEdit:focus {\n"
    "  border-color: $accentLine; }\n"
    "QLineEdit[invalid=\"true\"], QSpinBox[invalid=\"true\"], QPlainTextEdit[invalid=\"true\"] { "
    "border-color: $bad; }\n"
    "QLineEdit:disabled, QSpinBox:disabled, QDoubleSpinBox:disabled, QComboBox:disabled, "
    "QPlainTextEdit:disabled { "
    "color: $textFaint; background: $window; }\n"
    "QLineEdit[readOnly=\"true\"], QPlainTextEdit[readOnly=\"true\"] { "
    "background: $raised; border-color: transparent; }\n"
    "QComboBox::drop-down { border: none; width: 20px; }\n"
    "QComboBox::down-arrow { image: url(:/icons/$mode/chevron-down.svg); width: 12px; height: 12px; }\n"
    "QComboBox QAbstractItemView { "
    "background: $surface; border: 1px solid $line; padding: 4px; outline: none;\n"
    "  selection-background-color: $accentTint; selection-color: $text; }\n"
    "QSpinBox::up-button, QSpinBox::down-button, QDoubleSpinBox::up-button, QDoubleSpinBox::down-button, "
    "QDateTimeEdit::up-button,\n"
    "QDateTimeEdit::down-button { border: none; width: 18px; background: transparent; }\n"
    "QSpinBox::up-arrow, QDoubleSpinBox::up-arrow, QDateTimeEdit::up-arrow { "
    "image: url(:/icons/$mode/chevron-up.svg); width: 10px; height: 10px; }\n"
    "QSpinBox::down-arrow, QDoubleSpinBox::down-arrow, QDateTimeEdit::down-arrow { "
    "image: url(:/icons/$mode/chevron-down.svg); width: 10px; height: 10px; }\n"
    "QCheckBox, QRadioButton { spacing: 6px; }\n"
    "QCheckBox:focus, QRadioButton:focus { color: $accent; }\n"
    "QCheckBox::indicator, QAbstractItemView::indicator { "
    "width: 14px; height: 14px; border: 1px solid $textFaint; border-radius: 4px; background: $surface; }\n"
    "QCheckBox::indicator:checked, QAbstractItemView::indicator:checked { "
    "background: $primary; border-color: $primary; image: url(:/icons/$mode/check.svg); }\n"
    "QRadioButton::indicator { "
    "width: 14px; height: 14px; border: 1px solid $textFaint; border-radius: 8px; background: $surface; }\n"
    "QRadioButton::indicator:checked { width: 6px; height: 6px; border: 5px solid $primary; }\n"
    "QCheckBox::indicator:disabled { border-color: $line; background: $window; }\n"
    "QCheckBox::indicator:checked:disabled { border-color: $textFaint; background: $textFaint; }\n"
    "QProgressBar { "
    "background: $track; border: none; border-radius: 3px; max-height: 6px; text-align: center; }\n"
    "QProgressBar::chunk { background: $primary; border-radius: 3px; }\n";

constexpr auto view_rules =
    "\n"
    "QAbstractItemView { "
    "background: $surface; alternate-background-color: $surface; border: none; outline: none;\n"
    "  selection-background-color: $accentTint; selection-color: $text; }\n"
    "QTableView, QTreeView, QListView { gridline-color: $lineSoft; }\n"
    "QTableView::item, QTreeView::item { padding: 3px 6px; border: none; }\n"
    "QAbstractItemView QLineEdit { min-height: 0; padding: 0 4px; border-radius: 3px; }\n"
    "QTableView::item:hover, QTreeView::item:hover, QListView::item:hover { background: $raised; }\n"
    "QTableView::item:selected, QTreeView::item:selected, QListView::item:selected { "
    "background: $accentTint; color: $text; }\n"
    "QListView[popup=\"true\"] { border: 1px solid $textFaint; }\n"
    "QListView[ground=\"none\"] { background: transparent; }\n"
    "QListView[ground=\"none\"]::item { padding: 4px 8px; border-radius: 6px; }\n"
    "QTableCornerButton::section { background: $surface; border: none; border-bottom: 1px solid $lineSoft; "
    "}\n"
    "QHeaderView { background: $surface; border: none; }\n"
    "QHeaderView::section { "
    "background: $surface; color: $textMuted; border: none; border-bottom: 1px solid $line; "
    "padding: 6px 8px;\n"
    "  font-weight: 600; }\n"
    "QHeaderView::up-arrow, QHeaderView::down-arrow { "
    "subcontrol-origin: padding; subcontrol-position: top center; width: 8px; height: 8px; }\n"
    "QHeaderView::up-arrow { image: url(:/icons/$mode/chevron-up.svg); }\n"
    "QHeaderView::down-arrow { image: url(:/icons/$mode/chevron-down.svg); }\n"
    "QHeaderView::section:hover { color: $text; }\n"
    "QTabWidget::pane { border: none; border-top: 1px solid $line; top: -1px; background: transparent; }\n"
    "QTabBar { background: transparent; qproperty-drawBase: 0; }\n"
    "QTabBar::tab { "
    "background: transparent; color: $textMuted; border: none; border-bottom: 2px solid transparent; "
    "padding: 6px 2px;\n"
    "  margin-right: 22px; font-weight: 500; }\n"
    "QTabBar::tab:hover { color: $text; }\n"
    "QTabBar::tab:selected { color: $accent; border-bottom: 2px solid $accentLine; }\n"
    "QTabBar::tab:focus { color: $accent; }\n"
    "#recordTabs QTabBar::tab { margin-right: 12px; }\n"
    "QTabBar#workspaceTabs::tab { "
    "border: none; border-top: 2px solid transparent; padding: 4px 0 5px 6px; margin-right: 2px; }\n"
    "QTabBar#workspaceTabs::tab:selected { background: $surface; color: $text; border-top-color: $line; }\n"
    "QTabBar#workspaceTabs[active=\"true\"]::tab:selected { border-top-color: $accentLine; }\n"
    "QTabBar#workspaceTabs[behindList=\"true\"]::tab:selected { "
    "background: transparent; color: $textMuted; border-top-color: transparent; }\n"
    "QToolButton#allTopics { color: $textMuted; font-weight: 500; "
    "border: none; border-top: 2px solid transparent; border-radius: 0; padding: 4px 6px; }\n"
    "QToolButton#allTopics:checked { background: $surface; color: $text; border-top-color: $accentLine; }\n"
    "QToolButton#allTopics:focus { background: $raised; color: $accent; }\n"
    "QTabBar#workspaceTabs::tab:selected:focus { color: $accent; }\n"
    "#ScrollLeftButton, #ScrollRightButton { background: $surface; }\n"
    "QToolButton#closeTab { padding: 0; }\n"
    "QTabBar#pageTabs::tab { padding: 12px 2px; }\n"
    "QScrollBar:vertical { background: transparent; width: 12px; margin: 0; }\n"
    "QScrollBar:horizontal { background: transparent; height: 12px; margin: 0; }\n"
    "QScrollBar::handle { background: $line; border-radius: 4px; margin: 2px; }\n"
    "QScrollBar::handle:hover { background: $textFaint; }\n"
    "QScrollBar::handle:vertical { min-height: 28px; }\n"
    "QScrollBar::handle:horizontal { min-width: 28px; }\n"
    "QScrollBar::add-line, QScrollBar::sub-line, QScrollBar::add-page, QScrollBar::sub-page { "
    "background: transparent; border: none;\n"
    "  width: 0; height: 0; }\n"
    "QAbstractScrollArea::corner { background: transparent; }\n";

} // namespace

QString styleSheet(const Colors& c) {
    QString sheet;
    for (const char* rules : {window_rules, frame_rules, button_rules, field_rules, view_rules})
        sheet += QString::fromUtf8(rules);

    // Longer names come first, because "$line" is a prefix of "$lineSoft".
    const std::initializer_list<std::pair<QLatin1StringView, QColor>> roles = {
        {"$warningText"_L1, c.warning.text},
        {"$warningTint"_L1, c.warning.tint},
        {"$warning"_L1, c.warning.shape},
        {"$primaryHover"_L1, c.primaryHover},
        {"$primary"_L1, c.primary},
        {"$onPrimary"_L1, c.onPrimary},
        {"$accentTint"_L1, c.accentTint},
        {"$accentLine"_L1, c.accentLine},
        {"$accent"_L1, c.accent},
        {"$textMuted"_L1, c.textMuted},
        {"$textFaint"_L1, c.textFaint},
        {"$text"_L1, c.text},
        {"$lineSoft"_L1, c.lineSoft},
        {"$line"_L1, c.line},
        {"$okText"_L1, c.ok.text},
        {"$badText"_L1, c.bad.text},
        {"$badTint"_L1, c.bad.tint},
        {"$bad"_L1, c.bad.shape},
        {"$infoTint"_L1, c.info.tint},
        {"$info"_L1, c.info.shape},
        {"$window"_L1, c.window},
        {"$menuBar"_L1, c.menuBar},
        {"$surface"_L1, c.surface},
        {"$raised"_L1, c.raised},
        {"$track"_L1, c.track}};

    for (const auto& [name, color] : roles) sheet.replace(name, color.name());
    return sheet.replace("$mode"_L1, c.dark ? "dark"_L1 : "light"_L1);
}

} // namespace ui::style
