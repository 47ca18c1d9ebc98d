#include "sim/faults.h"

#include <fmt/format.h>

namespace sim {

FaultMix FaultMix::randomize(World& world) {
    FaultMix mix;
    for (const Fault kind :
         {Fault::crash, Fault::power, Fault::disk, Fault::rollback, Fault::partition_folder, Fault::stop,
          Fault::freeze, Fault::slow_disk, Fault::full_disk, Fault::cut, Fault::one_way, Fault::isolate,
          Fault::zone, Fault::slow_link})
        if (world.percent(40)) mix.kinds.push_back(kind);
    mix.pause = world.between(ms(40), ms(900));
    return mix;
}

void Faults::run(Instant until) {
    const Duration pause = world_.between(mix_.pause / 4, mix_.pause * 2);
    if (world_.now() + pause >= until) return;
    world_.after(pause, [this, until] {
        inject_fault();
        run(until);
    });
}

void Faults::cut(HostId a, HostId b) {
    network_.cut(a, b);
    network_.cut(b, a);
}

void Faults::record_fault(std::string_view what, const std::string& line) {
    world_.count(what);
    world_.trace(line);
}

void Faults::inject_fault() {
    const HostId host = any();
    const int choice = world_.pick(10);
    if (mix_.kinds.empty() || (choice > 6 && revive(host))) return;
    if (choice == 0) {
        world_.trace("all links heal");
        return network_.heal_all();
    }

    const Fault kind = mix_.kinds[static_cast<std::size_t>(world_.pick(static_cast<int>(mix_.kinds.size())))];
    if (kind >= Fault::cut)
        inject_link_fault(kind, host);
    else if (world_.up(host) && !world_.frozen(host))
        inject_host_fault(kind, host);
    else
        revive(host);
}

bool Faults::revive(HostId host) {
    const bool away = !world_.up(host);
    if (!away && !world_.frozen(host)) return false;
    world_.trace(fmt::format("{} {}", host, away ? "starts" : "thaws"));
    if (away)
        target_.start(host);
    else
        world_.thaw(host);
    return true;
}

void Faults::die(HostId host, Loss loss, std::string_view what) {
    if (!target_.may_lose(host, loss)) return;
    record_fault(what, fmt::format("{}: {}", what, host));
    target_.die(host, loss);
    if (world_.percent(50)) { // Restart soon, as a supervisor would.
        world_.after(world_.between(ms(1), ms(300)), [this, host] {
            if (!world_.up(host)) target_.start(host);
        });
    }
}

void Faults::inject_host_fault(Fault kind, HostId host) {
    switch (kind) {
    case Fault::crash:
        return die(host, Loss::process, "crashes");
    case Fault::power:
        return die(host, Loss::power, "power cuts");
    case Fault::disk:
        return die(host, Loss::disk, "lost disks");
    case Fault::rollback:
        return die(host, Loss::rollback, "rolled-back folders");
    case Fault::partition_folder:
        return die(host, Loss::partition, "lost partition folders");
    case Fault::stop:
        world_.trace(fmt::format("{} begins a controlled shutdown", host));
        return target_.stop(host);
    case Fault::freeze:
        record_fault("freezes", fmt::format("{} freezes", host));
        return world_.freeze(host);
    case Fault::full_disk: {
        const bool full = world_.percent(60);
        if (full) world_.count("full disks");
        world_.trace(fmt::format("the disk of {} {}", host, full ? "is full" : "has room"));
        return target_.set_disk_full(host, full);
    }
    default:
        world_.count("slow disks");
        return target_.disk(host, world_.percent(50));
    }
}

void Faults::inject_link_fault(Fault kind, HostId host) {
    const HostId other = any();
    switch (kind) {
    case Fault::isolate:
        record_fault("hosts cut off", fmt::format("{} is cut off", host));
        for (const HostId each : target_.hosts)
            if (each != host) cut(host, each);
        return;
    case Fault::zone:
        record_fault("zones cut off", fmt::format("zone {} is cut off", target_.zone(host)));
        for (const HostId a : target_.hosts) {
            for (const HostId b : target_.hosts)
                if (target_.zone(a) == target_.zone(host) && target_.zone(b) != target_.zone(host)) cut(a, b);
        }
        return;
    case Fault::cut:
        record_fault("links cut", fmt::format("the link between {} and {} is cut", host, other));
        return cut(host, other);
    case Fault::one_way:
        record_fault("links cut one way", fmt::format("{} receives nothing from {}", other, host));
        return network_.cut(host, other);
    default:
        world_.count("slow links");
        network_.link(host, other).latency = world_.between(us(100), ms(150));
        network_.link(host, other).jitter = world_.between(us(1), ms(100));
        network_.link(host, other).loss_percent = world_.pick(30);
    }
}

void Faults::heal() {
    world_.trace("all faults heal");
    network_.heal_all();

    for (const HostId host : target_.hosts) {
        target_.disk(host, false);
        target_.set_disk_full(host, false);
        if (!world_.up(host))
            target_.start(host);
        else if (world_.frozen(host))
            world_.thaw(host);
    }
}

} // namespace sim
