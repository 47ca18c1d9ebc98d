#include "sim/applications.h"

#include <algorithm>
#include <fmt/format.h>

namespace sim {

// ---- Auditor

void Auditor::begin() {
    for (std::int32_t i = 0; i < partitions_of(ApplicationChecks::copies); ++i) read(i);
}

void Auditor::read(std::int32_t partition) {
    const Key from = key(ApplicationChecks::copies, partition);
    send_request<BrokerHost::CommittedRead>(
        from,
        [from, at = positions_[partition]](BrokerHost& broker, const auto& reply) {
            const auto read = broker.serve_read_committed(from, at);
            reply(read ? kafka::ErrorCode::none : kafka::ErrorCode::not_leader_or_follower,
                  read.value_or(BrokerHost::CommittedRead()));
        },
        [this, partition](kafka::ErrorCode, const BrokerHost::CommittedRead& read) {
            on_records(partition, read);
            later(read.records.empty() ? ms(120) : ms(2), [this, partition] { this->read(partition); });
        });
}

void Auditor::on_records(std::int32_t partition, const BrokerHost::CommittedRead& read) {
    Offset& at = positions_[partition];
    for (const Record& record : read.records) {
        const bool is_aborted = std::ranges::any_of(read.aborted, [&](const auto& transaction) {
            return transaction.producer.value == record.producer && transaction.first_offset <= at &&
                   at <= transaction.last_offset;
        });

        if (!record.marker() && !is_aborted) checks_.read(record);
        at += 1;
    }
}

// ---- Applications

void Applications::start() {
    const int copiers = 1 + world_.pick(3);
    const int readers = world_.pick(3);
    const int consumers = world_.pick(4);

    for (int i = 0; i < copiers; ++i) add_copier(i);
    for (int i = 0; i < readers; ++i) add_reader<Reader>("readers");
    for (int i = 0; i < consumers; ++i) add_reader<ConsumerReader>("consumers");

    auditor_ = std::make_unique<Auditor>(cluster_, checks_, next_host_++);
    auditor_->start();

    for (std::size_t i = 0; i < services_.size(); ++i) supervise(i);
}

void Applications::add_copier(int number) {
    const std::int16_t version = world_.percent(65) ? 2 : 0;
    Service& service = services_.emplace_back();
    for (int i = 0; i < 2; ++i) {
        service.processes.push_back(std::make_unique<Copier>(cluster_, checks_, next_host_++,
                                                             fmt::format("copier-{}", number), version));
    }
}

template <class Kind>
void Applications::add_reader(const std::string& group) {
    Service& service = services_.emplace_back();
    for (int i = 0; i < 2; ++i)
        service.processes.push_back(std::make_unique<Kind>(cluster_, checks_, next_host_++, group));
}

/// Starts a replacement whenever no process of the service is running.
void Applications::supervise(std::size_t index) {
    Service& service = services_[index];
    const auto runs = [&](const auto& process) {
        return process->running() && !world_.frozen(process->host());
    };
    if (std::ranges::none_of(service.processes, runs)) replace(service);
    world_.after(world_.between(ms(50), ms(500)), [this, index] { supervise(index); });
}

void Applications::replace(Service& service) {
    service.newest = (service.newest + 1) % service.processes.size();
    service.current().stop();
    service.current().start();
}

void Applications::inject_faults(Instant until) {
    const Instant next = world_.now() + world_.between(ms(80), ms(900));
    if (next >= until) return;
    world_.at(next, [this, until] {
        inject_fault();
        inject_faults(until);
    });
}

void Applications::inject_fault() {
    Service& service = services_[static_cast<std::size_t>(world_.pick(static_cast<int>(services_.size())))];
    Worker& process = service.current();
    const HostId host = process.host();

    const int choice = world_.pick(10);
    if (choice < 4) {
        world_.count("applications killed");
        world_.trace(fmt::format("application {} is killed", host));
        process.stop();
    } else if (choice < 8) {
        world_.count("applications frozen");
        world_.trace(fmt::format("application {} freezes", host));
        world_.freeze(host);

        const int incarnation = world_.incarnation(host);
        world_.after(world_.between(ms(100), ms(2000)), [this, host, incarnation] {
            if (world_.incarnation(host) == incarnation) world_.thaw(host);
        });
    } else {
        const HostId broker = 1 + world_.pick(static_cast<int>(cluster_.brokers.size()));
        cluster_.network.link(host, broker).latency = world_.between(ms(1), ms(600));
    }
}

void Applications::heal() {
    for (Service& service : services_) {
        for (auto& process : service.processes)
            if (world_.frozen(process->host())) world_.thaw(process->host());
    }
    copied_when_healed_ = checks_.copied();
}

void Applications::quiesce() {
    for (Service& service : services_)
        for (auto& process : service.processes) process->quiesce();
}

void Applications::audit() {
    checks_.audit();
    audit_owners();

    std::int64_t written = 0;
    for (const auto& [host, broker] : cluster_.brokers) {
        for (const auto& [key, log] : broker->disk()) {
            const replica::Leader* leader = broker->leader_of(key);
            if (!leader) continue;
            if (log.producers().first_unstable_offset())
                checks_.violate(fmt::format("broker {} has a hanging transaction", host));
            if (key.first == cluster_.topics.find(ApplicationChecks::source)->second.first)
                written += leader->high_watermark().value;
        }
    }

    if (checks_.copied() == copied_when_healed_ && checks_.copied() < written)
        checks_.violate("the copiers made no progress after all faults healed");
}

void Applications::audit_owners() {
    std::map<std::pair<std::string, std::int32_t>, int> owners;
    for (const Service& service : services_) {
        for (const auto& process : service.processes) {
            for (std::int32_t i = 0; i < cluster_.topics.find(ApplicationChecks::source)->second.second;
                 ++i) {
                owners[{process->group(), i}] +=
                    process->running() && process->positions().contains(i) ? 1 : 0;
            }
        }
    }

    for (const auto& [of, count] : owners) {
        if (count != 1) {
            checks_.violate(
                fmt::format("partition {} has {} owners in {} at the end", of.second, count, of.first));
        }
    }
}

} // namespace sim
