#pragma once
// A cluster layout that is being edited, with an undo history of its AZs and brokers. UI thread.

#include "api/rows/layout.h"

#include <QObject>
#include <QString>
#include <vector>

namespace ui {

class LayoutDraft : public QObject {
    Q_OBJECT
public:
    explicit LayoutDraft(QObject* parent = nullptr);

    const api::ClusterLayout& layout() const { return layout_; }

    /// Applies a preset such as "ha", keeping the cluster's name.
    void usePreset(const QString& preset);
    /// The preset that matches this layout, or an empty string.
    QString preset() const;
    void setName(const QString& name);
    /// Sets N in the cluster's 127.N.0.0/16.
    void setAddressRange(int range);
    /// Sets 1 to 3 AZs. Brokers of a removed AZ move to the last remaining one, and a new AZ gets one broker.
    void setAzCount(int count);
    void setStorageGib(int gib);
    int storageGib() const;
    /// Selects TLS with SCRAM or client certificates instead of plaintext.
    void setSecure(bool secure);
    void setService(const api::FeatureSetting& setting, bool enabled) {
        layout_.features.set_enabled(setting, enabled);
    }
    void setTieredStorage(std::optional<api::RemoteStoreConfig> store);
    void setEnforceVolumeSize(bool enabled) { layout_.enforce_volume_size = enabled; }

    /// Adds a broker with the lowest free id and returns the id, or 0 if there are already 30 brokers.
    int addBroker(int az);
    void removeBroker(int id);
    /// Moves a broker to the end of AZ `az`. Does nothing if it is already in that AZ.
    void moveBroker(int id, int az);
    int azOf(int id) const;

    bool canUndo() const { return !undoHistory_.empty(); }
    /// Describes the change that `undo` reverts: "Broker 3 removed".
    QString lastStep() const { return undoHistory_.empty() ? QString() : undoHistory_.back().step; }
    void undo();

    /// The address of the broker at index `place` in AZ `az`, both zero-based: "127.10.1.1".
    QString address(int az, int place) const;
    /// "127.10.1.0/24"
    QString subnet(int az) const;
    QString bootstrap() const;

signals:
    void changed();

private:
    struct Step {
        std::vector<api::AzLayout> azs;
        QString step;
    };
    void pushUndoStep(const QString& step);
    int freeId() const;

    api::ClusterLayout layout_;
    std::vector<Step> undoHistory_;
};

} // namespace ui
