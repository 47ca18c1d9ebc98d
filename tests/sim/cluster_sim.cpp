#include "sim/cluster_sim.h"

#include "sim/admin.h"
#include "sim/applications.h"
#include "sim/clients.h"
#include "sim/cluster_checks.h"
#include "sim/faults.h"
#include "sim/raft_checks.h"
#include "sim/share_consumers.h"
#include "sim/tiered/tiered_topics.h"

#include "kafka/metadata/controller/partition_change.h"
#include "kafka/metadata/topic_names.h"

#include <fmt/format.h>

namespace sim {

namespace {

using std::chrono::seconds;

enum class Model { cluster, shares, tiered };

class ClusterSim {
public:
    ClusterSim(const RunOptions& options, Model model)
        : world_(options.seed), network_(world_), quorums_{world_, network_, {}, {}, {}, {}},
          cluster_{.world = world_, .network = network_, .quorums = quorums_}, raft_checks_(quorums_),
          checks_(cluster_), faults_(world_, network_, target()) {
        world_.on_trace = options.on_trace;
        randomize(model);
        install_callbacks();
    }

    Outcome run() {
        for (const auto& [host, voter] : quorums_.voters) voter->start();
        for (const auto& [host, broker] : cluster_.brokers) broker->start();

        const Instant start = world_.now();
        prepare();
        if (!run_until(start + seconds(3))) return outcome();
        if (clients_.empty()) checks_.violate("no topic exists after three seconds without faults");

        const Instant healed = world_.now() + world_.between(seconds(4), seconds(9));
        faults_.run(healed);
        killing_coordinators_ = kills_coordinators_;
        if (world_.percent(40)) admin_.start(healed);
        if (applications_) applications_->inject_faults(healed);
        if (share_consumers_) share_consumers_->inject_faults(healed);
        if (tiered_) tiered_->inject_faults(healed);
        cluster_.max_metadata_delay = max_metadata_delay_;
        if (!run_until(healed)) return outcome();

        killing_coordinators_ = false;
        faults_.heal();
        cluster_.max_metadata_delay = {};
        if (applications_) applications_->heal();
        if (share_consumers_) share_consumers_->heal();
        if (!run_until(healed + seconds(5))) return outcome();

        if (applications_) applications_->quiesce();
        if (tiered_) cluster_.remote->stop_clock();
        if (!run_until(healed + seconds(tiered_ ? 10 : 8))) return outcome();

        for (const auto& client : clients_)
            if (!client->idle()) checks_.violate("a producer received no response after all faults healed");
        raft_checks_.audit();
        checks_.audit();
        if (applications_ && !checks_.violation()) applications_->audit();
        if (share_consumers_ && !checks_.violation()) share_consumers_->checks().audit();
        if (tiered_ && !checks_.violation()) cluster_.remote->checks().audit();

        return outcome();
    }

private:
    Target target() {
        Target target;
        target.hosts = {101, 102, 103};
        const int brokers = 3 + world_.pick(3);
        for (HostId id = 1; id <= brokers; ++id) target.hosts.push_back(id);
        hosts_ = target.hosts;

        target.zone = [](HostId host) { return host % 3; };
        target.die = [this](HostId host, Loss loss) { die(host, loss); };
        target.start = [this](HostId host) {
            if (host > 100)
                quorums_.voters.at(host)->start();
            else
                cluster_.brokers.at(host)->start();
        };
        target.stop = [this](HostId host) {
            if (host < 100) cluster_.brokers.at(host)->stop();
        };

        target.disk = [this](HostId host, bool slow) {
            if (host < 100) return;
            VoterTimes& times = quorums_.voters.at(host)->times();
            times.sync_low = slow ? ms(5) : us(100);
            times.sync_high = slow ? ms(200) : us(400);
        };

        target.set_disk_full = [this](HostId host, bool full) {
            if (host < 100) cluster_.brokers.at(host)->fill(full);
        };
        target.may_lose = [this](HostId host, Loss loss) { return may_lose(host, loss); };

        return target;
    }

