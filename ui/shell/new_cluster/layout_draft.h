#pragma once
// The layout of a new or a stopped cluster while it is being edited. Every edit can be undone and redone. UI
// thread.

#include "api/commands/layout_commands.h"

#include <QObject>
#include <QString>
#include <vector>

namespace ui {

class LayoutDraft : public QObject {
    Q_OBJECT
public:
    /// A new cluster. `addressRange` is N in its 127.N.0.0/16.
    explicit LayoutDraft(int addressRange);
    /// A stopped cluster. The draft accepts edits that `stored` forbids; see api::layout_edit_refusal().
    LayoutDraft(api::ClusterLayout layout, api::LayoutResponse stored);

    const api::ClusterLayout& layout() const { return state_.layout; }
    const api::LayoutResponse& stored() const { return stored_; }
    bool isNew() const { return stored_.azs.empty(); }
    std::int64_t replicasOn(int broker) const;
    /// The IDs of the controllers in the AZ with this index.
    std::vector<int> controllersIn(int az) const;
    /// Why the cluster could not start with this layout. A new cluster also needs a broker in each AZ.
    std::vector<api::LayoutProblem> problems() const;

    /// Applies a preset such as "ha", keeping the cluster's name.
    void usePreset(const QString& preset);
    /// The preset that matches this layout, or an empty string.
    QString preset() const;
    void setName(const QString& name);
    /// The folder follows the name until it is set.
    QString folder() const;
    void setFolder(const QString& folder);
    /// Spreads a new cluster's brokers evenly. In a stopped one, only those of removed AZs move.
    void setAzCount(int count);
    /// Adds brokers to the smallest AZs, or removes them from the largest, those without replicas first.
    void setBrokerCount(int count);
    void setStorageGib(int gib);
    /// That of the largest broker.
    int storageGib() const;
    /// Selects TLS with SCRAM or client certificates instead of plaintext, and denies access by default.
    void setSecure(bool secure);
    void setService(const api::FeatureSetting& setting, bool enabled);
    void setTieredStorage(std::optional<api::RemoteStoreConfig> store);
    void setEnforceVolumeSize(bool enabled);

    /// Does nothing if the cluster has the maximum number of brokers.
    void addBroker(int az);
    void removeBroker(int id);
    /// Moves a broker to the end of AZ `az`. Does nothing if it is already in that AZ.
    void moveBroker(int id, int az);
    /// -1 if there is no such broker.
    int azOf(int id) const;

    /// The edit that undo() reverts, such as "Broker 3 removed". Empty if there is none.
    QString undoText() const { return lastText(undoSteps_); }
    QString redoText() const { return lastText(redoSteps_); }
    void undo() { restore(undoSteps_, redoSteps_); }
    void redo() { restore(redoSteps_, undoSteps_); }

    /// "127.10.1.0/24", or empty if the range is not chosen yet.
    QString subnet(int az) const;

signals:
    /// Edits are ignored while it is emitted, so that fields can be updated without echoing.
    void changed();

private:
    struct State {
        api::ClusterLayout layout;
        std::optional<QString> folder;
        bool operator==(const State&) const = default;
    };
    struct Step {
        State state;
        QString text;
    };
    /// Consecutive `typed` edits with the same text are one step.
    enum class Input { single, typed };

    static QString lastText(const std::vector<Step>& steps) {
        return steps.empty() ? QString() : steps.back().text;
    }
    void commit(State next, const QString& text, Input input = Input::single);
    void restore(std::vector<Step>& from, std::vector<Step>& to);
    void notify();
    api::BrokerLayout newBroker(const api::ClusterLayout& layout) const;
    void removeSurplusBroker(api::ClusterLayout& layout) const;

    State state_;
    api::LayoutResponse stored_;
    std::vector<Step> undoSteps_;
    std::vector<Step> redoSteps_;
    bool isTyping_ = false;
    bool isNotifying_ = false;
};

} // namespace ui
