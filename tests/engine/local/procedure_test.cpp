// When a Procedure resumes, and when its frames are freed.
#include "session/local/procedure.h"
#include "support/test_program.h"

#include <QTest>

class ProcedureTest : public QObject {
    Q_OBJECT
    using Done = local::AsyncStep::Done;
    using Operation = std::function<void(Done)>;

    local::Procedure inner(const Operation& operation) {
        const auto token = token_;
        co_return co_await local::AsyncStep(operation);
    }

    local::Procedure outer(Operation operation) {
        const auto token = token_;
        const base::Result<> result = co_await inner(operation);
        co_return result;
    }

    void start(Operation operation) {
        outcome_ = "none";
        outer(std::move(operation)).start([this](const base::Result<>& result) {
            outcome_ = result ? "done" : result.error().detail;
        });
    }

    long live_frames() const { return token_.use_count() - 1; }

    std::shared_ptr<int> token_ = std::make_shared<int>();
    std::string outcome_;

private slots:
    void a_step_may_complete_at_once() {
        start([](const Done& done) { done({}); });
        QCOMPARE(outcome_, std::string("done"));
        QCOMPARE(live_frames(), 0L);
    }

    void it_continues_inside_the_callback() {
        Done pending;
        start([&](Done done) { pending = std::move(done); });
        QCOMPARE(live_frames(), 2L);

        pending(base::Error(base::ErrorCategory::aborted, "stopped"));
        QCOMPARE(outcome_, std::string("stopped"));
        QCOMPARE(live_frames(), 0L);
    }

    void a_dropped_callback_frees_it_and_its_caller() {
        Done pending;
        start([&](Done done) { pending = std::move(done); });
        pending = nullptr;
        QCOMPARE(outcome_, std::string("none"));
        QCOMPARE(live_frames(), 0L);

        start([](const Done&) {});
        QCOMPARE(live_frames(), 0L);
    }
};

RIPARIUM_TEST(ProcedureTest)
#include "procedure_test.moc"
