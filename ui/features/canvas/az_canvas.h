#pragma once
// The cluster diagram: a column per AZ with cards for its brokers and controllers, the links between AZs
// below, and the load generators above. Cards are updated in place. It can show live or recorded rows. UI
// thread.

#include "api/rows/row_store.h"
#include "ui/features/canvas/client_list.h"
#include "ui/features/canvas/link_band.h"
#include "ui/features/canvas/load_generator_chips.h"
#include "ui/features/canvas/node_card.h"

#include <QFrame>
#include <map>

class QLabel;
class QHBoxLayout;
class QToolButton;
class QVBoxLayout;

namespace ui {

/// A column in its AZ's colors, with the AZ's name, its subnet and the cards.
class AzColumn : public QFrame {
    Q_OBJECT
public:
    explicit AzColumn(int index, QWidget* parent = nullptr);
    void setTitle(const QString& name, const QString& subnet);
    QVBoxLayout* body() { return body_; }
    /// The client list below the body.
    ClientList* clients() { return clients_; }
    /// Adds a widget at the bottom of the column.
    void addFoot(QWidget* widget);
    QHBoxLayout* head() { return headerLayout_; }
    int index() const { return index_; }
    /// Highlights the column as a drop target.
    void setTarget(bool target);
    /// Marks the AZ as cut off, with a dashed red border and this label ("cut off 00:12"). Empty clears it.
    void setCut(const QString& words);
    bool isCut() const;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    int index_;
    bool isDropTarget_ = false;
    QHBoxLayout* headerLayout_ = nullptr;
    QVBoxLayout* body_ = nullptr;
    ClientList* clients_ = nullptr;
    QLabel* name_ = nullptr;
    QLabel* subnet_ = nullptr;
    QLabel* cutOffLabel_ = nullptr;
};

class AzCanvas : public QWidget {
    Q_OBJECT
public:
    explicit AzCanvas(QWidget* parent = nullptr);

    /// Omits the editing buttons, for showing recorded state. Call it before setRows().
    void setReadOnly() { readOnly_ = true; }
    /// Marks the clients and load generators that are unhealthy. `health` must outlive the canvas.
    void setHealth(const Health& health) { health_ = &health; }
    /// `nowMs` is used to compute how long an AZ has been cut off.
    void setRows(const api::RowStore& rows, qint64 nowMs);
    /// Disables the add-broker buttons with this tooltip, or enables them if it is empty.
    void setAddDisabledReason(const QString& reason);
    /// Updates the sparklines and client lists. Call it once per second.
    void advance(const api::RowStore& rows);

signals:
    void nodeMenu(const api::NodeRef& node, const QPoint& globalPos);
    void nodeActivated(const api::NodeRef& node);
    void azMenu(const std::string& az, const QPoint& globalPos);
    void addBrokerRequested(const std::string& az);
    void linkMenu(const std::string& a, const std::string& b, const QPoint& globalPos);
    void loadGeneratorMenu(std::int32_t application, const QPoint& globalPos);
    /// The id is -1 for the "more" button.
    void loadGeneratorActivated(std::int32_t application);

protected:
    void resizeEvent(QResizeEvent* event) override;
    bool event(QEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

private:
    AzColumn* column(const std::string& az);
    void addButtons(AzColumn* column, const std::string& az);
    void updateCutOffLabels(const api::RowStore& rows, qint64 nowMs);
    void setReplicas(const api::RowStore& rows);
    void setClients(const api::RowStore& rows);
    void connectCard(NodeCard* card, const api::NodeRef& node);
    void placeCard(NodeCard* card, const std::string& az, int position);
    void hideEmptyColumns(const api::RowStore& rows);
    void placeLinks();
    void fitButtons();

    const Health* health_ = nullptr;
    bool readOnly_ = false;
    bool isExternal_ = false;
    QHBoxLayout* columnsLayout_ = nullptr;
    QHBoxLayout* racklessControllers_ = nullptr; ///< A row below the columns.
    QLabel* racklessNote_ = nullptr;
    LinkBand* links_ = nullptr;
    LoadGeneratorChips* loadGenerators_ = nullptr;
    std::map<std::string, AzColumn*> columns_;
    std::map<std::string, QToolButton*> addButtons_;
    QString addDisabledReason_;
    std::map<std::int32_t, BrokerCard*> brokers_;
    std::map<std::int32_t, ControllerCard*> controllers_;
};

} // namespace ui
