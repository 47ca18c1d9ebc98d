#pragma once
// The clients connected to one AZ's brokers: a row each with its client.id and its throughput or problem.
// Hidden if there are none. UI thread.

#include "api/rows/row_store.h"
#include "ui/core/style/colors.h"

#include <QWidget>

namespace ui {

class Health;

class ClientList : public QWidget {
    Q_OBJECT
public:
    static constexpr std::size_t max_lines = 3;

    explicit ClientList(QWidget* parent = nullptr);

    /// Collects the clients of all brokers in `az`. A client of several brokers gets one row. Unhealthy
    /// clients come first, and are listed even if they are internal.
    void setRows(const api::RowStore& rows, const std::string& az, const Health* health = nullptr);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    bool event(QEvent* event) override;

private:
    struct Line {
        QString name;
        QString use;   ///< "writes 1 204 rec/s"
        QString brief; ///< The short form: "1 204 rec/s".
        QString detail;
        const style::StateColors* problem = nullptr; ///< Null if the client is healthy.
        bool operator==(const Line&) const = default;
    };
    static Line describe(const api::ClientTraffic& client, bool reachable, const Health* health);
    QRectF place(std::size_t line) const;

    std::vector<Line> lines_; ///< All clients. Only the first max_lines are shown.
};

} // namespace ui
