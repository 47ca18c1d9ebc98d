// The document and migration dialogs over the real engine: a YAML document is opened, applied, cloned,
// copied, exported and compared.

#include "app/migration.h"
#include "app/sessions.h"
#include "support/scenes.h"
#include "support/test_program.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/widgets/empty_state.h"
#include "ui/shell/migration/apply_dialog.h"
#include "ui/shell/migration/cluster_picker.h"

#include <QAbstractButton>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QSpinBox>

using namespace Qt::StringLiterals;

class MigrationEndToEndTest : public QObject {
    Q_OBJECT

    static constexpr int timeoutMs = 60'000; // Allows for a busy machine.
    std::unique_ptr<support::WindowFixture> settings_;
    std::unique_ptr<ui::MainWindow> window_;
    ui::ClusterContext* shop_ = nullptr;

    QString write(const QString& name, const QByteArray& content) const {
        const QString path = settings_->dir().filePath(name);
        return ui::saveFile(path, content).isEmpty() ? path : QString();
    }
    QWidget* dialog() const { return support::dialogOver(*window_); }
    template <class T>
    T* part(const char* name) const {
        return dialog()->findChild<T*>(QLatin1StringView(name));
    }
    bool press(const char* name) const {
        auto* button = part<QAbstractButton>(name);
        if (!QTest::qWaitFor([button] { return button->isEnabled(); }, timeoutMs)) return false;
        button->click();
        return true;
    }
    QString placeholder() const { return dialog()->findChild<ui::EmptyState*>()->accessibleName(); }
    static qint64 recordsIn(const ui::ClusterContext& cluster, const std::string& topic) {
        const auto found = cluster.bridge().topics().find({topic});
        return found == cluster.bridge().topics().end() ? -1 : found->second.records;
    }
    /// The leader and then the replicas of each partition.
    static std::vector<std::int32_t> placementOf(const ui::ClusterContext& cluster) {
        std::vector<std::int32_t> ids;
        for (const auto& [key, partition] : cluster.bridge().partitions()) {
            ids.push_back(partition.leader);
            ids.append_range(partition.replicas);
        }
        return ids;
    }

private slots:
    void initTestCase() {
        settings_ = std::make_unique<support::WindowFixture>();
        ui::PaneRegistry registry;
        ui::addStandardPanes(registry);
        ui::SessionFactory sessions = app::engineSessions();
        sessions.migration = app::engineMigration();
        window_ = std::make_unique<ui::MainWindow>(std::move(sessions), std::move(registry));
        window_->show();
    }
    void cleanup() {
        for (QDialog* open : window_->findChildren<QDialog*>()) {
            if (QTest::currentTestFailed())
                for (const QLabel* label : open->findChildren<QLabel*>()) qInfo() << label->text();
            open->accept();
        }
    }
    void a_yaml_document_opens_with_its_topics() {
        write(u"orders.jsonl"_s, QByteArray("{\"value\": \"order\"}\n").repeated(20));
        shop_ = window_->openDocument(write(u"shop.yaml"_s,
                                            "name: shop\npreset: single\ntopics:\n"
                                            "  - {name: orders, partitions: 1, seed: orders.jsonl}\n"),
                                      true);
        QVERIFY(shop_);
        QTRY_COMPARE_WITH_TIMEOUT(recordsIn(*shop_, "orders"), 20, timeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(shop_->isRunning(), timeoutMs);
    }
    void a_saved_copy_keeps_the_declared_resources() {
        const QString path = settings_->dir().filePath(u"copy.riparium"_s);
        QVERIFY(window_->openClusters().saveCopy(*shop_, path));
        const auto copy = app::engineMigration().loadDocument(path);
        QVERIFY(copy);
        QVERIFY(copy->layout);
        QVERIFY(copy->resources.topics);
        QCOMPARE(copy->layout->address_range, 0);
        VERIFY_ENDS_WITH(copy->resources.topics->at(0).seed, "/orders.jsonl");

        // A document in this folder could not be opened, because the seed file is outside it.
        QVERIFY(QDir().mkpath(settings_->dir().filePath(u"other"_s)));
        const QString elsewhere = settings_->dir().filePath(u"other/copy.yaml"_s);
        QVERIFY(!window_->openClusters().saveCopy(*shop_, elsewhere));
        QVERIFY(!QFileInfo::exists(elsewhere));
    }
    void a_copy_of_a_cluster_without_a_file_has_its_templates() {
        const QString document = shop_->document(), path = settings_->dir().filePath(u"bare.yaml"_s);
        write(u"shop.data/templates.yaml"_s, "templates: [{name: ping, value: x}]\n");
        shop_->setDocument(shop_->dataDir());
        window_->openClusters().saveCopy(*shop_, path);
        shop_->setDocument(document);

        const auto copy = app::engineMigration().loadDocument(path);
        QVERIFY(copy);
        QCOMPARE(copy->resources.templates.value().at(0).name, "ping");
    }
    void a_document_is_applied() {
        shop_->run(u"document.apply"_s);
        auto* apply = qobject_cast<ui::ApplyDialog*>(dialog());
        apply->load(write(u"more.yaml"_s, "topics:\n  - name: refunds\n    partitions: many\n"));
        TRY_VERIFY_CONTAINS_WITH_TIMEOUT(apply->findChild<ui::Banner*>()->message(),
                                         u"more.yaml:3: topics[0].partitions"_s, timeoutMs);
        apply->load(write(u"more.yaml"_s, "topics:\n  - name: refunds\n    partitions: 2\n"));
        QVERIFY(press("applyDocument"));
        QTRY_COMPARE_WITH_TIMEOUT(recordsIn(*shop_, "refunds"), 0, timeoutMs);
    }
    void an_exported_document_does_not_differ_from_its_cluster() {
        const QString path = settings_->dir().filePath(u"exported.yaml"_s);
        shop_->run(u"document.export"_s);
        QVERIFY(press("saveDocument"));

        auto* files = qobject_cast<QFileDialog*>(dialog());
        QVERIFY(files);
        emit files->fileSelected(path);
        delete files;

        shop_->run(u"migration.compare"_s);
        part<ui::ClusterPicker>("right")->selectDocument(path);
        QTRY_COMPARE_WITH_TIMEOUT(placeholder(), u"No differences"_s, timeoutMs);
    }
    void a_clone_gets_the_topics_and_the_newest_records() {
        shop_->run(u"migration.clone"_s);
        part<QLineEdit>("folder")->setText(settings_->dir().filePath(u"clone"_s));
        QVERIFY(press("copyRecords"));
        part<QSpinBox>("records")->setValue(5);

        QVERIFY(press("clone"));
        QTRY_COMPARE_WITH_TIMEOUT(window_->currentCluster()->name(), u"shop-clone"_s, timeoutMs);
        // The count includes the markers of the copier's transactions.
        QTRY_COMPARE_GE_WITH_TIMEOUT(recordsIn(*window_->currentCluster(), "orders"), 5, timeoutMs);
        QCOMPARE_LT(recordsIn(*window_->currentCluster(), "orders"), 10);
        QCOMPARE(recordsIn(*window_->currentCluster(), "refunds"), 0);
    }
    void a_clone_has_the_placement_of_the_original() {
        ui::ClusterContext* wide = window_->openDocument(
            write(u"wide.yaml"_s, "name: wide\npreset: ha6\ntopics:\n"
                                  "  - {name: clicks, partitions: 12, replication_factor: 2}\n"),
            true);
        QVERIFY(wide);
        QTRY_VERIFY_WITH_TIMEOUT(wide->isRunning() && recordsIn(*wide, "clicks") == 0, timeoutMs);

        wide->run(u"migration.clone"_s);
        part<QLineEdit>("folder")->setText(settings_->dir().filePath(u"wide-clone"_s));
        QVERIFY(press("clone"));
        QTRY_COMPARE_WITH_TIMEOUT(window_->currentCluster()->name(), u"wide-clone"_s, timeoutMs);
        QTRY_COMPARE_WITH_TIMEOUT(placementOf(*window_->currentCluster()), placementOf(*wide), timeoutMs);
    }
    void the_wizard_copies_and_verifies() {
        const ui::ClusterContext* target =
            window_->openDocument(write(u"target.yaml"_s, "name: target\npreset: single\n"), true);
        QVERIFY(target);

        shop_->run(u"migration.copy"_s);
        part<ui::ClusterPicker>("target")->selectCluster(*target);
        for (int step = 0; step < 4; ++step) QVERIFY(press("next"));

        TRY_VERIFY_CONTAINS_WITH_TIMEOUT(part<QLabel>("status")->text(), u"checksums match for 2"_s,
                                         timeoutMs);
        QTRY_COMPARE_GE_WITH_TIMEOUT(recordsIn(*target, "orders"), 20, timeoutMs);
    }
    void the_clone_of_an_encrypted_cluster_needs_a_key_and_is_encrypted() {
        ui::ClusterContext* vault =
            window_->openDocument(write(u"vault.yaml"_s, "name: vault\npreset: single\n"), false);
        QVERIFY(vault);
        const QString key = settings_->dir().filePath(u"vault.key"_s);
        vault->bridge().submit(api::UseMasterKey{{key.toStdString(), {}}, {}});
        QTRY_VERIFY_WITH_TIMEOUT(vault->bridge().cluster().security.at_rest, timeoutMs);
        vault->start();
        QTRY_VERIFY_WITH_TIMEOUT(vault->isRunning(), timeoutMs);

        vault->run(u"migration.clone"_s);
        part<QLineEdit>("folder")->setText(settings_->dir().filePath(u"vault-clone"_s));
        QTRY_VERIFY_WITH_TIMEOUT(!part<QLabel>("contents")->text().isEmpty(), timeoutMs);
        QVERIFY(!part<QAbstractButton>("clone")->isEnabled());

        part<QLineEdit>("masterKey")->setText(key);
        QVERIFY(press("clone"));
        QTRY_COMPARE_WITH_TIMEOUT(window_->currentCluster()->name(), u"vault-clone"_s, timeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(window_->currentCluster()->isRunning(), timeoutMs);
        QVERIFY(window_->currentCluster()->bridge().cluster().security.at_rest);
    }
    void cleanupTestCase() {
        window_.reset();
        settings_.reset();
    }
};

RIPARIUM_TEST(MigrationEndToEndTest)
#include "migration_end_to_end_test.moc"
