#include "ui/shell/new_cluster/layout_draft.h"

#include "analysis/layout_edit.h"
#include "planner/placement.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/style/format.h"

#include <QFileInfo>
#include <QScopedValueRollback>
#include <algorithm>
#include <set>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

constexpr std::int64_t gib = 1LL << 30;
constexpr std::size_t max_undo_steps = 200;

api::AzLayout& smallestDraftAz(api::ClusterLayout& layout) {
    return *std::ranges::min_element(layout.azs, {},
                                     [](const api::AzLayout& az) { return az.brokers.size(); });
}

void eraseDraftBroker(api::ClusterLayout& layout, int id) {
    for (api::AzLayout& az : layout.azs)
        std::erase_if(az.brokers, [id](const api::BrokerLayout& broker) { return broker.id == id; });
}

void setDraftStorage(api::ClusterLayout& layout, int sizeGib) {
    for (api::AzLayout& az : layout.azs)
        for (api::BrokerLayout& broker : az.brokers) broker.storage_bytes = sizeGib * gib;
}

} // namespace

LayoutDraft::LayoutDraft(int addressRange) {
    state_.layout = api::preset("ha").value();
    state_.layout.name = "my-cluster";
    state_.layout.address_range = addressRange;

    // The proposal must be free, so that one click creates it.
    for (int number = 2; QFileInfo::exists(expandUserPath(folder())); ++number)
        state_.layout.name = "my-cluster-" + std::to_string(number);
}

LayoutDraft::LayoutDraft(api::ClusterLayout layout, api::LayoutResponse stored) : stored_(std::move(stored)) {
    state_.layout = std::move(layout);
    state_.layout.azs = stored_.azs;
}

// ---- Reading

std::int64_t LayoutDraft::replicasOn(int broker) const {
    const auto found = stored_.replicas.find(broker);
    return found == stored_.replicas.end() ? 0 : found->second;
}

std::vector<int> LayoutDraft::controllersIn(int az) const {
    constexpr int first_id = 101;
    const int azs = static_cast<int>(layout().azs.size());
    const int atFirstStart = azs > 1 ? 3 : 1;
    const int count = stored_.controllers > 0 ? stored_.controllers : atFirstStart;

    std::vector<int> ids;
    for (int index = az; index < count; index += azs) ids.push_back(first_id + index);
    return ids;
}

std::vector<api::LayoutProblem> LayoutDraft::problems() const {
    std::vector<api::LayoutProblem> found = api::problems_of(layout());
    for (std::size_t index = 0; isNew() && index < layout().azs.size(); ++index) {
        const api::AzLayout& az = layout().azs[index];
        if (!az.brokers.empty()) continue;

        const QString message = tr("AZ %1 has no broker: add one or remove the AZ.").arg(qt(az.name));
        found.push_back({"azs[" + std::to_string(index) + "].brokers", message.toStdString()});
    }
    return found;
}

QString LayoutDraft::preset() const {
    const auto sizeOf = [](const api::AzLayout& az) { return az.brokers.size(); };
    for (const std::string_view name : api::preset_names())
        if (std::ranges::equal(api::preset(name)->azs, layout().azs, {}, sizeOf, sizeOf)) return qt(name);
    return {};
}

QString LayoutDraft::folder() const {
    return state_.folder.value_or(u"~/Riparium/%1"_s.arg(qt(layout().name)));
}

int LayoutDraft::storageGib() const {
    std::int64_t largest = 0;
    for (const api::AzLayout& az : layout().azs)
        for (const api::BrokerLayout& broker : az.brokers) largest = std::max(largest, broker.storage_bytes);
    return static_cast<int>((largest > 0 ? largest : api::BrokerLayout().storage_bytes) / gib);
}

int LayoutDraft::azOf(int id) const {
    for (std::size_t az = 0; az < layout().azs.size(); ++az) {
        if (std::ranges::count(layout().azs[az].brokers, id, &api::BrokerLayout::id) > 0) {
            return static_cast<int>(az);
        }
    }
    return -1;
}

