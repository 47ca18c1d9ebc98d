#pragma once
// librdkafka setup shared by producers and consumers. Used on the load generator's thread.

#include "services/workload/report.h"
#include "services/workload/run_control.h"

#include <librdkafka/rdkafkacpp.h>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace workload {

class Audit;

/// A load generator's environment and its reporting targets.
struct GeneratorContext {
    RunControl& control;
    Report& report;
    Audit& audit;
    std::string bootstrap;
    std::vector<std::pair<std::string, std::string>> security; ///< librdkafka properties.
};

/// Forwards the client's asynchronous errors to the report.
class ErrorForwarder final : public RdKafka::EventCb {
public:
    explicit ErrorForwarder(Report& report) : report_(report) {}
    /// Log events arrive on librdkafka's own threads and are ignored.
    void event_cb(RdKafka::Event& event) override {
        if (event.type() == RdKafka::Event::EVENT_ERROR)
            report_.add_error(RdKafka::err2str(event.err()), event.str());
    }

private:
    Report& report_;
};

/// Waits at most a second, because librdkafka can need minutes if a broker does not respond. A client that is
/// being destroyed calls no callbacks.
struct ClientDeleter {
    void operator()(RdKafka::Handle* client) const;
};

using Settings = std::vector<std::pair<std::string, std::string>>;
/// Builds the common configuration plus `settings`. Reports a rejected property and returns null.
std::unique_ptr<RdKafka::Conf> configure(const GeneratorContext& context, ErrorForwarder& events,
                                         const Settings& settings);

} // namespace workload
