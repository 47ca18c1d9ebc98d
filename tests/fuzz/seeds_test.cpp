// Runs the entry points that have seed files over mutations of those files, with any compiler.

#include "base/rng.h"
#include "fuzz/aws_fuzz.h"
#include "fuzz/data_fuzz.h"
#include "fuzz/files_fuzz.h"
#include "fuzz/schema_fuzz.h"
#include "fuzz/tiering_fuzz.h"
#include "support/test_program.h"

#include <QDir>
#include <QFile>

class SeedsFuzzTest : public QObject {
    Q_OBJECT

    static void mutate_seeds(const char* folder, void (*entry)(const std::uint8_t*, std::size_t),
                             int rounds = 1000) {
        const QFileInfoList seeds =
            QDir(QStringLiteral(RIPARIUM_TEST_DATA "/fuzz/") + folder).entryInfoList(QDir::Files);
        QVERIFY(!seeds.empty());

        base::Rng rng(5);
        for (const QFileInfo& seed : seeds) {
            QFile file(seed.filePath());
            QVERIFY(file.open(QIODevice::ReadOnly));
            const std::string original = file.readAll().toStdString();

            for (int round = 0; round < rounds; ++round) {
                std::string text = original;
                for (std::uint64_t i = rng.below(4); i > 0; --i) {
                    text.replace(rng.below(text.size()), rng.below(3), original, rng.below(original.size()),
                                 rng.below(4));
                }
                entry(reinterpret_cast<const std::uint8_t*>(text.data()), text.size());
            }
        }
    }

private slots:
    void mutated_requests_keep_the_invariants() { mutate_seeds("request_fuzz", fuzz::read_aws_request); }
    void mutated_policies_keep_the_invariants() { mutate_seeds("policy_fuzz", fuzz::read_policy); }
    void mutated_templates_keep_the_invariants() { mutate_seeds("import_fuzz", fuzz::import_template); }
    void mutated_schemas_keep_the_invariants() { mutate_seeds("schema_fuzz", fuzz::use_any_schema, 300); }
    void mutated_filters_keep_the_invariants() { mutate_seeds("filter_fuzz", fuzz::match_filter); }
    void mutated_record_templates_keep_the_invariants() {
        mutate_seeds("template_fuzz", fuzz::render_template, 300);
    }
    void mutated_plans_keep_the_invariants() { mutate_seeds("plan_fuzz", fuzz::read_plan_file); }
    void mutated_container_settings_keep_the_invariants() {
        mutate_seeds("container_fuzz", fuzz::read_container_settings);
    }
    void mutated_cluster_files_keep_the_invariants() {
        mutate_seeds("document_fuzz", fuzz::read_cluster_file, 100);
    }
    void mutated_record_files_keep_the_invariants() {
        mutate_seeds("record_file_fuzz", fuzz::read_record_file, 200);
    }
    void mutated_records_keep_the_invariants() { mutate_seeds("profile_fuzz", fuzz::profile_records, 100); }
    void mutated_client_properties_keep_the_invariants() {
        mutate_seeds("properties_fuzz", fuzz::read_client_properties);
    }
    void mutated_change_logs_keep_the_invariants() {
        mutate_seeds("changes_fuzz", fuzz::read_change_log, 200);
    }
    void mutated_snapshots_keep_the_invariants() { mutate_seeds("snapshot_fuzz", fuzz::import_snapshot, 10); }
    void mutated_remote_log_metadata_keeps_the_invariants() {
        mutate_seeds("tiering_fuzz", fuzz::replay_remote_log_metadata);
    }
};

RIPARIUM_TEST(SeedsFuzzTest)
#include "seeds_test.moc"