QString LayoutDraft::subnet(int az) const {
    if (layout().address_range == 0) return {};
    return u"127.%1.%2.0/24"_s.arg(layout().address_range).arg(az + 1);
}

// ---- Settings

void LayoutDraft::setName(const QString& name) {
    State next = state_;
    next.layout.name = name.toStdString();
    commit(std::move(next), tr("name changed"), Input::typed);
}

void LayoutDraft::setFolder(const QString& folder) {
    commit({layout(), folder}, tr("folder changed"), Input::typed);
}

void LayoutDraft::setStorageGib(int size) {
    State next = state_;
    setDraftStorage(next.layout, size);
    commit(std::move(next), tr("storage changed"), Input::typed);
}

void LayoutDraft::setTieredStorage(std::optional<api::RemoteStoreConfig> store) {
    const bool isSwitched = store.has_value() != layout().tiered_storage.has_value();

    State next = state_;
    next.layout.tiered_storage = std::move(store);
    commit(std::move(next), tr("option changed"), isSwitched ? Input::single : Input::typed);
}

void LayoutDraft::setSecure(bool secure) {
    api::ListenerPlan plan;
    if (secure) {
        plan.plaintext = false;
        plan.tls = plan.scram = true;
        plan.certificate = api::ClientCertificate::required;
        plan = api::nearest_msk_plan(plan);
    }

    State next = state_;
    next.layout.listeners = plan;

    // Without this, any user could use every topic and change the ACLs.
    const std::string defaultAccess = "allow.everyone.if.no.acl.found";
    if (secure)
        next.layout.broker_config[defaultAccess] = "false";
    else
        next.layout.broker_config.erase(defaultAccess);

    commit(std::move(next), tr("option changed"));
}

void LayoutDraft::setService(const api::FeatureSetting& setting, bool enabled) {
    State next = state_;
    next.layout.features.set_enabled(setting, enabled);
    commit(std::move(next), tr("option changed"));
}

void LayoutDraft::setEnforceVolumeSize(bool enabled) {
    State next = state_;
    next.layout.enforce_volume_size = enabled;
    commit(std::move(next), tr("option changed"));
}

// ---- AZs and brokers

void LayoutDraft::usePreset(const QString& name) {
    auto made = api::preset(name.toStdString());
    if (!made || preset() == name) return;

    State next = state_;
    next.layout.azs = std::move(made->azs);
    setDraftStorage(next.layout, storageGib());
    commit(std::move(next), tr("preset changed"));
}

void LayoutDraft::setAzCount(int count) {
    const std::size_t before = layout().azs.size();
    const auto wanted = std::clamp<std::size_t>(static_cast<std::size_t>(count), 1, api::max_local_azs);
    if (wanted == before) return;

    State next = state_;
    std::vector<api::AzLayout>& azs = next.layout.azs;
    std::vector<api::BrokerLayout> moving;
    for (std::size_t index = isNew() ? 0 : wanted; index < before; ++index)
        std::ranges::copy(std::exchange(azs[index].brokers, {}), std::back_inserter(moving));

    azs.resize(std::min(before, wanted));
    while (azs.size() < wanted) azs.push_back({api::next_az_name(next.layout), {}});

    std::ranges::sort(moving, {}, &api::BrokerLayout::id);
    for (const api::BrokerLayout& broker : moving) smallestDraftAz(next.layout).brokers.push_back(broker);

    for (std::size_t index = before; index < wanted; ++index) {
        if (azs[index].brokers.empty() && next.layout.broker_count() < api::max_local_brokers)
            azs[index].brokers.push_back(newBroker(next.layout));
    }
    commit(std::move(next), tr("%n AZ(s)", nullptr, static_cast<int>(wanted)));
}

