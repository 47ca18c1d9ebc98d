#include "ui/applications/list/application_list.h"

#include "analysis/text/application_text.h"
#include "ui/applications/groups/group_page_text.h"
#include "ui/core/bridge/group_states.h"
#include "ui/core/bridge/health.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/models/application_text.h"
#include "ui/core/models/translated.h"
#include "ui/core/style/format.h"

#include <QCoreApplication>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

struct ApplicationList {
    Q_DECLARE_TR_FUNCTIONS(ui::ApplicationList)
};

using ApplicationLevel = ApplicationStatus::Level;

ApplicationStatus statusOfHealth(const api::ClientHealth& health) {
    const ClientHealthText text = textOf(health);
    if (health.state == api::ClientState::disconnected) return {ApplicationLevel::inactive, text.label};
    if (health.state == api::ClientState::healthy)
        return {ApplicationLevel::normal, ApplicationList::tr("Connected")};

    const bool fails = health.state == api::ClientState::failing;
    return {fails ? ApplicationLevel::failing : ApplicationLevel::degraded, text.label, text.cause + u'.',
            text.remedy};
}

/// A failing client comes first, because it is the reason for a stall.
ApplicationStatus statusOfGroup(SessionBridge& bridge, const Application& application) {
    const api::Group& group = *application.group;
    const auto worst = std::ranges::find_if(application.clients, [&](const api::Client& client) {
        return client.health.group.empty() || client.health.group == group.id;
    });
    ApplicationStatus ofClient =
        worst == application.clients.end() ? ApplicationStatus() : clientStatus(*worst);

    ApplicationStatus ofGroup = groupStatus(bridge, group);
    return ofClient.isProblem() && ofClient.level < ofGroup.level ? ofClient : ofGroup;
}

Application applicationOfGroup(const api::RowStore& rows, api::Group group) {
    // The rows are as new as the end offsets. The last poll may be from when the page was last shown.
    const auto row = rows.groups.find({group.id});
    const bool hasRow = row != rows.groups.end() && !row->second.offsets.empty();
    if (hasRow && !group.details_unknown) group.offsets = row->second.offsets;

    Application application{.key = {group.id}, .name = readableName(group.id)};
    application.kind =
        group.type == "share" ? ApplicationList::tr("Share group") : ApplicationList::tr("Consumer group");
    application.lag = api::lag_of(rows, group);
    application.group = std::move(group);
    return application;
}

Application applicationOfClient(const api::Client& client) {
    QString kind = ApplicationList::tr("Client");
    if (client.bytes_out_rate > 0) kind = ApplicationList::tr("Consumer");
    if (client.producer) kind = ApplicationList::tr("Producer");

    return {.key = {.client = client.name},
            .name = translated(api::client_title(client.name)),
            .kind = kind,
            .clients = {client},
            .status = clientStatus(client)};
}

void addClientToApplications(Applications& all, const api::Client& client) {
    std::set<std::string> groups(client.groups.begin(), client.groups.end());
    if (!client.health.group.empty()) groups.insert(client.health.group);
    std::erase_if(groups, [&](const std::string& id) { return !all.contains({id}); });

    for (const std::string& id : groups) all.at({id}).clients.push_back(client);
    if (groups.empty()) all[{.client = client.name}] = applicationOfClient(client);
}

QString titleInSentence(const Application& application) {
    return clientTitle(application.name.toStdString());
}

/// For a list in which no rule has found anything. `slowest` has the largest lag.
ApplicationsHeadline quietApplicationsHeadline(const Application& slowest) {
    if (slowest.status.level == ApplicationLevel::inactive) {
        return {ApplicationList::tr("Idle"), style::Tone::muted,
                ApplicationList::tr("No application is running.")};
    }
    if (!slowest.recordsBehind()) {
        return {ApplicationList::tr("No errors"), style::Tone::normal,
                ApplicationList::tr("No active group has committed offsets, so there is no lag to show.")};
    }

    const QString sentence = ApplicationList::tr("The slowest group is %1.").arg(titleInSentence(slowest));
    return {slowest.status.label, slowest.status.tone, sentence + u' ' + slowest.status.cause};
}

} // namespace

QStringList Application::path() const {
    return key.group ? QStringList{u"group"_s, qt(*key.group)} : applicationPath(key.client);
}

