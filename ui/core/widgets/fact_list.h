#pragma once
// Labelled values for an inspector, one on each line. UI thread.

#include <QWidget>

class QGridLayout;

namespace ui {

class FactList : public QWidget {
    Q_OBJECT
public:
    using Facts = QList<std::pair<QString, QString>>;

    explicit FactList(QWidget* parent);

    /// Leaves out each fact whose value is empty.
    void set(const Facts& facts);
    const Facts& facts() const { return facts_; }

private:
    QGridLayout* grid_;
    Facts facts_;
};

} // namespace ui
