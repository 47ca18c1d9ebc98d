#include "fuzz/files_fuzz.h"

#include "base/assert.h"
#include "features/containers/kafka_environment.h"
#include "features/scenarios/api/scenario_file.h"
#include "planner/plan_file.h"
#include "serde/filter.h"
#include "serde/templates/template_renderer.h"
#include "session/local/topology/document.h"

namespace fuzz {
namespace {

/// Removes the text up to the next `separator` from `rest`, and returns it.
std::string_view take_until(std::string_view& rest, char separator) {
    const std::string_view part = rest.substr(0, rest.find(separator));
    rest.remove_prefix(std::min(rest.size(), part.size() + 1));
    return part;
}

} // namespace

void match_filter(const std::uint8_t* data, std::size_t size) {
    const auto parsed = serde::Filter::parse(base::as_text({data, size}));
    if (const auto* problem = std::get_if<serde::FilterProblem>(&parsed)) {
        RIPARIUM_ASSERT(problem->at <= size, "an error points behind the filter");
        (void)serde::phrase(*problem);
        return;
    }

    serde::RecordFields record;
    record.key = base::as_bytes("7");
    record.value = base::as_bytes(R"({"a":[1,2,{"b":null}],"b":"x","c":1e400,"t":"2026-03-01T10:42:18Z"})");
    record.headers.emplace_back("a", std::nullopt);

    const auto& filter = std::get<serde::Filter>(parsed);
    serde::FilterEvidence evidence;
    const bool matches = filter.matches(record, nullptr, &evidence);
    RIPARIUM_ASSERT(matches == filter.matches(record), "collecting evidence changes the result");
    (void)evidence.mismatch();
    (void)filter.highlights(serde::Filter::Root::value);
}

void render_template(const std::uint8_t* data, std::size_t size) {
    serde::RecordTemplate source{.key = {.text = "{{uuid as id}}"}};
    source.value.text = base::as_text({data, size});

    for (const std::string_view format : serde::template_formats()) {
        source.value.format = format;
        const auto renderer = serde::TemplateRenderer::compile(source);
        if (!renderer) {
            (void)renderer.error().to_error(source);
            continue;
        }

        base::Rng rng(1);
        (void)renderer->render({1'000'000, 1'800'000'000'000, rng});
    }
}

void read_plan_file(const std::uint8_t* data, std::size_t size) {
    const auto plan = api::parse_plan_file(base::as_text({data, size}));
    if (!plan) return;

    const auto again = api::parse_plan_file(api::plan_file_text(*plan));
    RIPARIUM_ASSERT(again && *again == *plan, "a plan changes in a round trip");
}

void read_container_settings(const std::uint8_t* data, std::size_t size) {
    std::string_view rest = base::as_text({data, size});
    containers::ContainerInputs inputs{.host_name = "kafka", .address = "172.18.0.2"};

    for (std::string_view lines = take_until(rest, '\f'); !lines.empty();) {
        std::string_view line = take_until(lines, '\n');
        const std::string name(take_until(line, '='));
        inputs.variables[name] = line;
    }
    inputs.properties = take_until(rest, '\f');
    inputs.jaas = rest;

    const auto config = containers::read_container_config(inputs);
    RIPARIUM_ASSERT(config || !config.error().detail.empty(), "a refusal has no message");
}

void read_cluster_file(const std::uint8_t* data, std::size_t size) {
    const std::string_view text = base::as_text({data, size});
    (void)local::check_document_text(text);

    if (const auto layout = local::parse_document(text)) {
        const std::string printed = local::print_document(*layout);
        RIPARIUM_ASSERT(local::parse_document(printed), "a printed layout cannot be read");
    }
    if (const auto scenario = scenarios::parse_scenario(std::string(text), "fuzz.yaml"))
        (void)scenarios::actions_of(*scenario);
}

} // namespace fuzz
