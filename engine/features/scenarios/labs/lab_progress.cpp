#include "features/scenarios/labs/lab_progress.h"

#include "base/json/members.h"
#include "features/scenarios/api/scenario_file.h"
#include "platform/damaged_files.h"
#include "platform/private_files.h"
#include "session/local/security/approval_store.h"
#include "session/local/topology/address_registry.h"

#include <algorithm>
#include <boost/json.hpp>

namespace scenarios {

namespace {

std::filesystem::path lab_progress_file(const Scenario& scenario) {
    const auto state = local::AddressRegistry::default_path().parent_path();
    if (state.empty()) return {};

    const auto approval = approval_of(scenario);
    const std::string id = approval ? local::ApprovalStore::id_of(*approval) : scenario.name;
    return state / "labs" / (id + ".json");
}

} // namespace

LabProgress load_lab_progress(const Scenario& scenario) {
    const auto text = platform::read_private_file(lab_progress_file(scenario));
    const auto stored = base::parse_object(text ? *text : "{}");
    if (!stored) (void)platform::set_aside_damaged(lab_progress_file(scenario), "it is not a JSON object");

    const base::JsonObject json = stored.value_or(base::JsonObject());
    const auto count = [&](const char* name, std::int64_t limit) {
        return static_cast<int>(std::clamp<std::int64_t>(base::number_at(json, name), 0, limit));
    };

    LabProgress progress{count("steps_done", std::ssize(scenario.lab->steps))};
    if (base::number_at(json, "score", -1) >= 0)
        progress.score = count("score", std::ssize(scenario.lab->questions));
    return progress;
}

base::Result<> save_lab_progress(const Scenario& scenario, const LabProgress& progress) {
    const auto file = lab_progress_file(scenario);
    std::error_code error;
    std::filesystem::create_directories(file.parent_path(), error);

    return platform::write_private_file(
        file, base::json_text({{"steps_done", progress.steps_done}, {"score", progress.score.value_or(-1)}}));
}

} // namespace scenarios
