// riparium_sim runs simulation seeds. It stops at the first violation and prints the command that reproduces
// it. See tests/sim/README.md.
#include "base/planted.h"
#include "sim/cluster_sim.h"
#include "sim/raft_sim.h"

#include <chrono>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <deque>
#include <string>
#include <string_view>
#include <vector>

namespace {

struct Options {
    std::string model = "raft";
    std::uint64_t seed = 0;
    std::uint64_t seeds = 1;
    std::uint64_t every = 1; ///< The step between seeds, to divide them among processes.
    std::string bug;
    std::vector<std::string> required; ///< Counters that must not be zero.
    bool trace = false;
};

[[noreturn]] void usage() {
    std::puts(
        "riparium_sim [--model raft|cluster|shares|tiered] [--seed N] [--seeds COUNT] [--every STEP] "
        "[--trace] [--bug NAME] [--require TEXT]...\n  --seed N        Start with this seed (default 0)\n  "
        "--seeds COUNT   "
        "Run this many seeds (default 1)\n  --every STEP    Run every STEP-th seed, to divide the work "
        "among processes\n  --trace         Print every event\n  --bug NAME      Enable a planted bug, "
        "and succeed if it is detected\n  --require TEXT  Fail unless the summary counts this situation");
    std::exit(2);
}

Options parse(int argc, char** argv) {
    Options options;
    for (int i = 1; i < argc; ++i) {
        const std::string_view name = argv[i];
        if (name == "--trace") {
            options.trace = true;
            continue;
        }

        if (++i >= argc) usage();
        const std::string value = argv[i];
        if (name == "--model")
            options.model = value;
        else if (name == "--seed")
            options.seed = std::strtoull(value.c_str(), nullptr, 10);
        else if (name == "--seeds")
            options.seeds = std::strtoull(value.c_str(), nullptr, 10);
        else if (name == "--every")
            options.every = std::strtoull(value.c_str(), nullptr, 10);
        else if (name == "--bug")
            options.bug = value;
        else if (name == "--require")
            options.required.push_back(value);
        else
            usage();
    }

    return options;
}

sim::Outcome run(const Options& options, const sim::RunOptions& run_options) {
    if (options.model == "raft") return sim::run_raft(run_options);
    if (options.model == "cluster") return sim::run_cluster(run_options);
    if (options.model == "shares") return sim::run_shares(run_options);
    if (options.model == "tiered") return sim::run_tiered(run_options);
    usage();
}

/// The current run, for the SIGABRT handler: a failed invariant in a core aborts the process.
struct {
    const Options* options = nullptr;
    std::uint64_t seed = 0;
} running;

void print_reproduce_command() {
    const std::string bug = running.options->bug.empty() ? "" : " --bug " + running.options->bug;
    std::printf("To reproduce: riparium_sim --model %s%s --seed %llu --trace\n",
                running.options->model.c_str(), bug.c_str(), static_cast<unsigned long long>(running.seed));
}

/// abort() calls this handler synchronously, so it may print.
void invariant_failed(int) {
    const bool planted = !running.options->bug.empty();
    std::printf(planted ? "found by seed %llu: an invariant failed, see above\n"
                        : "seed %llu: an invariant failed, see above\n",
                static_cast<unsigned long long>(running.seed));
    if (!planted) print_reproduce_command();
    std::fflush(stdout);
    std::_Exit(planted ? 0 : 1);
}

void print(const sim::Counts& counts) {
    std::string line;
    for (const auto& [what, times] : counts)
        line += (line.empty() ? "" : ", ") + std::to_string(times) + " " + std::string(what);
    std::printf("  %s\n", line.c_str());
}

/// Reruns the seed to print the end of its trace, and checks that the run is deterministic.
void show(const Options& options, std::uint64_t seed, const sim::Outcome& outcome) {
    std::deque<std::string> last;
    const auto rerun = run(options, {seed, [&last](const std::string& line) {
                                         last.push_back(line);
                                         if (last.size() > 40) last.pop_front();
                                     }});
    for (const std::string& line : last) std::printf("    %s\n", line.c_str());
    std::printf("seed %llu: %s\n", static_cast<unsigned long long>(seed), outcome.violation.c_str());
    if (rerun.hash != outcome.hash) std::puts("    the seed is not deterministic: its second run differed");
}

} // namespace

int main(int argc, char** argv) {
    const Options options = parse(argc, argv);
    std::setvbuf(stdout, nullptr, _IOLBF, 0);

    base::planted_bug = options.bug;
    running.options = &options;
    std::signal(SIGABRT, invariant_failed);

    std::printf("model %s, seeds %llu to %llu by %llu%s\n", options.model.c_str(),
                static_cast<unsigned long long>(options.seed),
                static_cast<unsigned long long>(options.seed + (options.seeds - 1) * options.every),
                static_cast<unsigned long long>(options.every),
                options.bug.empty() ? "" : (", planted " + options.bug).c_str());

    const auto start = std::chrono::steady_clock::now();
    std::uint64_t events = 0;
    std::uint64_t committed = 0;
    sim::Counts counts;

    for (std::uint64_t i = 0; i < options.seeds; ++i) {
        running.seed = options.seed + i * options.every;
        sim::RunOptions run_options{running.seed, {}};
        if (options.trace)
            run_options.on_trace = [](const std::string& line) { std::printf("    %s\n", line.c_str()); };
        const sim::Outcome outcome = run(options, run_options);

        events += outcome.events;
        committed += outcome.committed;
        for (const auto& [what, times] : outcome.counts) counts[what] += times;
        if (outcome.violation.empty()) continue;

        if (!options.bug.empty()) {
            std::printf("found by seed %llu: %s\n", static_cast<unsigned long long>(running.seed),
                        outcome.violation.c_str());
            return 0;
        }

        if (!options.trace) show(options, running.seed, outcome);
        print_reproduce_command();
        return 1;
    }

    const double took = std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
    std::printf("%llu seeds, %llu events, %llu records committed, %.1f s\n",
                static_cast<unsigned long long>(options.seeds), static_cast<unsigned long long>(events),
                static_cast<unsigned long long>(committed), took);
    print(counts);

    for (const std::string& situation : options.required) {
        if (counts.contains(situation)) continue;
        std::printf("no seed had %s\n", situation.c_str());
        return 1;
    }

    if (options.bug.empty()) return 0;
    std::puts("the planted bug was not found");
    return 1;
}
