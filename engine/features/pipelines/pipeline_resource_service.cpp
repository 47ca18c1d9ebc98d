#include "features/pipelines/pipeline_resource_service.h"

#include "api/documents/dump_gaps.h"
#include "api/documents/pipeline_specs.h"
#include "session/local/account_link.h"

#include <fmt/format.h>
#include <future>

namespace pipelines {
namespace {

api::ResponseBody await_account(const std::string& account, local::AccountRequest request,
                                const std::stop_token& stop) {
    auto promise = std::make_shared<std::promise<api::ResponseBody>>();
    auto response = promise->get_future();
    request.respond = [result = std::move(promise)](api::ResponseBody body) {
        result->set_value(std::move(body));
    };

    local::send_to_account(account, std::move(request));

    try {
        while (!stop.stop_requested()) {
            if (response.wait_for(std::chrono::milliseconds(50)) == std::future_status::ready)
                return response.get();
        }
    } catch (const std::future_error&) { // The request was dropped.
    }
    return api::Failed{base::ErrorCategory::aborted,
                       fmt::format("The AWS account in {} does not run in the cluster's process. Start the "
                                   "cluster in the window, or with 'ripariumctl aws serve'.",
                                   account)};
}

base::Result<> check_account_response(const api::ResponseBody& body) {
    if (const auto* failed = body.get_if<api::Failed>()) return base::Error(*failed);
    return {};
}

} // namespace

void PipelineResourceService::ask_account(const api::Command& command,
                                          const router::Responder::Callback& callback) {
    const base::JsonObject document = base::parse_object(account_.document()).value_or(base::JsonObject());
    const local::AccountRequest request{
        base::text_at(document, "arn"), cluster_.data_dir.path(), command, {}};
    jobs_.run(cluster_.responder.request_with_callback(callback),
              std::bind_front(await_account, base::text_at(document, "account"), request));
}

void PipelineResourceService::plan(const api::ClusterResources& resources, bool prune,
                                   const PlanCallback& callback) {
    // Without an account, the admin service refuses the pipelines, as it does for an external cluster.
    if (account_.document().empty() ||
        !(api::has_pipelines(resources) || (prune && (resources.mappings || resources.firehose))))
        return callback(Plan());

    const auto shared = std::make_shared<const api::ClusterResources>(resources);
    ask_account(api::PlanResources{resources, prune}, [=, this](const api::ResponseBody& body) {
        if (const auto planned = check_account_response(body); !planned) return callback(planned.error());

        Plan result;
        result.takes_pipelines = true;

        for (const api::ResourceChange& change : body.get<api::PlanResponse>().changes) {
            const auto run_step = [=, this](const router::Responder::Callback& done) {
                ask_account(api::ApplyResources{*shared, prune, std::vector{change}}, done);
            };
            result.steps.push_back({change, {}, check_account_response, run_step});
        }

        callback(std::move(result));
    });
}

void PipelineResourceService::add_to_dump(api::ResourcesResponse dump,
                                          const router::Responder::Callback& callback) {
    if (account_.document().empty()) return callback(std::move(dump));

    ask_account(api::DumpResources{}, [callback,
                                       extended = std::move(dump)](const api::ResponseBody& body) mutable {
        if (const auto* own = body.get_if<api::ResourcesResponse>()) {
            for (const api::PipelineSection& section : api::pipeline_sections)
                extended.resources.*section.list = own->resources.*section.list;
            extended.warnings.insert(extended.warnings.end(), own->warnings.begin(), own->warnings.end());
        } else {
            const auto& failed = body.get<api::Failed>();
            api::add_unread_part(extended, api::DumpGap::Part::jobs, failed,
                                 "The Lambda mappings and Firehose streams cannot be read. " + failed.detail);
        }

        callback(std::move(extended));
    });
}

} // namespace pipelines
