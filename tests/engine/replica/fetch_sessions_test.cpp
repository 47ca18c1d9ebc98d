#include "kafka/replica/fetch_plan.h"
#include "kafka/replica/fetch_sessions.h"

#include "base/rng.h"
#include "support/test_program.h"

#include <limits>

using base::Offset;
using kafka::ErrorCode;
using replica::FetchContext;
using replica::FetchPlan;
using replica::FetchRead;
using replica::FetchSessions;
using replica::FetchState;
using replica::TopicPartitionId;
using PartitionChange = replica::FetchSessions::PartitionChange;

namespace {

constexpr std::int16_t by_id = 17;
const base::Uuid topic = base::Uuid::metadata_topic();
const base::Instant session_start{std::chrono::hours(1)};

TopicPartitionId tp(std::int32_t partition) {
    return {topic, partition};
}

base::TopicId unknown(const std::string&) {
    return {};
}

/// A minimal broker that holds partitions and serves fetches.
struct Server {
    struct Data {
        std::int64_t high_watermark = 0, log_start = 0;
        std::size_t bytes = 0; ///< Bytes available at the fetch offset.
        ErrorCode error = ErrorCode::none;
        std::int32_t diverging_epoch = -1, read_replica = -1;
    };
    base::Rng rng{7};
    FetchSessions sessions;
    std::map<std::int32_t, Data> data;
    std::size_t partitions_read = 0;
    base::Instant now = session_start;
    std::size_t max_response_bytes = std::numeric_limits<std::size_t>::max();

    explicit Server(FetchSessions::Options options = {}) : sessions(rng, options) {}

    wire::FetchResponse fetch(const wire::FetchRequest& request, std::int16_t version = by_id) {
        FetchContext context = sessions.begin(request, version, now, unknown);

        std::vector<FetchRead> reads;
        std::size_t used = 0;
        for (auto* item : sessions.due(context, unknown)) {
            ++partitions_read;

            FetchRead read{.item = item};
            const Data& partition_data = data[item->key.partition];
            read.data.error_code = static_cast<std::int16_t>(partition_data.error);
            read.data.high_watermark = partition_data.high_watermark;
            read.data.log_start_offset = partition_data.log_start;
            read.data.diverging_epoch.epoch = partition_data.diverging_epoch;
            read.data.preferred_read_replica = partition_data.read_replica;

            if (partition_data.bytes > 0 && used >= max_response_bytes) {
                read.passed_over = true;
            } else if (partition_data.bytes > 0) {
                read.data.records =
                    wire::Records::of(base::Buffer::of(std::vector<base::Byte>(partition_data.bytes)));
                used += partition_data.bytes;
            }
            reads.push_back(std::move(read));
        }

        return sessions.reply(context, std::move(reads));
    }
};

wire::FetchRequest request(std::int32_t session, std::int32_t epoch, std::vector<std::int32_t> partitions,
                           std::vector<std::int32_t> forgotten = {}) {
    wire::FetchRequest result;
    result.session_id = session;
    result.session_epoch = epoch;

    if (!partitions.empty()) {
        result.topics.emplace_back().topic_id = topic;
        for (const std::int32_t p : partitions) result.topics[0].partitions.emplace_back().partition = p;
    }

    if (!forgotten.empty()) {
        result.forgotten_topics_data.emplace_back().topic_id = topic;
        result.forgotten_topics_data[0].partitions = std::move(forgotten);
    }

    return result;
}

std::vector<std::int32_t> partitions_in(const wire::FetchResponse& response) {
    std::vector<std::int32_t> list;
    for (const auto& topic_response : response.responses)
        for (const auto& partition : topic_response.partitions) list.push_back(partition.partition_index);
    return list;
}

using List = std::vector<std::int32_t>;

} // namespace

