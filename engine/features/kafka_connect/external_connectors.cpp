#include "features/kafka_connect/external_connectors.h"

#include "features/kafka_connect/connect_settings.h"

namespace kafka_connect {
namespace {

RowLookup row_lookup_of(const external::ClusterModel& model) {
    const auto find = [](const auto& rows, const auto& key) {
        const auto found = rows.find(key);
        return found == rows.end() ? std::nullopt : std::optional(found->second);
    };
    return {[&model, find](const std::string& id) { return find(model.rows().groups, api::GroupKey{id}); },
            [&model, find](const api::PartitionKey& key) { return find(model.rows().partitions, key); }};
}

} // namespace

ExternalConnectors::ExternalConnectors(net::Loop& loop, const base::Clock& clock,
                                       router::Responder& responder, external::ClusterModel& model)
    : model_(model), service_({loop, clock, responder, row_lookup_of(model)}, [this] { publish_changes(); }) {
}

void ExternalConnectors::connect(const api::Context& context,
                                 const base::Result<std::shared_ptr<ConnectClient>>& client) {
    api::ConnectRow row;
    row.url = connect_url(context);
    if (client) {
        service_.connect(*client);
        if (*client) row.state = api::ConnectRow::State::starting;
    } else {
        service_.disconnect(client.error());
        row.state = api::ConnectRow::State::failed;
        row.problem = client.error().detail;
    }
    model_.cluster.connect = std::move(row);
}

void ExternalConnectors::publish_changes() {
    const api::ConnectRow before = model_.cluster.connect;
    service_.update_row(model_.cluster.connect);
    if (model_.cluster.connect != before) model_.publish_cluster_row();
}

} // namespace kafka_connect