    void randomize(Model model) {
        std::vector<BrokerId> voters;
        for (const HostId host : hosts_)
            if (host > 100) voters.emplace_back(host);

        for (const BrokerId id : voters) {
            quorums_.voters[id.value] = std::make_unique<Voter>(quorums_, id.value, voters, VoterTimes());
            cluster_.controllers[id.value] =
                std::make_unique<ControllerHost>(world_, *quorums_.voters.at(id.value));
        }
        for (const HostId host : hosts_)
            if (host < 100) cluster_.brokers[host] = std::make_unique<BrokerHost>(cluster_, host);

        // With a short lag limit, a leader must keep counting a proposed ISR member that stops fetching
        // before the controller's response arrives.
        if (world_.percent(30)) max_metadata_delay_ = world_.between(ms(500), ms(2000));
        cluster_.lag_max = world_.between(ms(300), max_metadata_delay_ > Duration{} ? ms(600) : ms(3000));

        if (model == Model::tiered)
            tiered_ = std::make_unique<TieredTopics>(cluster_, checks_);
        else if (model == Model::shares)
            share_consumers_ = std::make_unique<ShareConsumers>(cluster_);
        else if (world_.percent(70))
            applications_ = std::make_unique<Applications>(cluster_);
        kills_coordinators_ = applications_ && world_.percent(40);

        cluster_.groups.min_session_timeout_ms = 100;
        cluster_.groups.initial_rebalance_delay = world_.percent(50) ? Duration() : ms(100);
        cluster_.groups.commit_timeout = ms(900);
        cluster_.groups.consumer_session_timeout_ms = 1000;
        cluster_.groups.consumer_heartbeat_interval_ms = 100;
        cluster_.groups.consumer_assignment_interval_ms = world_.percent(50) ? 0 : 100;

        cluster_.transactions.hold = ms(700);
        cluster_.transactions.write_timeout = ms(900);

        cluster_.shares.lock = ms(600);
        cluster_.shares.max_deliveries = 10'000; // No record is archived, so all must be accepted in the end.
    }

    void install_callbacks() {
        quorums_.on_ready = [this](Voter& voter, const raft::Ready& ready) {
            for (const raft::QuorumEvent& event : ready.events)
                world_.trace(fmt::format("{:>6} {}", time(), format_event(voter, event)));
            raft_checks_.performed(voter, ready);

            ControllerHost& controller = *cluster_.controllers.at(voter.host());
            // Deferred, because the controller may append and the voter is not re-entrant.
            world_.on(voter.host(), world_.now(), [this, &controller] {
                controller.follow();
                checks_.decided();
            });
        };

        quorums_.on_request = [this](HostId from, HostId, const raft::Request& request) {
            raft_checks_.requested(from, request);
        };
        quorums_.on_response_sent = [this](HostId from, HostId to, const raft::Response& response,
                                           std::size_t) { raft_checks_.answered(from, to, response); };

        cluster_.on_leader = [this](BrokerHost& broker, const Key& key, const replica::Leader& leader) {
            world_.trace(
                fmt::format("{:>6} {} leads {}: {}", time(), broker.host(), key.second, leader.describe()));
            checks_.led(broker, key, leader);
        };

        cluster_.on_commit = [this](BrokerHost& broker, const Key& key, Offset from, Offset to) {
            checks_.committed(broker, key, from, to);
            if (killing_coordinators_ && world_.percent(3)) kill_coordinator(broker, key);
        };

        cluster_.on_stopped = [this](BrokerHost& broker) {
            damage_after_clean_stop(broker);
            world_.after(world_.between(ms(1), ms(800)), [&broker] {
                if (!broker.up()) broker.start();
            });
        };

        cluster_.on_record = [this](const std::string& topic, std::int32_t partition, const Record& record) {
            if (applications_) applications_->checks().committed(topic, partition, record);
        };

        cluster_.on_ack = [this](BrokerHost& broker, const Key& key, Offset offset) {
            checks_.acknowledged(broker, key, offset);
        };
    }

    std::int64_t time() const {
        return std::chrono::duration_cast<std::chrono::milliseconds>(world_.since_start()).count();
    }

    void die(HostId host, Loss loss) {
        if (host > 100) {
            raft_checks_.died(host);
            quorums_.voters.at(host)->die(loss == Loss::power);
            cluster_.controllers.at(host)->died();
        } else {
            cluster_.brokers.at(host)->die(loss);
            if (loss == Loss::process) return;

            recovering_brokers_.insert(host);
            if (world_.percent(40)) crash_all_brokers();
        }
    }

