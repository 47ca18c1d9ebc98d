#pragma once
// One row above the canvas, with a chip for each load generator and each other client. Its height is fixed
// and its order ignores health, so a failing client moves nothing. UI thread.

#include "api/rows/row_store.h"
#include "ui/core/style/colors.h"
#include "ui/features/canvas/node_card.h"
#include "ui/features/canvas/sparkline.h"

class QToolButton;

namespace ui {

class Health;

struct ClientSummary {
    std::string clientId;
    std::optional<std::int32_t> loadGenerator;
    QString status; ///< Its rate, lag or problem.
    QStringList details;
    const style::StateColors* colors = &style::colors().neutral;
    double rate = 0;
    bool operator==(const ClientSummary&) const = default;

    bool hasProblem() const { return colors == &style::colors().bad || colors == &style::colors().warning; }
};

/// The load generators, and then the other clients by ID, each summed over all brokers. An internal client
/// is listed only if it is unhealthy. `health` may be null.
std::vector<ClientSummary> summarizeClients(const api::RowStore& rows, const Health* health);

class ClientChip : public NodeCard {
    Q_OBJECT
public:
    using NodeCard::NodeCard;

    void setClient(const ClientSummary& client);
    const ClientSummary& client() const { return client_; }
    void advance();

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    ClientSummary client_;
    Sparkline rates_;
};

class ClientStrip : public QWidget {
    Q_OBJECT
public:
    explicit ClientStrip(QWidget* parent = nullptr);

    /// `placeholder` is shown if there is no client.
    void setClients(std::vector<ClientSummary> clients, const QString& placeholder);
    /// Advances the sparklines. Call it once per second.
    void advance();

signals:
    void menuRequested(const ui::ClientSummary& client, const QPoint& globalPos);
    /// The "more" button activates the first client that does not fit.
    void activated(const ui::ClientSummary& client);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void place();
    void addChip();
    void describeOverflow();

    std::vector<ClientSummary> clients_;
    QString placeholder_;
    std::vector<ClientChip*> chips_; ///< For the first clients, as many as fit.
    QToolButton* moreButton_;
};

} // namespace ui
