#include "support/scripted_session.h"

#include <algorithm>

namespace support {

using api::LoadGeneratorAction;
using api::LoadGeneratorState;

void ScriptedSession::start_scripted_generators(const api::StartLoadGenerators& command) {
    for (std::int32_t i = 1; i <= command.count; ++i) {
        api::LoadGeneratorRow row;
        row.id = ++last_generator_id_;
        row.name = command.count > 1 ? command.name + "-" + std::to_string(i) : command.name;
        row.plan = command.plan;
        row.state = LoadGeneratorState::running;
        row.started_ms = now_ms();

        if (const auto* reads = std::get_if<api::ConsumerPlan>(&row.plan)) {
            for (const auto& [key, partition] : partitions_) {
                const bool its = key.partition % command.count == i - 1;
                if (its && std::ranges::count(reads->topics, key.topic) > 0)
                    row.partitions.push_back({key.topic, key.partition, partition.high_watermark - 7 * i});
            }
        }

        feed_.put(row);
        generators_[row.id] = std::move(row);
    }
}

void ScriptedSession::control_scripted_generator(const api::ControlLoadGenerator& command) {
    const auto found = generators_.find(command.id);
    if (found == generators_.end()) return;

    api::LoadGeneratorRow& row = found->second;
    switch (command.action) {
    case LoadGeneratorAction::pause:
        row.state = LoadGeneratorState::paused;
        break;
    case LoadGeneratorAction::resume:
    case LoadGeneratorAction::start:
        row.state = LoadGeneratorState::running;
        break;
    case LoadGeneratorAction::stop:
        row.state = LoadGeneratorState::stopped;
        break;
    case LoadGeneratorAction::kill:
        row.state = LoadGeneratorState::killed;
        break;
    case LoadGeneratorAction::set_delay:
        std::get<api::ConsumerPlan>(row.plan).delay_ms = command.delay_ms;
        break;
    case LoadGeneratorAction::forget:
        feed_.remove(api::LoadGeneratorKey{command.id});
        generators_.erase(found);
        return;
    }

    if (row.state != LoadGeneratorState::running) row.rate = 0;
    if (api::has_ended(row.state)) row.partitions.clear();

    row.reported_ms = now_ms();
    feed_.put(row);
    feed_.event(api::LoadGeneratorChanged{row.name, row.state}, now_ms());
}

void ScriptedSession::work() {
    const bool troubled = std::ranges::any_of(cut_azs_, [](const auto& az) { return az.second; });
    for (auto& [id, row] : generators_) {
        if (row.state != LoadGeneratorState::running) continue;

        const auto* writes = std::get_if<api::ProducerPlan>(&row.plan);
        const std::int64_t done = writes ? std::max<std::int64_t>(1, writes->rate) : 400;
        row.rate = static_cast<double>(troubled ? done * 2 / 3 : done);
        row.p50_us = writes ? 1'240 : 3'800;
        row.p99_us = troubled ? 2'480'000 : 9'600;

        if (writes) {
            row.sent += done;
            row.acknowledged += static_cast<std::int64_t>(row.rate);
            if (!troubled) row.acknowledged = row.sent;
        } else {
            row.read += done;
            row.read_again = troubled ? 86 : 0;
        }
        if (troubled && writes) {
            row.errors = {{"Local: Broker transport failure",
                           "127.10.2.1:9092/2: Disconnected (after 52480ms in state UP)", 3,
                           now_ms() - 4'000},
                          {"Broker: Not leader for partition", {}, 12, now_ms() - 11'000}};
        }

        row.reported_ms = now_ms();
        feed_.put(row);
    }
}

} // namespace support
