// The configuration editor for topics and brokers.

#ifndef Q_MOC_RUN
#include "session/local/embedded_cluster.h"
#endif
#include "api/commands/change_commands.h"
#include "ui/context.h"

#include "support/test_program.h"
#include "ui/cluster/configuration/configuration_page.h"
#include "ui/core/configuration/config_editor.h"
#include "ui/core/configuration/config_rules.h"
#include "ui/core/models/quantity.h"
#include "ui/core/widgets/data_table.h"

#include <QAbstractItemModelTester>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QTranslator>

using namespace Qt::StringLiterals;
using api::ConfigResource;
using api::ConfigSource;

namespace {

api::ConfigEntry entry(const std::string& name, const std::string& value, std::int8_t type,
                       ConfigSource source = ConfigSource::default_value) {
    api::ConfigEntry it;
    it.name = name;
    it.value = value;
    it.type = type;
    it.source = source;
    it.default_value = source == ConfigSource::default_value ? value : "7";
    return it;
}

std::vector<api::ConfigEntry> threeEntries() {
    return {entry("cleanup.policy", "delete", 7), entry("retention.ms", "604800000", 5),
            entry("segment.bytes", "1000", 3, ConfigSource::topic)};
}

/// An editor for the topic "orders" with three settings.
struct ConfigEditorFixture : rig::Context {
    ui::ConfigEditor editor{*cluster, {ConfigResource::topic, "orders"}};
    ConfigEditorFixture() {
        editor.resize(900, 600);
        editor.show();
        respondWith(threeEntries());
    }
    void reloadWith(std::vector<api::ConfigEntry> entries) {
        editor.load();
        respondWith(std::move(entries));
    }
    void respondWith(std::vector<api::ConfigEntry> entries) {
        answer(sent<api::DescribeConfig>().back().first,
               api::ConfigResponse{{ConfigResource::topic, "orders"}, std::move(entries)});
    }
    bool edit(const char* name, const QString& text) {
        ui::ConfigModel& model = editor.model();
        return model.setData(model.find(name, ui::ConfigModel::value), text, Qt::EditRole);
    }
    void select(const QString& key) {
        auto* table = editor.findChild<ui::DataTable*>();
        for (int row = 0; row < table->model()->rowCount(); ++row) {
            if (table->model()->index(row, 0).data() == key)
                table->setCurrentIndex(table->model()->index(row, 0));
        }
    }
    bool showsText(const QString& words) const {
        for (const QLabel* label : editor.findChildren<QLabel*>())
            if (label->isVisible() && label->text().contains(words)) return true;
        return false;
    }
    QPushButton* save() { return rig::button(editor, u"Save…"_s); }
};

/// Translates "days" as "Tage".
struct GermanDaysTranslator : QTranslator {
    QString translate(const char*, const char* text, const char*, int) const override {
        return qstrcmp(text, "days") == 0 ? u"Tage"_s : QString();
    }
    bool isEmpty() const override { return false; }
};

} // namespace