class FetchSessionsTest : public QObject {
    Q_OBJECT
private slots:
    void a_full_fetch_opens_a_session_and_incremental_fetches_return_only_changes() {
        Server server;
        const auto full = server.fetch(request(0, 0, {1, 2, 3}));
        QCOMPARE_GT(full.session_id, 0);
        QCOMPARE(partitions_in(full), (List{1, 2, 3}));
        QCOMPARE(partitions_in(server.fetch(request(full.session_id, 1, {}))), List{});

        server.data[2].high_watermark = 5;
        server.sessions.mark(tp(2), PartitionChange::committed);
        QCOMPARE(partitions_in(server.fetch(request(full.session_id, 2, {}))), List{2});
        QCOMPARE(partitions_in(server.fetch(request(full.session_id, 3, {}))), List{});
    }
    void an_idle_fetch_costs_nothing_per_partition() {
        Server server;
        List all;
        for (std::int32_t p = 0; p < 10'000; ++p) all.push_back(p);
        const auto full = server.fetch(request(0, 0, all));

        server.partitions_read = 0;
        for (std::int32_t epoch = 1; epoch <= 10; ++epoch) server.fetch(request(full.session_id, epoch, {}));
        QCOMPARE(server.partitions_read, std::size_t{0});

        server.sessions.mark(tp(77), PartitionChange::committed);
        server.fetch(request(full.session_id, 11, {}));
        QCOMPARE(server.partitions_read, std::size_t{1});
    }
    void a_sessionless_fetch_returns_all_partitions() {
        Server server;
        const auto response = server.fetch(request(0, -1, {1, 2}));
        QCOMPARE(response.session_id, 0);
        QCOMPARE(partitions_in(response), (List{1, 2}));
        QCOMPARE(server.sessions.size(), std::size_t{0});
    }
    void a_wrong_session_id_or_epoch_is_a_top_level_error() {
        Server server;
        const auto full = server.fetch(request(0, 0, {1}));
        const std::int32_t id = full.session_id;
        const auto code = [&](const wire::FetchRequest& r, std::int16_t version = by_id) {
            return static_cast<ErrorCode>(server.fetch(r, version).error_code);
        };

        QCOMPARE(code(request(id + 1, 1, {})), ErrorCode::fetch_session_id_not_found);
        QCOMPARE(code(request(id, 2, {})), ErrorCode::invalid_fetch_session_epoch);
        QCOMPARE(code(request(id, 1, {}), 12), ErrorCode::fetch_session_topic_id_error);
        QCOMPARE(code(request(id, 1, {})), ErrorCode::none);
        QCOMPARE(code(request(id, 1, {})), ErrorCode::invalid_fetch_session_epoch);
    }
    void a_session_is_closed_by_its_client() {
        Server server;
        const auto full = server.fetch(request(0, 0, {1}));
        QCOMPARE(partitions_in(server.fetch(request(full.session_id, -1, {1}))), List{1});
        QCOMPARE(server.sessions.size(), std::size_t{0});
        QCOMPARE(server.sessions.partitions(), std::size_t{0});
        VERIFY_EMPTY(server.sessions.mark(tp(1), PartitionChange::changed));
    }
    void partitions_are_added_and_forgotten() {
        Server server;
        const std::int32_t id = server.fetch(request(0, 0, {1, 2})).session_id;
        QCOMPARE(partitions_in(server.fetch(request(id, 1, {3}, {1}))), List{3});
        VERIFY_EMPTY(server.sessions.mark(tp(1), PartitionChange::committed));
        QCOMPARE(server.sessions.partitions(), std::size_t{2});
    }
    void a_partition_error_is_repeated_and_its_recovery_is_reported_once() {
        Server server;
        const std::int32_t id = server.fetch(request(0, 0, {1})).session_id;

        server.data[1].error = ErrorCode::not_leader_or_follower;
        server.sessions.mark(tp(1), PartitionChange::changed);
        QCOMPARE(partitions_in(server.fetch(request(id, 1, {}))), List{1});
        QCOMPARE(partitions_in(server.fetch(request(id, 2, {}))), List{1});

        server.data[1].error = ErrorCode::none;
        QCOMPARE(partitions_in(server.fetch(request(id, 3, {}))), List{1});
        QCOMPARE(partitions_in(server.fetch(request(id, 4, {}))), List{});
    }
    void a_partition_skipped_for_size_is_served_first_in_the_next_fetch() {
        Server server;
        for (const std::int32_t p : {1, 2, 3}) server.data[p].bytes = 10;
        server.max_response_bytes = 10;
        const auto full = server.fetch(request(0, 0, {1, 2, 3}));

        const auto served = [&](const wire::FetchResponse& response) {
            List list;
            for (const auto& topic_response : response.responses) {
                for (const auto& p : topic_response.partitions)
                    if (p.records.size() > 0) list.push_back(p.partition_index);
            }
            return list;
        };

        QCOMPARE(served(full), List{1});
        QCOMPARE(served(server.fetch(request(full.session_id, 1, {}))), List{2});
        QCOMPARE(served(server.fetch(request(full.session_id, 2, {}))), List{3});
        QCOMPARE(served(server.fetch(request(full.session_id, 3, {}))), List{1});
    }
    void an_append_marks_follower_sessions_and_a_commit_marks_consumer_sessions() {
        Server server;
        auto from_follower = request(0, 0, {1});
        from_follower.replica_state.replica_id = 2;
        const std::int32_t follower = server.fetch(from_follower).session_id;
        const std::int32_t consumer = server.fetch(request(0, 0, {1})).session_id;
        QCOMPARE(server.sessions.mark(tp(1), PartitionChange::appended), (List{follower}));
        QCOMPARE(server.sessions.mark(tp(1), PartitionChange::committed), (List{consumer}));
        QCOMPARE(server.sessions.mark(tp(1), PartitionChange::changed).size(), std::size_t{2});
    }
    void a_full_cache_serves_sessionless_fetches_until_a_session_is_stale() {
        Server server(FetchSessions::Options{.max_sessions = 1, .keep = std::chrono::minutes(2)});
        const std::int32_t first = server.fetch(request(0, 0, {1})).session_id;
        QCOMPARE(server.fetch(request(0, 0, {1, 2})).session_id, 0);

        server.now += std::chrono::minutes(3);
        const std::int32_t second = server.fetch(request(0, 0, {1, 2})).session_id;
        QCOMPARE_GT(second, 0);
        QCOMPARE_NE(second, first);
        QCOMPARE(server.sessions.evictions(), 1U);
        QCOMPARE(static_cast<ErrorCode>(server.fetch(request(first, 1, {})).error_code),
                 ErrorCode::fetch_session_id_not_found);
    }
    void a_follower_evicts_a_consumer_session_immediately() {
        Server server(FetchSessions::Options{.max_sessions = 1, .keep = std::chrono::minutes(2)});
        server.fetch(request(0, 0, {1, 2, 3}));
        auto from_follower = request(0, 0, {1});
        from_follower.replica_state.replica_id = 2;
        QCOMPARE_GT(server.fetch(from_follower).session_id, 0);
        QCOMPARE(server.fetch(request(0, 0, {1, 2, 3})).session_id, 0);
    }
    void a_waiting_fetch_fails_when_its_session_is_evicted() {
        Server server(FetchSessions::Options{.max_sessions = 1, .keep = std::chrono::minutes(2)});
        const std::int32_t id = server.fetch(request(0, 0, {1})).session_id;
        FetchContext waiting = server.sessions.begin(request(id, 1, {}), by_id, server.now, unknown);

        server.now += std::chrono::minutes(3);
        server.fetch(request(0, 0, {2}));
        VERIFY_EMPTY(server.sessions.due(waiting, unknown));
        QCOMPARE(waiting.error, ErrorCode::fetch_session_id_not_found);
        QCOMPARE(static_cast<ErrorCode>(server.sessions.reply(waiting, {}).error_code),
                 ErrorCode::fetch_session_id_not_found);
    }
    void an_unknown_topic_name_is_resolved_once_the_topic_exists() {
        Server server;
        base::TopicId now_known{};
        const auto resolve = [&](const std::string&) { return now_known; };

        wire::FetchRequest by_name;
        by_name.session_epoch = 0;
        by_name.topics.emplace_back().topic = "orders";
        by_name.topics[0].partitions.emplace_back().partition = 1;

        FetchContext context = server.sessions.begin(by_name, 12, session_start, resolve);
        auto due = server.sessions.due(context, resolve);
        FetchRead read{.item = due.at(0)};
        read.data.error_code = static_cast<std::int16_t>(ErrorCode::unknown_topic_or_partition);
        server.sessions.reply(context, {read});

        now_known = topic;
        by_name.session_id = context.session;
        by_name.session_epoch = 1;
        by_name.topics.clear();

        context = server.sessions.begin(by_name, 12, session_start, resolve);
        due = server.sessions.due(context, resolve);
        QCOMPARE(due.at(0)->key, tp(1));

        server.sessions.reply(context, {FetchRead{.item = due.at(0)}});
        QCOMPARE(server.sessions.mark(tp(1), PartitionChange::committed), List{context.session});
    }
    void an_incremental_request_lists_only_changed_partitions() {
        Server server;
        FetchPlan plan;
        for (std::int32_t p = 0; p < 100; ++p) plan.set(tp(p), {}, 1000);

        auto sent_state = plan.next();
        QCOMPARE(sent_state.topics.at(0).partitions.size(), std::size_t{100});
        QVERIFY(plan.handle_response(server.fetch(sent_state)));

        plan.set(tp(7), FetchState{.offset = Offset(5)}, 1000);
        plan.set(tp(8), FetchState{}, 1000); // Unchanged.
        plan.remove(tp(9));

        sent_state = plan.next();
        QCOMPARE(sent_state.topics.size(), std::size_t{1});
        QCOMPARE(sent_state.topics[0].partitions.size(), std::size_t{1});
        QCOMPARE(sent_state.topics[0].partitions[0].fetch_offset, 5);
        QCOMPARE(sent_state.forgotten_topics_data.at(0).partitions, List{9});

        QVERIFY(plan.handle_response(server.fetch(sent_state)));
        QCOMPARE(server.sessions.partitions(), std::size_t{99});
        QCOMPARE(plan.sent_state(tp(7))->offset.value, 5);
        QCOMPARE(plan.sent_state(tp(9)), nullptr);
        VERIFY_EMPTY(plan.next().topics);
    }
    void a_second_fetch_may_be_sent_before_the_first_response() {
        Server server;
        FetchPlan plan;
        plan.set(tp(1), {}, 1000);
        QVERIFY(plan.handle_response(server.fetch(plan.next())));

        plan.set(tp(1), FetchState{.offset = Offset(5)}, 1000);
        const auto first = plan.next();
        QVERIFY(!plan.has_changes());

        plan.set(tp(2), FetchState{.offset = Offset(9)}, 1000);
        plan.set(tp(1), FetchState{.offset = Offset(6)}, 1000);
        QVERIFY(plan.has_changes());
        const auto second = plan.next();
        QCOMPARE(second.session_epoch, first.session_epoch + 1);

        QVERIFY(plan.handle_response(server.fetch(first)));
        // The first response must not be matched with the state of the second request.
        QCOMPARE(plan.sent_state(tp(1)), nullptr);
        QCOMPARE(plan.sent_state(tp(2)), nullptr);

        QVERIFY(plan.handle_response(server.fetch(second)));
        QCOMPARE(plan.sent_state(tp(1))->offset.value, 6);
        QCOMPARE(plan.sent_state(tp(2))->offset.value, 9);
        plan.check_invariants();
    }
    void a_lost_session_leads_to_a_full_fetch() {
        Server server;
        FetchPlan plan;
        plan.set(tp(1), {}, 1000);
        plan.set(tp(2), {}, 1000);
        QVERIFY(plan.handle_response(server.fetch(plan.next())));

        const std::int32_t lost = plan.session_id();
        server.fetch(request(lost, -1, {})); // The server closes the session.
        QVERIFY(!plan.handle_response(server.fetch(plan.next())));

        const auto again = plan.next();
        QCOMPARE(again.session_epoch, 0);
        QCOMPARE(again.topics.at(0).partitions.size(), std::size_t{2});
        QVERIFY(plan.handle_response(server.fetch(again)));

        plan.next();
        plan.failed(); // The connection broke. The next fetch closes the old session.
        const auto after = plan.next();
        QCOMPARE(after.session_epoch, 0);
        QCOMPARE_NE(after.session_id, 0);
        QVERIFY(plan.handle_response(server.fetch(after)));
        QCOMPARE(server.sessions.size(), std::size_t{1});
    }
    void a_partition_that_was_removed_and_added_again_is_sent_again() {
        Server server;
        FetchPlan plan;
        plan.set(tp(1), {}, 1000);
        QVERIFY(plan.handle_response(server.fetch(plan.next())));

        plan.remove(tp(1));
        plan.set(tp(1), {}, 1000);

        const auto sent_state = plan.next();
        VERIFY_EMPTY(sent_state.forgotten_topics_data);
        QCOMPARE(sent_state.topics.at(0).partitions.size(), std::size_t{1});
        plan.check_invariants();
    }
    void a_partition_that_was_never_sent_is_not_listed_as_forgotten() {
        Server server;
        FetchPlan plan;
        plan.set(tp(1), {}, 1000);
        QVERIFY(plan.handle_response(server.fetch(plan.next())));

        plan.set(tp(2), {}, 1000);
        plan.remove(tp(2));
        const auto sent_state = plan.next();
        VERIFY_EMPTY(sent_state.topics);
        VERIFY_EMPTY(sent_state.forgotten_topics_data);
    }
    void a_server_without_session_slots_always_gets_full_fetches() {
        Server server(FetchSessions::Options{.max_sessions = 0});
        FetchPlan plan;
        plan.set(tp(1), {}, 1000);

        for (int i = 0; i < 3; ++i) {
            const auto sent_state = plan.next();
            QCOMPARE(sent_state.session_epoch, 0);
            QCOMPARE(sent_state.topics.at(0).partitions.size(), std::size_t{1});
            QVERIFY(plan.handle_response(server.fetch(sent_state)));
        }
    }
    void offsets_are_reported_once_and_everything_else_until_the_client_reacts() {
        Server server;
        const List all{0, 1, 2, 3, 4, 5};
        server.data[0] = {.high_watermark = -1, .log_start = -1};
        const auto full = server.fetch(request(0, 0, all));
        QCOMPARE(partitions_in(full), all);

        server.data[1].log_start = 1;
        server.data[2].diverging_epoch = 0;
        server.data[3].read_replica = 0;
        server.data[4].error = ErrorCode::not_leader_or_follower;
        server.data[5].bytes = 1;

        QCOMPARE(partitions_in(server.fetch(request(full.session_id, 1, all))), (List{1, 2, 3, 4, 5}));
        QCOMPARE(partitions_in(server.fetch(request(full.session_id, 2, {2}, {99}))), (List{2, 3, 4, 5}));
    }
    void eviction_takes_a_stale_session_or_else_the_smallest_old_one() {
        for (const bool stale : {false, true}) {
            for (std::size_t victim = 0; victim < 3; ++victim) {
                Server server({.max_sessions = 3});
                QCOMPARE(server.fetch(request(0, 0, {})).session_id, 0);

                List ids;
                for (std::size_t i = 0; i < 3; ++i) {
                    ids.push_back(
                        server.fetch(request(0, 0, i == victim ? List{1, 2} : List{1, 2, 3})).session_id);
                }

                server.now += FetchSessions::Options().keep;
                QCOMPARE(server.fetch(request(0, 0, {1, 2})).session_id, 0);
                for (const std::int32_t id : ids)
                    if (!stale || id != ids[victim]) server.fetch(request(id, 1, {}));

                server.now += base::Duration(1);
                QCOMPARE(server.fetch(request(0, 0, {7})).session_id != 0, stale);
                QCOMPARE(server.fetch(request(0, 0, {7, 8})).session_id != 0, !stale);

                ids.erase(ids.begin() + static_cast<int>(victim));
                QCOMPARE(server.sessions.mark(tp(1), PartitionChange::changed), ids);
            }
        }
    }
    void broker_0_evicts_a_new_consumer_session_but_not_a_new_follower_session() {
        for (const bool before_v15 : {true, false}) {
            Server server({.max_sessions = 1});
            auto fetch = request(0, 0, {1});
            server.fetch(fetch);
            (before_v15 ? fetch.replica_id : fetch.replica_state.replica_id) = 0;
            QCOMPARE_NE(server.fetch(fetch).session_id, 0);
            QCOMPARE(server.fetch(fetch).session_id, 0);
        }
    }
    void topics_are_kept_apart_by_id_or_by_name() {
        Server server;
        FetchPlan plan;
        const std::vector<TopicPartitionId> keys{tp(0), {base::Uuid::random(server.rng), 0}};
        for (const auto& key : keys) plan.set(key, {}, 1);
        QVERIFY(!plan.sent_state(tp(0)));

        auto fetch = plan.next();
        const auto response = server.fetch(fetch, 13);
        QCOMPARE(std::ssize(response.responses), 2);

        for (auto& one : fetch.topics) one.topic = one.topic_id.text();
        QCOMPARE(std::ssize(server.fetch(fetch, 12).responses), 2);

        plan.handle_response(response);
        for (const auto& key : keys) plan.remove(key);
        QCOMPARE(std::ssize(plan.next().forgotten_topics_data), 2);
    }
    void each_fetch_has_the_next_epoch_and_lists_a_partition_once() {
        Server server;
        FetchPlan plan;

        for (int epoch = 0; epoch < 3; ++epoch) {
            plan.set(tp(0), {Offset(epoch)}, 1);
            plan.remove(tp(0));
            plan.set(tp(0), {}, 1);

            const auto fetch = plan.next();
            QCOMPARE(fetch.session_epoch, epoch);
            QCOMPARE(std::ssize(fetch.topics.at(0).partitions), 1);
            QVERIFY(plan.handle_response(server.fetch(fetch)));
        }
    }
    void a_fetch_with_a_wrong_epoch_does_not_change_the_session() {
        Server server;
        const auto id = server.fetch(request(0, 0, {1})).session_id;
        server.fetch(request(id, 9, {}, {1}));
        QCOMPARE(server.sessions.partitions(), std::size_t{1});
    }

    void a_partition_that_is_removed_added_and_removed_is_forgotten() {
        Server server;
        FetchPlan plan;
        plan.set(tp(0), {}, 1);
        plan.handle_response(server.fetch(plan.next()));

        plan.remove(tp(0));
        plan.set(tp(0), {}, 1);
        plan.remove(tp(0));
        server.fetch(plan.next());
        QCOMPARE(server.sessions.partitions(), std::size_t{0});
    }

    void a_new_size_limit_is_sent() {
        Server server;
        FetchPlan plan;
        plan.set(tp(0), {}, 1);
        plan.handle_response(server.fetch(plan.next()));
        plan.set(tp(0), {}, 2);
        QVERIFY(plan.has_changes());
    }
};

RIPARIUM_TEST(FetchSessionsTest)
#include "fetch_sessions_test.moc"
