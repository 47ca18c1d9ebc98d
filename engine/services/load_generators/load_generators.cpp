#include "services/load_generators/load_generators.h"

#include "platform/shutdown.h"
#include "platform/thread.h"
#include "services/load_generators/consumer.h"
#include "services/load_generators/producer.h"

#include <algorithm>
#include <fmt/format.h>
#include <thread>

namespace workload {

using api::LoadGeneratorAction;
using api::LoadGeneratorState;
using base::ErrorCategory;

namespace {

constexpr std::size_t max_generators = 100;

base::Error invalid_generator_error(std::string message) {
    return {ErrorCategory::invalid_argument, std::move(message)};
}

std::string validate_plan(const api::ProducerPlan& plan) {
    using Plan = api::ProducerPlan;
    if (plan.topic.empty()) return "A producer needs a topic.";
    if (plan.rate < 0 || plan.rate > 1'000'000) return "The rate must be at most 1000000 records per second.";

    if (plan.size != 0 && (plan.size < Plan::min_size || plan.size > Plan::max_size)) {
        return fmt::format("The record size must be between {} and {} bytes.", Plan::min_size,
                           Plan::max_size);
    }

    if (plan.keys < 0) return "The number of keys must not be negative.";
    if (plan.acks < -1 || plan.acks > 1) return "acks must be all, 1 or 0.";
    if (plan.timeout_ms < 1000) return "The delivery timeout must be at least one second.";
    return {};
}

std::string validate_plan(const api::ConsumerPlan& plan) {
    if (plan.group.empty()) return "A consumer needs a group.";
    if (plan.topics.empty() || std::ranges::any_of(plan.topics, &std::string::empty))
        return "A consumer needs a topic.";
    if (plan.delay_ms < 0 || plan.delay_ms > 60'000)
        return "The processing time per record must be at most one minute.";
    if (plan.session_ms < 1000 || plan.session_ms > 1'800'000)
        return "The session timeout must be between 1 second and 30 minutes.";
    return {};
}

api::LoadGeneratorPlan with_delay(api::LoadGeneratorPlan plan, std::int32_t delay_ms) {
    if (auto* reads = std::get_if<api::ConsumerPlan>(&plan)) reads->delay_ms = delay_ms;
    return plan;
}

base::Result<> check_delay(const api::LoadGeneratorPlan& plan, std::int32_t delay_ms) {
    if (!std::holds_alternative<api::ConsumerPlan>(plan))
        return invalid_generator_error("Only a consumer has a processing time.");

    const std::string error = validate_plan(std::get<api::ConsumerPlan>(with_delay(plan, delay_ms)));
    return error.empty() ? base::Result<>() : invalid_generator_error(error);
}

} // namespace

/// One load generator and its thread.
struct LoadGenerators::LoadGenerator {
    LoadGenerator(const api::LoadGeneratorRow& first, const Report::Callback& publish)
        : row(first), report(first, [this, publish](const api::LoadGeneratorRow& now) {
              state = now.state;
              publish(now);
          }) {}
    ~LoadGenerator() {
        control.set_desired_state(DesiredState::kill);
        const auto step = platform::shutdown_step("the load generator " + row.name);
        if (thread.joinable()) thread.join();
    }