    /// All brokers of the product share one process, so they often die together. No replica is in the ISR or
    /// the ELR afterwards, and only their logs show which one lost records.
    void crash_all_brokers() {
        world_.count("crashes of all brokers");
        world_.trace(fmt::format("{:>6} all brokers crash", time()));
        for (const auto& [host, broker] : cluster_.brokers) {
            if (broker->up()) broker->die(checks_.unclean() ? Loss::power : Loss::process);
            world_.after(world_.between(ms(1), ms(400)), [stopped = broker.get()] {
                if (!stopped->up()) stopped->start();
            });
        }
    }

    void damage_after_clean_stop(BrokerHost& broker) {
        const Loss loss = world_.percent(50) ? Loss::disk : Loss::rollback;
        if (!faults_.mix().has(loss == Loss::disk ? Fault::disk : Fault::rollback) || !world_.percent(50) ||
            !may_lose(broker.host(), loss))
            return;
        world_.count("folders damaged after a clean stop");
        world_.trace(fmt::format("{:>6} the folder of {} is damaged", time(), broker.host()));
        broker.damage_folder(loss);
        recovering_brokers_.insert(broker.host());
    }

    /// Kills the transaction coordinator between a decision and its markers. Randomly timed faults almost
    /// never hit this window.
    void kill_coordinator(BrokerHost& coordinator, const Key& key) {
        if (key != Key{cluster_.topics.find(metadata::transaction_state_topic)->second.first, 0}) return;

        const HostId host = coordinator.host();
        world_.after(Duration(), [this, host] {
            if (!world_.up(host) || !may_lose(host, Loss::process)) return;

            world_.count("coordinators killed after a write");
            world_.trace(fmt::format("{:>6} transaction coordinator {} is killed", time(), host));
            die(host, Loss::process);

            world_.after(world_.between(ms(1), ms(300)), [this, host] {
                if (!world_.up(host)) cluster_.brokers.at(host)->start();
            });
        });
    }

    /// Any number of brokers may die, but only one at a time may lose records: with min.insync.replicas=2, a
    /// committed record may be on two brokers only.
    bool may_lose(HostId host, Loss loss) {
        if (host > 100) return loss < Loss::disk;
        if (loss == Loss::process || checks_.unclean()) return true;
        const ControllerHost* active = checks_.controller();
        if (!active || active->next_offset() > active->voter().core().high_watermark()) return false;
        const metadata::ClusterImage& image = active->core().image();
        std::erase_if(recovering_brokers_, [&](HostId other) { return is_in_sync(image, other); });
        return recovering_brokers_.empty() ||
               (recovering_brokers_.size() == 1 && recovering_brokers_.contains(host));
    }

    /// True if the broker is back in the ISR of all its partitions.
    bool is_in_sync(const metadata::ClusterImage& image, HostId host) const {
        const BrokerHost& broker = *cluster_.brokers.at(host);
        const auto* registered = image.broker(BrokerId(host));
        if (!broker.up() || !registered || registered->epoch != broker.epoch()) return false;

        for (const auto& [name, topic] : image.topics()) {
            for (const auto& partition : topic.partitions) {
                if (metadata::contains(partition.replicas, BrokerId(host)) &&
                    !metadata::contains(partition.isr, BrokerId(host)))
                    return false;
            }
        }
        return true;
    }

    /// Creates the topics and starts the clients as soon as all brokers are active.
    void prepare() {
        if (!clients_.empty()) return;

        for (const auto& [host, controller] : cluster_.controllers) {
            if (!controller->active()) continue;

            const metadata::ClusterImage& image = controller->core().image();
            if (!image.topics().empty() && image.last_offset() < controller->voter().core().high_watermark())
                return start_clients(image);

            std::size_t ready = 0;
            for (const auto& [id, broker] : image.brokers()) ready += broker.active() ? 1 : 0;
            if (ready < cluster_.brokers.size() || !image.topics().empty()) continue;
            controller->commit(controller->core().create_topics(wanted_topics()).records, [](bool) {});
        }

        world_.after(ms(20), [this] { prepare(); });
    }

