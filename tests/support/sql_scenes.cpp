// The scenes of the SQL page.

#include "features/sql/api/sql_row.h"
#include "support/scenes.h"

#include <QAbstractButton>
#include <QComboBox>
#include <QPlainTextEdit>
#include <QStackedWidget>

using namespace Qt::StringLiterals;

namespace support {
namespace {

constexpr const char* sql_scene_query = "SELECT region, WINDOWSTART, SUM(amount) AS total\n"
                                        "  FROM enriched WINDOW TUMBLING (SIZE 1 MINUTE)\n"
                                        "  WHERE region <> 'test' GROUP BY region EMIT CHANGES;";

ui::ClusterContext& sqlScene(WindowFixture& f, const QStringList& path = {u"source"_s, u"ENRICHED"_s}) {
    ui::ClusterContext& cluster = f.openRunning();
    f.session().add_sample_sql();
    cluster.go(u"sql"_s, path);
    settle(f);
    return cluster;
}

void runSqlSceneQuery(WindowFixture& f) {
    f.find<QPlainTextEdit>("sqlEditor")
        ->setPlainText(u"-- Revenue per minute\n"_s + QLatin1StringView(sql_scene_query));
    f.find<QAbstractButton>("sqlRun")->click();
    settle(f);
}

void sqlResultScene(WindowFixture& f, int tab) {
    sqlScene(f);

    const char* regions[] = {R"("Europe")", R"("Asia")", R"("Americas")"};
    for (int i = 0; i < 39; ++i) {
        f.session().sql.rows.push_back(
            {{regions[i % 3], std::to_string(1'795'257'000'000 + i / 3 * 60'000),
              i == 4 ? "null" : std::to_string(400 + i % 3 * 300 + i * i % 170) + ".5"},
             i == 4});
    }

    runSqlSceneQuery(f);
    f.find<QStackedWidget>("sqlOutputViews")->setCurrentIndex(tab);
}

void sqlNoOutputScene(WindowFixture& f) {
    sqlScene(f);
    f.session().sql.diagnostics = {
        .state = "RUNNING", .offset_reset = "latest", .inputs = {{"enriched", 0, 4112, 4112, 0, 4112}}};
    f.find<QComboBox>("sqlStart")->setCurrentIndex(1);
    runSqlSceneQuery(f);
}

void sqlErrorScene(WindowFixture& f) {
    sqlScene(f);
    f.session().sql.results[sql_scene_query].error = {"Column AMOUNT does not exist. Did you mean `amount`?",
                                                      1, 33, "SELECT `amount` FROM enriched;"};
    runSqlSceneQuery(f);
}

void sqlStateScene(WindowFixture& f, const api::SqlRow& row) {
    f.openRunning().go(u"sql"_s);
    f.session().sql.row = row;
    f.session().publish_sql();
}

} // namespace

std::vector<Scene> sqlScenes() {
    using F = WindowFixture;
    using State = api::SqlRow::State;

    return {
        {"sql", [](F& f) { sqlResultScene(f, 0); }},
        {"sql-chart", [](F& f) { sqlResultScene(f, 1); }},
        {"sql-diagnostics", [](F& f) { sqlScene(f, {u"query"_s, u"CTAS_REVENUE_2"_s}); }},
        {"sql-no-output", sqlNoOutputScene},
        {"sql-servers", [](F& f) { sqlScene(f).go(u"sql-servers"_s); }},
        {"sql-error", sqlErrorScene},
        {"sql-not-installed", [](F& f) { sqlStateScene(f, {.download_bytes = 118'000'000}); }},
        {"sql-failed",
         [](F& f) {
             sqlStateScene(
                 f, {.state = State::failed, .problem = "The server exited with status 1.", .servers = 1});
         }},
        {"dialog-sql-clients", [](F& f) { sqlScene(f).run(u"cluster.connect"_s); }},
    };
}

} // namespace support