    const api::LoadGeneratorRow row;      ///< The initial row.
    std::shared_ptr<RecordSource> source; ///< Null for a consumer.
    std::atomic<LoadGeneratorState> state = LoadGeneratorState::starting;
    std::atomic<bool> is_idle = false; ///< It has no client, because it is suspended or has ended.
    RunControl control;
    Report report; ///< Used only by its thread.
    std::thread thread;
};

LoadGenerators::LoadGenerators(api::Feed& feed, Callback event, int niceness, std::function<void()> on_idle)
    : feed_(feed), on_event_(std::move(event)), niceness_(niceness), on_idle_(std::move(on_idle)) {}

LoadGenerators::~LoadGenerators() {
    kill_all(); // Signal all of them before joining any.
}

void LoadGenerators::stop_all() {
    for (const auto& [id, generator] : generators_) generator->control.set_desired_state(DesiredState::stop);
}

void LoadGenerators::kill_all() {
    for (const auto& [id, generator] : generators_) generator->control.set_desired_state(DesiredState::kill);
}

void LoadGenerators::set_suspended(bool suspended) {
    suspended_ = suspended;
    for (const auto& [id, generator] : generators_) generator->control.set_suspended(suspended);
}

bool LoadGenerators::are_idle() const {
    return std::ranges::all_of(generators_, [](const auto& one) { return one.second->is_idle.load(); });
}

bool LoadGenerators::has_name(const std::string& name) const {
    return std::ranges::any_of(generators_, [&](const auto& one) { return one.second->row.name == name; });
}

/// Returns `wanted`, with the first free number appended if needed.
std::string LoadGenerators::unique_name(const std::string& wanted, bool numbered) const {
    if (!numbered && !has_name(wanted) && !has_name(wanted + "-1")) return wanted;
    for (int number = numbered ? 1 : 2;; ++number)
        if (std::string name = fmt::format("{}-{}", wanted, number); !has_name(name)) return name;
}

base::Result<> LoadGenerators::start(const api::StartLoadGenerators& command,
                                     const api::ResolvedTemplate& records) {
    const std::string error = std::visit([](const auto& plan) { return validate_plan(plan); }, command.plan);
    if (!error.empty()) return invalid_generator_error(error);
    if (command.name.empty()) return invalid_generator_error("A load generator needs a name.");
    if (command.count < 1 || command.count > api::StartLoadGenerators::max_count) {
        return invalid_generator_error(
            fmt::format("The count must be between 1 and {}.", api::StartLoadGenerators::max_count));
    }
    if (generators_.size() + static_cast<std::size_t>(command.count) > max_generators) {
        return invalid_generator_error(fmt::format(
            "There are already {} load generators. Remove some stopped ones.", generators_.size()));
    }

    std::shared_ptr<RecordSource> source;
    if (const auto* plan = std::get_if<api::ProducerPlan>(&command.plan)) {
        const auto created = RecordSource::create(records, plan->size);
        if (!created) return created.error();
        source = *created;
    }

    for (std::int32_t i = 0; i < command.count; ++i)
        launch(++last_id_, unique_name(command.name, command.count > 1), command.plan, source);
    return {};
}

void LoadGenerators::launch(std::int32_t id, std::string name, api::LoadGeneratorPlan plan,
                            std::shared_ptr<RecordSource> source) {
    api::LoadGeneratorRow row;
    row.id = id;
    row.name = std::move(name);
    row.plan = std::move(plan);

    auto& generator = generators_[id];
    generator.reset(); // Any previous run has ended.

    const Report::Callback publish = [this,
                                      last_state = row.state](const api::LoadGeneratorRow& now) mutable {
        feed_.put(now);
        if (std::exchange(last_state, now.state) != now.state && now.state != LoadGeneratorState::stopping)
            on_event_(api::LoadGeneratorChanged{now.name, now.state});
    };

    generator = std::make_unique<LoadGenerator>(row, publish);
    feed_.put(row);

    LoadGenerator& one = *generator;
    one.source = std::move(source);
    one.control.set_suspended(suspended_);
    if (const auto* reads = std::get_if<api::ConsumerPlan>(&row.plan))
        one.control.set_delay_ms(reads->delay_ms);
    one.thread = std::thread([this, &one] {
        platform::set_niceness(niceness_);

        const auto set_idle = [this, &one](bool is_idle) {
            one.is_idle = is_idle;
            if (is_idle && on_idle_) on_idle_();
        };

        const GeneratorContext context{one.control, one.report, audit_, target_, set_idle};
        if (const auto* producer = std::get_if<api::ProducerPlan>(&one.row.plan))
            Producer(*producer, context, *one.source).run();
        else
            Consumer(std::get<api::ConsumerPlan>(one.row.plan), context).run();
        set_idle(true);
    });
}

base::Result<> LoadGenerators::apply_control(const api::ControlLoadGenerator& command) {
    const auto found = generators_.find(command.id);
    if (found == generators_.end()) return invalid_generator_error("There is no such load generator.");

    LoadGenerator& one = *found->second;
    const bool ended = api::has_ended(one.state);

    switch (command.action) {
    case LoadGeneratorAction::start:
        if (!ended) return invalid_generator_error("The load generator is still running.");
        if (target_->get().bootstrap.empty())
            return invalid_generator_error("The cluster is not running. Start it first.");
        launch(command.id, one.row.name, with_delay(one.row.plan, one.control.delay_ms()), one.source);
        return {};
    case LoadGeneratorAction::forget:
        if (!ended) return invalid_generator_error("The load generator is still running. Stop it first.");
        generators_.erase(found);
        feed_.remove(api::LoadGeneratorKey{command.id});
        return {};
    case LoadGeneratorAction::set_delay:
        if (const auto valid = check_delay(one.row.plan, command.delay_ms); !valid) return valid;
        one.control.set_delay_ms(command.delay_ms);
        break;
    case LoadGeneratorAction::pause:
        one.control.set_desired_state(DesiredState::pause);
        break;
    case LoadGeneratorAction::resume:
        one.control.set_desired_state(DesiredState::run);
        break;
    case LoadGeneratorAction::stop:
        one.control.set_desired_state(DesiredState::stop);
        break;
    case LoadGeneratorAction::kill:
        one.control.set_desired_state(DesiredState::kill);
        break;
    }

    return ended ? base::Result<>(invalid_generator_error("The load generator has already stopped."))
                 : base::Result<>();
}

} // namespace workload
