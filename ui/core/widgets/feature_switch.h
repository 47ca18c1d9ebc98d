#pragma once
// The switch of an optional feature, with its endpoint's URL while it has one. It goes first in the page
// header. A click only requests the change: the switch shows what setState() last reported. UI thread.

#include <QWidget>

class QCheckBox;

namespace ui {

class CopyField;

class FeatureSwitch : public QWidget {
    Q_OBJECT
public:
    /// `label` is "Enable SQL". `name` is the object name of the switch, and `urlName` its URL's accessible
    /// name.
    FeatureSwitch(const QString& label, const char* name, const QString& urlName, QWidget* parent);

    /// An empty `url` is hidden.
    void setState(bool on, const QString& url = {});
    /// The switch itself, to disable or hide it.
    QCheckBox* toggle() { return toggle_; }

signals:
    void requested(bool on);

private:
    QCheckBox* toggle_;
    CopyField* url_;
};

} // namespace ui
