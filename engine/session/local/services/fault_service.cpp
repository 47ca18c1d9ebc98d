#include "session/local/services/fault_service.h"

#include "base/log.h"
#include "kafka/broker/api_handlers.h"
#include "kafka/wire/api_table.h"
#include "platform/damaged_files.h"

#include <fmt/format.h>

namespace local {

template <class... Commands>
void FaultService::add_node_commands(router::CommandRouter& router) {
    const auto handle = [this](api::RequestId request_id, const auto& command) {
        nodes_->handle(request_id, command);
    };
    (router.add<Commands>(cluster_.when_running(), handle), ...);
}

void FaultService::register_commands(router::CommandRouter& router) {
    add_node_commands<api::KillNode, api::StopNode, api::StartNode, api::FreezeNode, api::ThawNode,
                      api::CutAz, api::HealAz, api::SetLink, api::SetDisk, api::LiftFault,
                      api::LiftAllFaults>(router);
    const router::Precondition running = cluster_.when_running();

    // Afterwards, there may be no node left that knows the committed offsets.
    const auto lose_data = [this](api::RequestId request_id, const auto& command) {
        store_losses();

        // The nodes report commits until they are down.
        const auto finish = [this, request_id](api::ResponseBody body) {
            store_losses();
            cluster_.responder.respond(request_id, std::move(body));
        };
        nodes_->handle(cluster_.responder.request_with_callback(finish), command);
    };
    router.add<api::LosePower>(running, lose_data);
    router.add<api::LoseVolume>(running, lose_data);

    router.add_immediate<api::DismissLosses>(running, [this](const api::DismissLosses&) {
        cluster_.state.dismiss_losses();
        store_losses();
        return base::Result<>();
    });
    router.add_immediate<api::AddRule>(
        running, [this](const api::AddRule& command) { return add_rule(command.rule); });
}

void FaultService::on_opened() {
    stores_losses_ = !cluster_.data_dir.temporary();
    if (!stores_losses_) return;
    const auto stored = load_losses(cluster_.encrypted_disk, cluster_.data_dir.path());
    if (stored) return cluster_.state.restore_loss_state(*stored);

    // An intact file may be unreadable for now, for example while its key is disabled.
    stores_losses_ =
        stored.error().is(base::ErrorCategory::corruption) &&
        platform::set_aside_damaged(cluster_.data_dir.path() / loss_list_name, stored.error().detail);
    if (!stores_losses_)
        base::log::warn("cluster", "Lost records are not tracked: {}", stored.error().detail);
}

void FaultService::start() {
    nodes_.emplace(*cluster_.fleet, cluster_.faults, cluster_.state, cluster_.responder, cluster_.waits);
}

void FaultService::tick() {
    nodes_->report_links(cluster_.control.turn_time());
    if (cluster_.state.losses_changed()) store_losses();
    // Lifting a fault does not always make a node report, but a rolling restart may be waiting for it.
    cluster_.waits.notify();
}

void FaultService::on_stopped() {
    nodes_.reset();

    // The leaders have reported their final committed offsets. The next start compares the logs with them.
    store_losses();
    stores_losses_ = false;
}

void FaultService::stop() {
    if (nodes_) nodes_->clear_faults_before_stop();
}

api::ResponseBody FaultService::add_rule(const api::FaultRule& rule) {
    std::string problem = capture::problem_of(rule);
    if (!node::find_api(broker::broker_apis(), rule.api) || wire::api_name(rule.api) == "SaslAuthenticate") {
        problem = fmt::format("Fault rules apply to SaslHandshake and to the requests that clients send to "
                              "brokers after authentication. {} is not one of them.",
                              wire::api_name(rule.api));
    }
    if (rule.broker != 0 && !cluster_.fleet->node({api::NodeKind::broker, rule.broker}))
        problem = fmt::format("There is no broker {}.", rule.broker);
    if (!problem.empty()) return api::Failed{base::ErrorCategory::invalid_argument, problem};

    cluster_.faults.add_fault({.kind = api::FaultKind::rule, .rule = rule});
    return api::RulesResponse{{request_capture_.rules().back()}};
}

void FaultService::store_losses() {
    if (!stores_losses_) return;
    const auto saved =
        save_losses(cluster_.encrypted_disk, cluster_.data_dir.path(), cluster_.state.loss_state());
    if (!saved)
        base::log::warn("cluster", "the list of lost records was not saved: {}", saved.error().detail);
}

} // namespace local
