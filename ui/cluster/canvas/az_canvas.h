#pragma once
// The cluster diagram: a frame for each AZ with the cards of its brokers and controllers, and the links
// between the AZs, with the producers above and the consumers below. It shows a CanvasState and reports what
// the user asks for, but knows no cluster. UI thread. Source: decision 0158.

#include "ui/cluster/canvas/az_column.h"
#include "ui/cluster/canvas/broker_card.h"
#include "ui/cluster/canvas/canvas_input.h"
#include "ui/cluster/canvas/canvas_overlay.h"
#include "ui/cluster/canvas/client_row.h"
#include "ui/cluster/canvas/group_panel.h"
#include "ui/cluster/canvas/link_band.h"
#include "ui/cluster/canvas/route_layer.h"

namespace ui {

class AzCanvas : public QWidget {
    Q_OBJECT
public:
    explicit AzCanvas(QWidget* parent = nullptr);
    ~AzCanvas() override;

    /// During a drag, the cards are updated, but none is added, moved or removed until it ends.
    void setState(CanvasState state);
    const CanvasState& state() const { return state_; }
    /// The height that is visible without scrolling. The canvas sets its own height.
    void setAvailableHeight(int height);
    /// Disables the add-broker buttons with this tooltip, or enables them if it is empty.
    void setAddDisabledReason(const QString& reason);
    /// `areKnown` is false if there may be others, as on an external cluster. An `openGroup` takes the place
    /// of the consumers.
    void setClients(const std::vector<CanvasClient>& clients, bool areKnown,
                    std::optional<CanvasGroup> openGroup);

    ClientRow& producers() { return *producers_; }
    ClientRow& consumers() { return *consumers_; }
    GroupPanel& groupPanel() { return *groupPanel_; }
    const RouteLayer& routes() const { return *routes_; }

    CanvasInput& input() { return *input_; }
    CanvasOverlay& overlay() { return *overlay_; }
    const std::map<std::int32_t, BrokerCard*>& cards() const { return brokers_; }
    /// Returns null if there is none.
    BrokerCard* card(std::int32_t broker) const;
    /// The card's geometry in the canvas.
    QRect placeOf(const BrokerCard& card) const;
    /// Scrolls the page so that this point of the canvas is visible.
    void scrollTo(const QPoint& position);

signals:
    void controllerActivated(std::int32_t controller);
    void controllerMenu(std::int32_t controller, const QPoint& globalPos);
    void azMenu(const std::string& az, const QPoint& globalPos);
    void addBrokerRequested(const std::string& az);
    void linkMenu(const std::string& a, const std::string& b, const QPoint& globalPos);

protected:
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;

private:
    void refresh(bool continues = true);
    void removeWidgets();
    void addWidgets();
    void placeWidgets();
    CanvasRequest layoutRequest() const;
    void placeArrows();
    void placeRoutes();
    void markMembers();

    /// A card, and the brokers to which it is joined.
    using RouteEnds = std::pair<const AttentiveCard*, const std::set<std::int32_t>*>;
    void addRoutes(const std::vector<RouteEnds>& row, bool produces,
                   std::vector<RouteLayer::Route>& routes) const;

    CanvasState state_;
    int availableHeight_ = 0;
    QString addDisabledReason_;
    std::map<std::string, AzColumn*> columns_;
    std::map<std::int32_t, BrokerCard*> brokers_;
    std::map<std::int32_t, ControllerCard*> controllers_;
    ClientRow* producers_;
    ClientRow* consumers_;
    GroupPanel* groupPanel_;
    RouteLayer* routes_;
    LinkBand* links_;
    CanvasOverlay* overlay_;
    std::unique_ptr<CanvasInput> input_; ///< Destroyed before the cards, whose last events it must not see.
};

} // namespace ui
