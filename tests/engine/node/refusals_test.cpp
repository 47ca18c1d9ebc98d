#include "kafka/node/refusals.h"

#include "support/test_program.h"

#include <future>
#include <mutex>

namespace {

class DenialObserver final : public node::Observer {
public:
    void broker(const node::BrokerReport&) override {}
    void controller(const node::ControllerReport&) override {}
    void metadata(const node::MetadataReport&) override {}
    void event(api::EventBody body) override {
        const auto* refused = std::get_if<api::AccessRefused>(&body);
        if (!refused) return;
        const std::lock_guard lock(mutex_);
        denials_.push_back(*refused);
    }
    std::vector<api::AccessRefused> all() {
        const std::lock_guard lock(mutex_);
        return denials_;
    }

private:
    std::mutex mutex_;
    std::vector<api::AccessRefused> denials_;
};

net::Refusal expired(const char* host) {
    net::Refusal refusal;
    refusal.remote = {host, 40000};
    refusal.listener = "SASL_SSL";
    refusal.tls = net::TlsProblem::expired;
    refusal.why = "its certificate has expired";
    return refusal;
}

} // namespace

class RefusalsTest : public QObject {
    Q_OBJECT
private slots:
    void the_first_denial_is_reported_immediately_and_repeats_are_aggregated() {
        DenialObserver observer;
        net::Loop loop("loop-refusals");
        node::Config config;
        config.id = base::BrokerId(3);
        auto refusals = std::make_unique<node::Refusals>(loop, observer, config);
        loop.start();

        loop.run([&] {
            for (int i = 0; i < 5; ++i) refusals->publish(expired("127.0.0.1"));
            refusals->publish(expired("127.0.0.2"));
        });

        const auto immediate = observer.all();
        QCOMPARE(immediate.size(), std::size_t{2});
        QCOMPARE(immediate[0].cause, api::RefusalCause::certificate_expired);
        QCOMPARE(immediate[0].listener, api::ListenerKind::scram);
        QCOMPARE(immediate[0].broker, 3);
        QCOMPARE(immediate[1].host, std::string("127.0.0.2"));

        QTRY_COMPARE_WITH_TIMEOUT(observer.all().size(), std::size_t{3}, 20'000);
        QCOMPARE(observer.all()[2].times, 4);

        loop.run([&] { refusals.reset(); });
    }

    void a_flood_of_distinct_hosts_yields_a_bounded_number_of_events() {
        DenialObserver observer;
        net::Loop loop("loop-refusals");
        node::Config config;
        config.id = base::BrokerId(1);
        auto refusals = std::make_unique<node::Refusals>(loop, observer, config);
        loop.start();

        loop.run([&] {
            for (int i = 0; i < 5000; ++i) refusals->publish(expired(std::to_string(i).c_str()));
        });
        QCOMPARE_LT(observer.all().size(), 500);

        loop.run([&] { refusals.reset(); });
    }
};

RIPARIUM_TEST(RefusalsTest)
#include "refusals_test.moc"
