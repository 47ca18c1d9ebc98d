#include "ui/core/bridge/health.h"

#include <chrono>

namespace ui {

using namespace std::chrono_literals;

Health& Health::of(SessionBridge& bridge) {
    if (auto* found = bridge.findChild<Health*>(QString(), Qt::FindDirectChildrenOnly)) return *found;
    return *new Health(bridge);
}

const Health* Health::find(const SessionBridge& bridge) {
    return bridge.findChild<const Health*>(QString(), Qt::FindDirectChildrenOnly);
}

Health::Health(SessionBridge& bridge) : QObject(&bridge), bridge_(bridge) {
    // The first change is handled immediately, and later ones are batched.
    timer_.setSingleShot(true);
    timer_.setInterval(250ms);
    connect(&timer_, &QTimer::timeout, this, [this] {
        if (dirty_) refresh();
    });

    const auto soon = [this] {
        dirty_ = true;
        if (!timer_.isActive()) QMetaObject::invokeMethod(this, [this] { refresh(); }, Qt::QueuedConnection);
        if (!timer_.isActive()) timer_.start();
    };

    connect(&bridge_, &SessionBridge::clusterChanged, this, [this, soon] {
        // A start or stop is displayed immediately, so the summary must not lag behind it.
        const bool running = bridge_.cluster().state == api::ClusterState::running;
        if (running != (summary_.verdict != api::Verdict::not_running)) return refresh();
        soon();
    });

    connect(&bridge_, &SessionBridge::azsChanged, this, soon);
    connect(&bridge_, &SessionBridge::brokersChanged, this, soon);
    connect(&bridge_, &SessionBridge::controllersChanged, this, soon);
    connect(&bridge_, &SessionBridge::partitionsChanged, this, soon);
    connect(&bridge_, &SessionBridge::faultsChanged, this, soon);
    connect(&bridge_, &SessionBridge::reset, this, soon);
    connect(&bridge_, &SessionBridge::reset, this, [this] { polling_ = false; });

    auto* clientTimer = new QTimer(this);
    connect(clientTimer, &QTimer::timeout, this, &Health::pollClients);
    clientTimer->start(2s);

    refresh();
}

const api::Client* Health::unhealthyClient(const std::string& id) const {
    for (const api::Client& client : clients_) {
        if (client.health.state <= api::ClientState::healthy) break;
        if (client.name.id == id) return &client;
    }
    return nullptr;
}

void Health::pollClients() {
    if (bridge_.cluster().state != api::ClusterState::running || bridge_.cluster().external) return;
    if (std::exchange(polling_, true)) return;
    bridge_.submit(api::DescribeClients{}, this, [this](const api::ResponseBody& response) {
        polling_ = false;
        const auto* result = response.get_if<api::ClientsResponse>();
        setClients(result ? result->clients : std::vector<api::Client>());
    });
}

void Health::setClients(std::vector<api::Client> clients) {
    std::ranges::stable_sort(clients, std::greater(), [](const api::Client& it) { return it.health.state; });
    const auto hasProblem = [](const std::vector<api::Client>& list) {
        return !list.empty() && list.front().health.state > api::ClientState::healthy;
    };
    const bool affectsProblems = hasProblem(clients_) || hasProblem(clients);
    clients_ = std::move(clients);
    if (affectsProblems) refresh();
    emit clientsChanged();
}

void Health::refresh() {
    dirty_ = false;
    if (!timer_.isActive()) timer_.start();
    if (bridge_.cluster().state != api::ClusterState::running) clients_.clear();
    if (summary_.verdict == api::Verdict::not_running) pollClients(); // It may just have started.
    problems_ = api::problems_of(bridge_.rows(), clients_);
    summary_ = api::summary_of(bridge_.rows(), problems_);
    emit changed();
}

} // namespace ui