const api::Client* Application::clientAt(const QStringList& wanted) const {
    for (const api::Client& client : clients)
        if (applicationPath(client.name).mid(0, wanted.size()) == wanted) return &client;
    return nullptr;
}

bool Application::matches(const QString& text) const {
    if (name.contains(text, Qt::CaseInsensitive)) return true;

    return std::ranges::any_of(clients, [&](const api::Client& client) {
        const api::ClientName& it = client.name;
        return qt(it.id + ' ' + it.software + ' ' + it.listener + ' ' + it.principal)
            .contains(text, Qt::CaseInsensitive);
    });
}

QStringList applicationPath(const api::ClientName& client) {
    return QStringList{u"client"_s} + clientPath(client);
}

ApplicationStatus clientStatus(const api::Client& client) {
    return statusOfHealth(client.health);
}

Applications listApplications(SessionBridge& bridge, const std::vector<api::Group>& groups) {
    Applications all;
    for (const api::Group& group : groups) all[{group.id}] = applicationOfGroup(bridge.rows(), group);

    for (const api::Client& client : Health::of(bridge).clients()) {
        if (client.health.state > api::ClientState::healthy || !isClientHidden(client.name.id))
            addClientToApplications(all, client);
    }

    for (auto& [key, application] : all) {
        if (!application.group) continue;
        application.progress = GroupStates::of(bridge).find(application.group->id);
        application.status = statusOfGroup(bridge, application);
    }
    return all;
}

void removeHiddenGroups(SessionBridge& bridge, Applications& all) {
    std::erase_if(all, [&](const auto& entry) {
        const std::optional<std::string>& id = entry.first.group;
        return id && isGroupHidden(*id) && !entry.second.status.isProblem() &&
               !Health::of(bridge).stalledGroup(*id);
    });
}

void keepClientKinds(Applications& all, const Applications& before) {
    for (auto& [key, application] : all) {
        if (application.group || !before.contains(key)) continue;

        const api::Client& client = application.clients.front();
        if (client.bytes_in_rate + client.bytes_out_rate <= 0) application.kind = before.at(key).kind;
    }
}

const Application* findApplication(const Applications& all, const QStringList& path) {
    if (path.size() < 2) return nullptr;
    if (path.front() == "group"_L1) {
        const auto found = all.find({path[1].toStdString()});
        return found == all.end() ? nullptr : &found->second;
    }

    const Application* worst = nullptr;
    for (const auto& [key, application] : all) {
        const api::Client* client = application.clientAt(path);
        if (client && (!worst || client->health.state > worst->clientAt(path)->health.state))
            worst = &application;
    }
    return worst;
}

ApplicationsHeadline applicationsHeadline(const SessionBridge& bridge, const Applications& all,
                                          const QString& listWarning) {
    if (all.empty()) {
        const bool isComplete = listWarning.isEmpty() && bridge.cluster().state == api::ClusterState::running;
        return {isComplete ? ApplicationList::tr("No applications") : ApplicationList::tr("Unknown"),
                style::Tone::muted,
                {}};
    }

    const auto rank = [](const auto& entry) {
        const Application& it = entry.second;
        const bool isCurrent = it.progress.state == api::GroupState::current;
        return std::tuple(it.status.level, !it.recordsBehind(), isCurrent, -it.recordsBehind().value_or(-1));
    };
    const Application& worst = std::ranges::min_element(all, {}, rank)->second;
    const QString& cause = worst.status.cause;
    const bool isNamed = cause.startsWith(worst.name + u' ');
    QStringList sentences{isNamed ? cause : u"%1: %2"_s.arg(titleInSentence(worst), cause)};

    if (!worst.status.isProblem()) {
        if (listWarning.isEmpty() && worst.status.level != ApplicationLevel::unknown)
            return quietApplicationsHeadline(worst);
        return {ApplicationList::tr("Unknown"), style::Tone::muted,
                listWarning.isEmpty() ? sentences.front() : listWarning};
    }

    const auto others =
        std::ranges::count_if(all, [](const auto& entry) { return entry.second.status.isProblem(); }) - 1;
    if (others > 0) {
        sentences << ApplicationList::tr("%n other application(s) have a problem.", nullptr,
                                         static_cast<int>(others));
    }
    if (!listWarning.isEmpty()) sentences << listWarning;

    const bool fails = worst.status.level == ApplicationLevel::failing;
    return {worst.status.label, fails ? style::Tone::bad : style::Tone::warning, sentences.join(u' ')};
}

} // namespace ui
