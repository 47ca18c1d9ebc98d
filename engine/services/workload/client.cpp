#include "services/workload/client.h"

#include "base/process/shutdown.h"

namespace workload {

void ClientDeleter::operator()(RdKafka::Handle* client) const {
    base::run_or_abandon(std::chrono::seconds(1), [client] { delete client; });
}

std::unique_ptr<RdKafka::Conf> configure(const GeneratorContext& context, ErrorForwarder& events,
                                         const Settings& settings) {
    std::unique_ptr<RdKafka::Conf> conf(RdKafka::Conf::create(RdKafka::Conf::CONF_GLOBAL));
    std::string refused;
    // Match the Java client's 1 s maximum reconnect backoff. librdkafka's default is 10 s.
    Settings all{{"bootstrap.servers", context.bootstrap},
                 {"client.id", context.report.row.name},
                 {"reconnect.backoff.max.ms", "1000"},
                 {"log_level", "0"}};
    all.insert(all.end(), context.security.begin(), context.security.end());
    all.insert(all.end(), settings.begin(), settings.end());
    for (const auto& [name, value] : all)
        if (conf->set(name, value, refused) != RdKafka::Conf::CONF_OK) {
            context.report.add_error(refused);
            return nullptr;
        }
    conf->set("event_cb", &events, refused);
    return conf;
}

} // namespace workload