void LayoutDraft::setBrokerCount(int count) {
    const auto wanted = std::min(static_cast<std::size_t>(count), api::max_local_brokers);
    const QString text = tr("number of brokers changed");

    // Typing 12 passes through 1, which must not rearrange the brokers that stay.
    State next = isTyping_ && text == undoText() ? undoSteps_.back().state : state_;
    while (next.layout.broker_count() < wanted)
        smallestDraftAz(next.layout).brokers.push_back(newBroker(next.layout));
    while (next.layout.broker_count() > wanted) removeSurplusBroker(next.layout);
    commit(std::move(next), text, Input::typed);
}

void LayoutDraft::removeSurplusBroker(api::ClusterLayout& layout) const {
    std::tuple<bool, std::size_t, int> best;
    for (const api::AzLayout& az : layout.azs) {
        for (const api::BrokerLayout& broker : az.brokers)
            best = std::max(best, std::tuple(replicasOn(broker.id) == 0, az.brokers.size(), broker.id));
    }
    eraseDraftBroker(layout, std::get<int>(best));
}

/// A stored broker that was removed by mistake comes back first. Other gaps among the stored IDs stay,
/// because the metrics and the last plan may still refer to those brokers.
api::BrokerLayout LayoutDraft::newBroker(const api::ClusterLayout& layout) const {
    std::set<int> used;
    for (const api::AzLayout& az : layout.azs)
        for (const api::BrokerLayout& broker : az.brokers) used.insert(broker.id);

    // A volume with replicas cannot shrink, so a broker that comes back must not grow by accident.
    const api::BrokerLayout* removed = nullptr;
    for (const api::AzLayout& az : stored_.azs) {
        for (const api::BrokerLayout& broker : az.brokers)
            if (!used.contains(broker.id) && (!removed || broker.id < removed->id)) removed = &broker;
    }
    if (removed) return *removed;

    int id = isNew() ? 1 : api::next_broker_id(layout);
    while (used.contains(id)) ++id;
    return {id, storageGib() * gib};
}

void LayoutDraft::addBroker(int az) {
    if (layout().broker_count() >= api::max_local_brokers) return;
    const api::BrokerLayout broker = newBroker(layout());

    State next = state_;
    next.layout.azs[static_cast<std::size_t>(az)].brokers.push_back(broker);
    commit(std::move(next), tr("Broker %1 added").arg(broker.id));
}

void LayoutDraft::removeBroker(int id) {
    State next = state_;
    eraseDraftBroker(next.layout, id);
    commit(std::move(next), tr("Broker %1 removed").arg(id));
}

void LayoutDraft::moveBroker(int id, int az) {
    const int from = azOf(id);
    if (from < 0 || from == az || az < 0 || az >= static_cast<int>(layout().azs.size())) return;

    const auto& source = layout().azs[static_cast<std::size_t>(from)].brokers;
    State next = state_;
    eraseDraftBroker(next.layout, id);
    api::AzLayout& target = next.layout.azs[static_cast<std::size_t>(az)];
    target.brokers.push_back(*std::ranges::find(source, id, &api::BrokerLayout::id));

    const QString text = tr("Broker %1 moved to AZ %2").arg(id).arg(qt(target.name));
    commit(std::move(next), text);
}

// ---- Undo and redo

void LayoutDraft::commit(State next, const QString& text, Input input) {
    if (isNotifying_ || next == state_) return;

    const bool continuesTyping = isTyping_ && input == Input::typed && text == undoText();
    if (!continuesTyping) undoSteps_.push_back({state_, text});
    if (undoSteps_.size() > max_undo_steps) undoSteps_.erase(undoSteps_.begin());
    redoSteps_.clear();

    isTyping_ = input == Input::typed;
    state_ = std::move(next);
    notify();
}

void LayoutDraft::restore(std::vector<Step>& from, std::vector<Step>& to) {
    if (from.empty()) return;

    std::swap(state_, from.back().state);
    to.push_back(std::move(from.back()));
    from.pop_back();

    isTyping_ = false;
    notify();
}

void LayoutDraft::notify() {
    const QScopedValueRollback scope(isNotifying_, true);
    emit changed();
}

} // namespace ui
