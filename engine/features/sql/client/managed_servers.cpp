#include "features/sql/client/managed_servers.h"

#include "platform/thread.h"
#include "services/components/installer.h"

namespace sql {
namespace {

const components::Component& sql_component() {
    return *components::find_component(components::sql_server);
}

} // namespace

void ManagedServers::register_commands(router::CommandRouter& router) {
    router.add<api::InstallSql>({},
                                [this](api::RequestId request_id, api::InstallSql) { install(request_id); });

    router.add_immediate<api::CancelSqlInstall>({}, [this](api::CancelSqlInstall) {
        installer_.request_stop();
        return base::Result<>();
    });

    router.add_immediate<api::ListSqlServers>({}, [this](api::ListSqlServers command) -> api::ResponseBody {
        auto listed = pool_ ? pool_->list(command.log_lines) : api::SqlServersResponse();
        on_changed_(); // The row must not be older than the response.
        return listed;
    });
}

void ManagedServers::update(const base::Result<PoolPlan>& plan) {
    planned_ = plan ? static_cast<std::int32_t>(plan->servers.size()) : 0;
    problem_ = plan ? "" : plan.error().detail;
    if (!pool_ && planned_ > 0)
        pool_.emplace(components::default_cache_folder(), [this] { loop_.post(on_changed_); });
    if (pool_) pool_->update(plan ? *plan : PoolPlan());
}

void ManagedServers::retry() {
    if (pool_) pool_->retry();
}

api::SqlRow ManagedServers::connect_client(SqlService& client, const base::Error& when_off) const {
    using State = api::SqlRow::State;

    const PoolStatus current = status();
    api::SqlRow row = planned_ > 0 ? current.summary() : api::SqlRow();
    row.servers = planned_;
    if (!problem_.empty()) {
        row.state = State::failed;
        row.problem = problem_;
    }

    if (row.state == State::starting || row.state == State::running) {
        Servers servers;
        servers.prototype.authority = http::Authority::owner_to_helper;
        for (const net::Endpoint& endpoint : current.running())
            servers.urls.push_back("http://" + endpoint.text());
        if (!servers.urls.empty()) row.url = servers.urls.front();

        client.connect(std::move(servers));
        client.update_row(row);
        return row;
    }

    client.disconnect(row.state == State::off ? when_off
                                              : base::Error(base::ErrorCategory::aborted, row.problem));
    if (!components::is_installed(sql_component(), components::default_cache_folder()))
        row.download_bytes = sql_component().download_bytes;

    if (!install_requests_.empty()) {
        row.state = State::installing;
        row.problem.clear();
        row.install_step = progress_.step;
        row.install_fraction = progress_.fraction;
    }

    return row;
}

void ManagedServers::install(api::RequestId request_id) {
    install_requests_.push_back(request_id);
    if (install_requests_.size() > 1) return;

    progress_ = {"Installing", 0};
    installer_ = std::jthread([this](const std::stop_token& stop) {
        platform::set_thread_name("installer");

        const auto report = [this](const components::InstallProgress& progress) {
            loop_.post([this, progress] {
                progress_ = progress;
                on_changed_();
            });
        };

        const auto result =
            components::install(sql_component(), components::default_cache_folder(), report, stop);
        loop_.post([this, result] { finish_install(result); });
    });

    on_changed_();
}

void ManagedServers::finish_install(const base::Result<>& result) {
    const auto requests = std::exchange(install_requests_, {});
    if (result) retry();
    on_changed_();
    for (const api::RequestId request_id : requests) responder_.respond(request_id, result);
}

} // namespace sql
