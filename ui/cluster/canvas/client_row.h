#pragma once
// The row of producers above the AZs, or of consumers below them. Its height is fixed, so a client that comes
// or goes moves no broker. UI thread.

#include "ui/cluster/canvas/canvas_clients.h"
#include "ui/cluster/canvas/node_card.h"

class QLabel;
class QPushButton;

namespace ui {

/// A card whose routes stand out while the user points at it.
class AttentiveCard : public NodeCard {
    Q_OBJECT
public:
    using NodeCard::NodeCard;

    bool hasAttention() const { return underMouse() || hasFocus(); }

signals:
    /// The pointer or the focus has come or gone.
    void attentionChanged();

protected:
    bool event(QEvent* event) override;
};

class ClientCard : public AttentiveCard {
    Q_OBJECT
public:
    using AttentiveCard::AttentiveCard;

    void setClient(const CanvasClient& client);
    const CanvasClient& client() const { return client_; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QString kindText() const;

    CanvasClient client_;
};

class ClientRow : public QWidget {
    Q_OBJECT
public:
    explicit ClientRow(QWidget* parent);

    /// `placeholder` is shown if there is no client.
    void setClients(std::vector<CanvasClient> clients, const QString& placeholder);
    /// For the first clients, as many as fit.
    const std::vector<ClientCard*>& cards() const { return cards_; }

signals:
    void menuRequested(const ui::CanvasClient& client, const QPoint& globalPos);
    void activated(const ui::CanvasClient& client);
    void moreRequested();
    /// The cards have changed or moved, or the user points at another.
    void changed();

protected:
    void resizeEvent(QResizeEvent*) override { place(); }

private:
    void place();
    void addCard();
    void describeOverflow();

    std::vector<CanvasClient> clients_;
    std::vector<ClientCard*> cards_;
    QLabel* placeholder_;
    QPushButton* moreButton_;
};

} // namespace ui
