#pragma once
// Draws the links between AZs as arcs below their columns. Thickness shows throughput, and a cut link is
// dashed. Each arc has a focusable handle with a context menu. UI thread.

#include "api/rows/row_store.h"

#include <QAbstractButton>
#include <map>
#include <vector>

namespace ui {

/// The handle of one link, drawn on its arc. It is a dot, unless the link has a fault to name.
class LinkPill : public QAbstractButton {
    Q_OBJECT
public:
    LinkPill(std::string a, std::string b, QWidget* parent = nullptr);

    const std::string& a() const { return firstAz_; }
    const std::string& b() const { return secondAz_; }
    void setState(const api::LinkRow* there, const api::LinkRow* back);
    bool isCut() const { return cut_; }
    bool isImpaired() const { return cut_ || impaired_; }
    double rate() const { return rate_; }
    QSize sizeHint() const override;

signals:
    void menuRequested(const QPoint& globalPos);

protected:
    void paintEvent(QPaintEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

private:
    std::string firstAz_, secondAz_;
    QString caption_;
    bool cut_ = false;
    bool impaired_ = false;
    double rate_ = 0;
};

class LinkBand : public QWidget {
    Q_OBJECT
public:
    explicit LinkBand(QWidget* parent = nullptr);

    void setLinks(const std::map<api::LinkKey, api::LinkRow>& links);
    /// Sets the left and right edge of each AZ's column, by AZ name.
    void setColumns(std::map<std::string, std::pair<int, int>> columns);
    /// The height that the links between this many AZs need.
    static int heightFor(int azs);
    const std::vector<LinkPill*>& pills() const { return pills_; }

signals:
    void menuRequested(const std::string& a, const std::string& b, const QPoint& globalPos);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Arc {
        qreal from, to, depth;
    };
    Arc arcOf(const LinkPill& pill) const;
    int distance(const LinkPill& pill) const;
    void place();

    std::map<std::string, std::pair<int, int>> columnEdges_;
    std::vector<LinkPill*> pills_;
};

} // namespace ui