class ConfigurationTest : public QObject {
    Q_OBJECT
private slots:
    void all_brokers_omits_per_broker_keys_and_descriptions_are_plain_text() {
        std::vector entries{entry("broker.rack", "a", 2), entry("num.io.threads", "8", 3)};
        entries[1].documentation =
            "<p>Set <code>a.<name></code> &lt; 9.</p><ul><li><a href=\"#x\">One</a></li></ul>";

        ui::ConfigModel all(ConfigResource::all_brokers), one(ConfigResource::broker);
        all.setEntries(entries);
        one.setEntries(entries);

        QVERIFY(!all.find("broker.rack").isValid());
        QVERIFY(one.find("broker.rack").isValid());
        QCOMPARE(all.entry(all.find("num.io.threads"))->documentation,
                 std::string("Set a.<name> < 9. • One"));
    }
    void changes_contain_only_modified_values() {
        ui::ConfigModel model(ConfigResource::topic);
        QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
        model.setEntries(threeEntries());
        const auto edit = [&](const char* name, const QString& text) {
            return model.setData(model.find(name, ui::ConfigModel::value), text, Qt::EditRole);
        };

        QVERIFY(edit("retention.ms", u"2 days"_s));
        QCOMPARE(model.changes().at("retention.ms"), std::optional<std::string>("172800000"));

        QVERIFY(edit("retention.ms", u"7 days"_s));
        VERIFY_EMPTY(model.changes());

        QVERIFY(!edit("retention.ms", u"soon"_s));
        QVERIFY(!model.problem().isEmpty());
        QVERIFY(!edit("cleanup.policy", u"shred"_s));
        QVERIFY(!edit("segment.bytes", u"99999999999"_s));

        model.resetToDefault(model.find("segment.bytes"));
        QCOMPARE(model.changes().size(), std::size_t{1});
        QVERIFY(!model.changes().at("segment.bytes").has_value());
        QCOMPARE(model.find("segment.bytes", ui::ConfigModel::value).data().toString(), u"7"_s);
        QVERIFY(!model.canReset(model.find("cleanup.policy")));
    }
    void keys_can_be_filtered_by_documentation_text_and_by_override() {
        ui::ConfigModel model(ConfigResource::topic);
        auto entries = threeEntries();
        entries[1].documentation = "How long records stay";
        model.setEntries(entries);

        ui::ConfigFilter filter;
        filter.setSourceModel(&model);

        filter.setText(u"how long"_s);
        QCOMPARE(filter.rowCount(), 1);

        filter.setText({});
        filter.setChoice(ui::ConfigFilter::own);
        QCOMPARE(filter.rowCount(), 1);
        QCOMPARE(filter.index(0, 0).data().toString(), u"segment.bytes"_s);

        filter.setChoice(static_cast<int>(ui::ConfigCategory::cleanup));
        QCOMPARE(filter.index(0, 0).data().toString(), u"cleanup.policy"_s);
    }
    void values_are_parsed_and_formatted_with_translated_units() {
        const auto hours = entry("log.retention.hours", "168", 3);
        QCOMPARE(ui::readableValueText(u"log.retention.hours"_s, u"168"_s), u"7 days"_s);
        QCOMPARE(ui::toStoredValue(hours, u"2 days"_s), u"48"_s);
        QCOMPARE(ui::toStoredValue(hours, u"48"_s), u"48"_s);
        QVERIFY(!ui::configValueError(hours, u"90 min"_s).isEmpty()); // Not a whole number of hours.

        const auto flush = entry("flush.messages", "1", 5);
        QCOMPARE(ui::toStoredValue(flush, u"unlimited"_s), u"9223372036854775807"_s);
        QCOMPARE(ui::readableValueText(u"retention.ms"_s, u"-1"_s), u"unlimited"_s);

        GermanDaysTranslator german;
        QVERIFY(QCoreApplication::installTranslator(&german));
        const QString week = ui::readableValueText(u"retention.ms"_s, u"604800000"_s);
        const QString typed = ui::toStoredValue(entry("retention.ms", "1", 5), u"2 Tage"_s);
        const QString english = ui::toStoredValue(entry("retention.ms", "1", 5), u"2 days"_s);
        QCoreApplication::removeTranslator(&german);

        QCOMPARE(week, u"7 Tage"_s);
        QCOMPARE(typed, u"172800000"_s);
        QCOMPARE(english, u"172800000"_s);
    }
    void the_broker_validates_a_change_before_it_is_saved() {
        ConfigEditorFixture rig;
        QVERIFY(!rig.save()->isEnabled());

        QVERIFY(rig.edit("retention.ms", u"1 day"_s));
        auto requests = rig.sent<api::AlterConfig>();
        QCOMPARE(requests.size(), std::size_t{1});
        QVERIFY(requests[0].second.validate_only);

        rig.answer(requests[0].first, api::Failed{kafka::ErrorCode::invalid_config, "It is out of range."});
        QVERIFY(rig.showsText(u"It is out of range (INVALID_CONFIG)"_s));
        QVERIFY(!rig.save()->isEnabled());

        QVERIFY(rig.edit("retention.ms", u"2 days"_s));
        QVERIFY(rig.save()->isEnabled());
    }
    void ctrl_enter_reviews_the_value_that_is_still_being_edited() {
        ConfigEditorFixture rig;
        auto* table = rig.editor.findChild<ui::DataTable*>();
        rig::bringToFront(rig.editor, table);
        rig.select(u"retention.ms"_s);

        const auto typeAndSubmit = [&](const QString& text) {
            QTest::keyClick(table, Qt::Key_F2);
            QWidget* editor = QApplication::focusWidget();
            QTest::keyClicks(editor, text);
            QTest::keyClick(editor, Qt::Key_Enter, Qt::ControlModifier);
        };

        QVERIFY(rig.edit("segment.bytes", u"2000"_s));
        typeAndSubmit(u"soon"_s);
        QVERIFY(!rig.editor.findChild<QDialog*>());

        typeAndSubmit(u"1 day"_s);
        QCOMPARE(rig.editor.model().changes().at("retention.ms"), std::optional<std::string>("86400000"));
        QVERIFY(rig.editor.findChild<QDialog*>());
    }
    void saved_changes_are_reviewed_and_can_be_undone() {
        ConfigEditorFixture rig;
        QVERIFY(rig.edit("retention.ms", u"1 day"_s));

        rig.save()->click();
        QCOMPARE(rig.sent<api::AlterConfig>().size(), std::size_t{1}); // Only the validation.
        auto* dialog = rig.editor.findChild<QDialog*>();
        QVERIFY(dialog);

        const auto* lines = dialog->findChild<ui::DataTable*>()->model();
        QCOMPARE(lines->index(0, 0).data().toString(), u"retention.ms"_s);
        QCOMPARE(lines->index(0, 1).data().toString(), u"7 days"_s);
        QCOMPARE(lines->index(0, 2).data().toString(), u"1 day"_s);

        rig.answer(rig.sent<api::PreviewChange>().at(0).first,
                   api::ChangePreview{.deleted = 900, .unread = {{"billing", 40}}});
        const QString stakes = dialog->findChild<QLabel*>(u"stakes"_s)->text();
        VERIFY_CONTAINS(stakes, u"deletes up to 900 records");
        VERIFY_CONTAINS(stakes, u"billing (40)");

        rig::button(*dialog, u"Save"_s)->click();
        auto sent = rig.sent<api::AlterConfig>();
        QCOMPARE(sent.size(), std::size_t{2});
        QVERIFY(!sent[1].second.validate_only);
        QCOMPARE(sent[1].second.changes.at("retention.ms"), std::optional<std::string>("86400000"));

        rig.session->next.cluster = rig.cluster->bridge().cluster();
        rig.session->next.cluster->last_change_id = 7;
        rig.answer(sent[1].first, api::Done{});
        rig.respondWith({entry("retention.ms", "86400000", 5, ConfigSource::topic)});
        VERIFY_EMPTY(rig.editor.model().changes());

        rig::button(rig.editor, u"Undo"_s)->click();
        QCOMPARE(rig.sent<api::PlanUndo>().at(0).second.id, 7);
    }
    void the_value_editor_offers_default_unlimited_and_custom() {
        ConfigEditorFixture rig;
        rig.select(u"retention.ms"_s);

        rig::button(rig.editor, u"Unlimited"_s)->click();
        QCOMPARE(rig.editor.model().changes().at("retention.ms"), std::optional<std::string>("-1"));

        rig::button(rig.editor, u"Default"_s)->click();
        VERIFY_EMPTY(rig.editor.model().changes());

        QLineEdit* line = nullptr;
        for (auto* it : rig.editor.findChildren<QLineEdit*>())
            if (it->accessibleName() == "Value"_L1) line = it;
        QVERIFY(line);
        QCOMPARE(line->text(), "7 days"_L1);

        line->selectAll();
        QTest::keyClicks(line, u"3 days"_s);
        QTest::keyClick(line, Qt::Key_Return);
        QCOMPARE(rig.editor.model().changes().at("retention.ms"), std::optional<std::string>("259200000"));

        rig.select(u"cleanup.policy"_s);
        QVERIFY(!rig::button(rig.editor, u"Unlimited"_s)->isVisible());
    }
    void a_static_key_is_marked_as_read_at_startup() {
        ConfigEditorFixture rig;
        auto fixed = entry("node.id", "1", 3);
        fixed.read_only = true;
        rig.reloadWith({fixed});
        rig.select(u"node.id"_s);
        QVERIFY(rig.showsText(u"at startup"_s));
        QVERIFY(!rig::button(rig.editor, u"Custom"_s)->isEnabled());
        QVERIFY(!rig.edit("node.id", u"7"_s));
    }
    void min_isr_above_the_replica_count_warns() {
        ConfigEditorFixture rig;
        rig.reloadWith({entry("min.insync.replicas", "1", 3)});
        QVERIFY(rig.edit("min.insync.replicas", u"3"_s));
        QVERIFY(rig.showsText(u"acks=all would be rejected"_s));
        QVERIFY(rig.save()->isEnabled());
    }
    void each_broker_keeps_its_unsaved_edits() {
        rig::Context context;
        for (const int id : {1, 2}) {
            api::BrokerRow row;
            row.id = id;
            row.az = "a";
            row.state = api::NodeState::online;
            context.session->next.brokers.push_back(row);
        }
        context.drain();

        ui::ConfigurationPage page(*context.cluster);
        page.show();
        page.open({u"2"_s});
        const auto requests = context.sent<api::DescribeConfig>();
        QCOMPARE(requests.back().second.owner, (ConfigResource{ConfigResource::broker, "2"}));

        context.answer(requests.back().first,
                       api::ConfigResponse{requests.back().second.owner, {entry("num.io.threads", "8", 3)}});
        ui::ConfigModel& model = page.findChildren<ui::ConfigEditor*>().back()->model();
        QVERIFY(model.setData(model.find("num.io.threads", ui::ConfigModel::value), 16, Qt::EditRole));

        page.open({});
        QCOMPARE(context.sent<api::DescribeConfig>().back().second.owner.kind, ConfigResource::all_brokers);

        page.open({u"2"_s});
        QCOMPARE(model.changes().size(), std::size_t{1});
    }
    void an_offline_broker_is_queried_when_it_returns() {
        rig::Context context;
        api::BrokerRow row;
        row.id = 2;
        context.session->next.brokers = {row};
        context.drain();

        ui::ConfigEditor editor(*context.cluster, {ConfigResource::broker, "2"});
        editor.show();
        VERIFY_EMPTY(context.sent<api::DescribeConfig>());

        bool hasLabel = false;
        for (const QLabel* label : editor.findChildren<QLabel*>())
            hasLabel = hasLabel || label->text().contains(u"Broker 2 is offline"_s);
        QVERIFY(hasLabel);

        row.state = api::NodeState::online;
        context.session->next.brokers = {row};
        context.drain();
        QCOMPARE(context.sent<api::DescribeConfig>().size(), std::size_t{1});
    }
    void a_real_broker_returns_validation_errors() {
        ui::Navigator navigator;
        ui::ClusterContext cluster(
            u"1"_s, *api::preset("single"), {},
            std::make_unique<local::EmbeddedCluster>(*api::preset("single"), local::EmbeddedOptions{}),
            navigator);
        cluster.bridge().submit(api::StartCluster{});
        QTRY_VERIFY_WITH_TIMEOUT(cluster.isRunning(), 20'000);

        ui::ConfigEditor editor(cluster, {ConfigResource::all_brokers, ""});
        editor.show();
        ui::ConfigModel& model = editor.model();
        QTRY_COMPARE_GT_WITH_TIMEOUT(model.rowCount(), 200, 20'000);
        QCOMPARE(model.find("log.retention.hours", ui::ConfigModel::meaning).data().toString(), u"7 days"_s);

        QVERIFY(model.setData(model.find("log.segment.bytes", ui::ConfigModel::value), 5, Qt::EditRole));
        const auto refused = [&] {
            for (const QLabel* label : editor.findChildren<QLabel*>()) {
                if (label->text().contains(u"Invalid value 5 for configuration log.segment.bytes"_s))
                    return true;
            }
            return false;
        };
        QTRY_VERIFY_WITH_TIMEOUT(refused(), 20'000);
        QVERIFY(!rig::button(editor, u"Save…"_s)->isEnabled());
    }
};

RIPARIUM_TEST(ConfigurationTest)
#include "configuration_test.moc"
