#ifndef Q_MOC_RUN
#include "session/ipc/message_types.h"
#include "session/local/embedded_cluster.h"
#endif
#include "support/test_program.h"

class CommandCoverageTest : public QObject {
    Q_OBJECT
private slots:
    void a_local_cluster_has_a_handler_for_every_command() {
        const local::EmbeddedCluster cluster(*api::preset("single"), {});
        for (const auto& command : ipc::all_message_types().commands)
            QVERIFY2(cluster.handles(*command.type), command.type->name());
    }
};

RIPARIUM_TEST(CommandCoverageTest)
#include "command_coverage_test.moc"
