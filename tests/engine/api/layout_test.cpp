#include "api/rows/layout.h"
#include "support/test_program.h"

#include <algorithm>

class LayoutTest : public QObject {
    Q_OBJECT
private slots:
    void every_preset_can_be_started() {
        for (const auto name : api::preset_names()) {
            const auto layout = api::preset(name);
            QVERIFY(layout);
            VERIFY_EMPTY(api::problems_of(*layout));
        }
        QVERIFY(!api::preset("huge").has_value());
    }
    void a_feature_that_is_turned_off_again_leaves_an_equal_layout() {
        constexpr api::FlagSetting setting("proxy");
        api::ClusterLayout layout;

        layout.features.set_enabled(setting, true);
        QCOMPARE_NE(layout, api::ClusterLayout());

        layout.features.set_enabled(setting, false);
        QCOMPARE(layout, api::ClusterLayout());
    }

    void enabling_a_feature_keeps_a_higher_count() {
        constexpr api::CountSetting setting("proxies", 5);
        api::FeatureSettings settings;

        settings.set_enabled(setting, true);
        QCOMPARE(settings.count(setting), 1);

        settings.set_count(setting, 3);
        settings.set_enabled(setting, true);
        QCOMPARE(settings.count(setting), 3);
    }

    void presets_have_the_documented_az_and_broker_counts() {
        const auto shape = [](const char* name) {
            const auto layout = *api::preset(name);
            return std::pair(layout.azs.size(), layout.broker_count());
        };
        QCOMPARE(shape("single"), (std::pair<std::size_t, std::size_t>{1, 1}));
        QCOMPARE(shape("dev"), (std::pair<std::size_t, std::size_t>{1, 3}));
        QCOMPARE(shape("ha"), (std::pair<std::size_t, std::size_t>{3, 3}));
        QCOMPARE(shape("ha6"), (std::pair<std::size_t, std::size_t>{3, 6}));
    }
    void broker_ids_are_assigned_round_robin_across_azs() {
        const auto layout = *api::preset("ha6");
        QCOMPARE(layout.azs[0].brokers[1].id, 4);
        QCOMPARE(layout.azs[2].brokers[0].id, 3);
    }
    void validation_errors_name_the_field_path() {
        auto layout = *api::preset("ha");
        layout.name = "no spaces";
        layout.azs[1].name = "a";
        layout.azs[2].brokers[0].id = 1;
        layout.azs[0].brokers[0].storage_bytes = 5;

        const auto problems = api::problems_of(layout);
        const auto has = [&](const std::string& path) {
            return std::ranges::any_of(problems, [&](const auto& problem) { return problem.path == path; });
        };

        QVERIFY(has("name"));
        QVERIFY(has("azs[1].name"));
        QVERIFY(has("azs[2].brokers[0].id"));
        QVERIFY(has("azs[0].brokers[0].storage_gib"));
        QCOMPARE(problems.size(), std::size_t{4});
    }
};

RIPARIUM_TEST(LayoutTest)
#include "layout_test.moc"
