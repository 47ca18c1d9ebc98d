#pragma once
// Executes the commands of a metadata quorum transcript, which README.md lists. It uses the simulator's
// voters, disks and links with fixed latencies: 1 ms per message and 0.1 ms per sync.

#include "sim/voter.h"

#include <string>
#include <vector>

namespace transcripts {

class QuorumRunner {
public:
    QuorumRunner();
    /// Executes one command and returns its output, which is "unknown command" if it is not recognised.
    std::string execute(const std::string& command);

private:
    using Words = std::vector<std::string>;
    bool perform_fault(const Words& words);
    bool perform_work(const Words& words);
    void create_voters(const Words& words);
    void run(const std::string& duration);
    void run_until(const Words& words);
    void append(const Words& words);
    void log(const Words& words);
    void cut(const Words& words, bool heal);
    void show();
    void print(const std::string& line);
    void install_callbacks();
    void print_request(sim::HostId from, sim::HostId to, const raft::Request& request);
    void print_response(sim::HostId from, sim::HostId to, const raft::Response& response,
                        std::size_t records);
    sim::Voter& voter(const std::string& id) { return *quorums_.voters.at(std::stoi(id)); }
    std::string clock() const;

    sim::World world_;
    sim::Network network_;
    sim::Quorums quorums_;
    std::string out_;
    std::uint64_t next_record_ = 1;
};

} // namespace transcripts