    wire::CreateTopicsRequest wanted_topics() {
        if (tiered_) return tiered_->creation_request(ApplicationChecks::source, 1 + world_.pick(3));

        wire::CreateTopicsRequest request;
        const auto add = [&](std::string_view name, int partitions) {
            auto& topic = request.topics.emplace_back();
            topic.name = name;
            topic.num_partitions = partitions;
            topic.replication_factor = 3;

            // The default is true, as in Amazon MSK, which would allow records to be lost.
            auto& unclean = topic.configs.emplace_back();
            unclean.name = "unclean.leader.election.enable";
            unclean.value = "false";
        };

        add(ApplicationChecks::source, 1 + world_.pick(4));
        if (share_consumers_) add(metadata::share_group_state_topic, 1);
        if (!applications_) return request;

        add(ApplicationChecks::copies, 1 + world_.pick(3));
        add(metadata::consumer_offsets_topic, 1);
        add(metadata::transaction_state_topic, 1);
        return request;
    }

    void start_clients(const metadata::ClusterImage& image) {
        for (const auto& [name, topic] : image.topics())
            cluster_.topics[name] = {topic.id, static_cast<std::int32_t>(topic.partitions.size())};

        const Instant until = world_.now() + seconds(13);
        const auto [source, partitions] = cluster_.topics.find(ApplicationChecks::source)->second;
        const bool others_work = applications_ || share_consumers_ || tiered_;
        const int each = others_work ? 1 : 2;

        for (int i = 0; i < partitions * each; ++i) {
            const HostId host = 900 + i;
            const Duration pace = world_.between(ms(1), ms(60)) * (others_work ? 2 : 1);

            // An unclean election would leave a gap in the sequence of an idempotent producer.
            const int producer = checks_.unclean() ? -1 : host;
            clients_.push_back(
                std::make_unique<Client>(cluster_, host, Key{source, i % partitions}, producer, pace));
            clients_.back()->on_read = [this](const Key& at, Offset from, const std::vector<Record>& got) {
                checks_.consumed(at, from, got);
            };
            clients_.back()->start(until);
        }

        if (applications_) applications_->start();
        if (share_consumers_) share_consumers_->start();
    }

    bool run_until(Instant until) {
        return world_.run_until(until, [this] {
            return !checks_.violation() && !raft_checks_.violation() &&
                   !(applications_ && applications_->checks().violation()) &&
                   !(share_consumers_ && share_consumers_->checks().violation());
        });
    }

    Outcome outcome() const {
        std::optional<std::string> violation = raft_checks_.violation();
        if (!violation) violation = checks_.violation();
        if (!violation && applications_) violation = applications_->checks().violation();
        if (!violation && share_consumers_) violation = share_consumers_->checks().violation();
        return {violation.value_or(""), world_.events(), world_.hash(), checks_.commits(), world_.counts()};
    }

    World world_;
    Network network_;
    Quorums quorums_;
    Cluster cluster_;
    RaftChecks raft_checks_;
    ClusterChecks checks_;
    std::vector<HostId> hosts_;
    Faults faults_;
    Admin admin_{cluster_};
    std::vector<std::unique_ptr<Client>> clients_;
    std::unique_ptr<Applications> applications_;      ///< Null if the run has no groups or transactions.
    std::unique_ptr<ShareConsumers> share_consumers_; ///< Only in the "shares" model.
    std::unique_ptr<TieredTopics> tiered_;            ///< Only in the "tiered" model.
    Duration max_metadata_delay_{};
    bool kills_coordinators_ = false; ///< This run kills transaction coordinators after writes.
    bool killing_coordinators_ = false;
    std::set<HostId> recovering_brokers_; ///< Brokers that lost records and are not in sync yet.
};

} // namespace

Outcome run_cluster(const RunOptions& options) {
    return ClusterSim(options, Model::cluster).run();
}

Outcome run_shares(const RunOptions& options) {
    return ClusterSim(options, Model::shares).run();
}

Outcome run_tiered(const RunOptions& options) {
    return ClusterSim(options, Model::tiered).run();
}

} // namespace sim
