#pragma once
// Detail view of one record: its metadata, its value or key as a JSON tree, text or hex, and its headers.
// Numbers are never converted, so they appear exactly as written. UI thread.

#include "api/commands/command.h"
#include "api/commands/record_commands.h"
#include "ui/features/records/json_model.h"
#include "ui/features/records/topic_view_settings.h"

#include <QFrame>
#include <optional>

class QBoxLayout;
class QComboBox;
class QLabel;
class QLineEdit;
class QPlainTextEdit;
class QPushButton;
class QStackedWidget;
class QTabWidget;
class QTableWidget;
class QTreeView;

namespace ui {

class EmptyState;
class HexView;

class RecordDetail : public QFrame {
    Q_OBJECT
public:
    /// Longer keys and values are truncated until the user clicks "Load all".
    static constexpr std::size_t previewBytes = 256 * 1024;

    explicit RecordDetail(QWidget* parent = nullptr);

    /// Sets the topic's display settings. Without them, formats are detected automatically.
    void setViewSettings(TopicViewSettings* reading);
    void setRecord(const api::Record& record);
    void clear();
    /// Opens the search field.
    void find();

    const JsonModel& json() const { return json_; }
    QTabWidget* tabs() { return tabs_; }
    /// Formats the batch metadata: timestamp type, compression, size, producer and leader epoch.
    static QString origin(const api::Record& record);
    /// Puts the links and controls below the heading, for use beside the table.
    void setNarrow(bool narrow);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
signals:
    void resendRequested();
    void findKeyRequested();
    void copyRequested();
    /// Emitted when the user asks to filter the table by this expression.
    void filterRequested(const QString& filter);
    void schemaRequested(const QString& subject, int version);

private:
    enum Tab { jsonTab, textTab, hexTab, headersTab };

    void buildHead();
    void addSchemaLink(QBoxLayout* row);
    void buildTabs();
    void sizeColumns();
    void refresh(bool whole);
    void showText(const serde::Decoded& decoded);
    void showJson(const serde::Decoded& decoded);
    void showFormat(const serde::Decoded& decoded);
    void showMismatch();
    void chooseFormat();
    void showTreeMenu(const QPoint& at);
    TopicViewSettings::Part displayedPart() const;
    void showHeaders();
    void pickTab(bool json, bool text);
    void findNext();
    const std::optional<base::Buffer>& part() const;

    TopicViewSettings* viewSettings_ = nullptr;
    std::optional<api::Record> record_;
    JsonModel json_;
    QBoxLayout* headerLayout_ = nullptr;
    QWidget* cornerWidget_ = nullptr; ///< The controls beside the tabs.
    QLabel* positionLabel_ = nullptr;
    QLabel* metadataLabel_ = nullptr;
    QLabel* frameLabel_ = nullptr;
    QLabel* mismatchLabel_ = nullptr;
    QPushButton* schemaLink_ = nullptr;
    serde::ResolvedSchemaPtr schema_; ///< The target of the link.
    QPushButton* sameKeyButton_ = nullptr;
    QComboBox* partChoice_ = nullptr;
    QPushButton* format_ = nullptr; ///< Shows the format used for decoding.
    QPushButton* loadAll_ = nullptr;
    QLineEdit* findEdit_ = nullptr;
    QTabWidget* tabs_ = nullptr;
    QStackedWidget* jsonStack_ = nullptr;
    QTreeView* tree_ = nullptr;
    EmptyState* jsonEmptyState_ = nullptr;
    QPlainTextEdit* text_ = nullptr;
    HexView* hex_ = nullptr;
    QTableWidget* headers_ = nullptr;
    int preferredTab_ = jsonTab; ///< The tab that the user selected last.
    bool switchingTab_ = false;
};

} // namespace ui
