#ifndef Q_MOC_RUN
#include "api/documents/resource_diff.h"
#include "features/sql/api/sql_commands.h"
#include "features/sql/api/sql_completion.h"
#include "features/sql/api/sql_settings.h"
#include "features/sql/client/script_plan.h"

#include <random>
#endif
#include "support/test_program.h"

namespace {

sql::ServerState shop_state() {
    sql::ServerState state;
    state.catalog.sources = {{.name = "BIG",
                              .topic = "BIG",
                              .columns = {{"N"}},
                              .statement = "CREATE STREAM big AS SELECT n FROM web EMIT CHANGES;"},
                             {.name = "WEB",
                              .topic = "web",
                              .columns = {{"N"}, {"note"}},
                              .statement = "CREATE STREAM web WITH (KAFKA_TOPIC='web');"}};
    state.catalog.queries = {{"INSERTQUERY_2", "INSERT INTO big SELECT 1 FROM web;"}};

    return state;
}

const std::string shop_script =
    "define t = 'web'; create stream if not exists `WEB` with (kafka_topic = '${t}');\n"
    "create stream BIG as -- all\n select N from WEB; insert into big select 1 from web;\n";

base::Result<sql::Declarations> declarations_of(const std::string& script) {
    return api::sql_declarations({.sql = std::vector<api::SqlScriptSpec>{{script, "a.sql"}}});
}

/// Each step is a sign, and its note or else its statement.
QByteArray planned(const sql::ServerState& state, const std::string& script, bool prune = false) {
    std::string text;
    for (const auto& step : sql::plan_scripts(state, declarations_of(script).value(), prune)) {
        text += "+~-?!"[static_cast<int>(step.change.action)] +
                (step.change.note.empty() ? step.command.statement : step.change.note);
    }
    return QByteArray::fromStdString(text);
}

/// The cursor is at the |.
QByteArray completed(std::string script) {
    const std::size_t cursor = script.find('|');
    QByteArrayList texts;
    for (const auto& it :
         api::complete_sql(script.erase(cursor, 1), cursor, shop_state().catalog, {"a-b"}).candidates)
        texts << it.text.c_str();
    return texts.join(' ');
}

} // namespace

class SqlScriptTest : public QObject {
    Q_OBJECT

private slots:
    void a_script_is_destructive_unless_each_statement_is_known_to_be_safe() {
        const api::ExecuteSql safe{"CREATE STREAM a (x INT); INSERT INTO a VALUES (1); PAUSE q;"};
        QCOMPARE(safe.impact().effect, api::Effect::changes);

        const api::ExecuteSql script{"DEFINE s='a'; DROP STREAM ${s}; CREATE OR REPLACE STREAM b (x INT); "
                                     "INSERT INTO c SELECT * FROM b; TRUNCATE d;"};
        QCOMPARE(script.impact().names, (std::vector<std::string>{"A", "B", "C", ""}));
    }

    void semicolons_in_quotes_and_comments_do_not_split() {
        const auto parts = api::split_sql(";-- a;\nSELECT 'é'';', `;` /*;*/; SHOW\n x -- end");
        QCOMPARE(parts.size(), 2U);
        QVERIFY(parts[0].terminated);
        QVERIFY(!parts[1].terminated);
        QCOMPARE(parts[1].text, "SHOW\n x");
        QCOMPARE(parts[1].position_of({"", 1, 3}), (api::SqlPosition{2, 29}));
        QCOMPARE(parts[1].position_of({"", 2, 2}), (api::SqlPosition{3, 2}));
        QCOMPARE(api::split_sql("A; /* B;").size(), 2U);
    }

    void only_known_reading_statements_count_as_harmless() {
        QVERIFY(!api::sql_may_write("/* drop */ select 1 from a; list streams; print t; set 'a'='b'"));
        for (const char* text :
             {"show streams; drop stream a", "pause all", "${x}", "`SHOW`", "insert into a"})
            QVERIFY2(api::sql_may_write(text), text);
        QVERIFY(!api::ExpandedSql::of("SHOW ${x};", {{"x", "STREAMS; DROP STREAM a"}}));
        QVERIFY(!api::ExpandedSql::of("/* ${x} */ SHOW STREAMS;", {{"x", "*/ DROP STREAM a; --"}}));
    }

    void a_carriage_return_cannot_hide_a_statement() {
        const std::string rest = "'\n; DROP STREAM a DELETE TOPIC; --\r' --\r\n;";
        QCOMPARE(api::ExpandedSql::of("SHOW STREAMS --\r" + rest, {})->text(), "SHOW STREAMS --\n" + rest);
    }

    void names_survive_quoting() {
        QCOMPARE(api::quote_sql_name("2ND_TRY"), "2ND_TRY");
        for (const char* name : {"lower", "A B", "A`B", "IF", "12", "É"})
            QCOMPARE(api::sql_target("drop table if exists " + api::quote_sql_name(name)), name);
    }

    void names_and_spaces_outside_ascii_are_read_as_the_server_does() {
        QCOMPARE(api::sql_target("\uFEFFdrop\u00A0stream đơn_hàng@straße;"), "ĐƠN_HÀNG@STRASSE");
        QVERIFY(declarations_of("CREATE STREAM bán; CREATE STREAM bàn;"));
        sql::ServerState state;
        state.catalog.sources = {{.name = "CAFÉ", .statement = "CREATE STREAM café;"}};
        VERIFY_NOT_CONTAINS(planned(state, "CREATE STREAM c AS SELECT * FROM café;", true), "DROP");
    }

    void completion_follows_the_clause_and_the_alias() {
        QCOMPARE(completed("show tables; sel|"), "SELECT");
        QCOMPARE(completed("select * from |"), "BIG WEB");
        QCOMPARE(completed("select w.| from big b join web as w"), "N `note`");
        QCOMPARE(completed("select * from web; select no| from big"), "NOT");
        QCOMPARE(completed("terminate i|"), "INSERTQUERY_2");
        QCOMPARE(completed("print 'a-|"), "'a-b'");
        QCOMPARE(completed("select 'n|"), "");
    }

    void random_text_splits_into_parts_that_do_not_split_again() {
        const char* pieces[] = {"'",
                                "`",
                                ";",
                                "--",
                                "/*",
                                "*/",
                                "\n",
                                "${x}",
                                "${",
                                "1e",
                                ".",
                                "\xC3",
                                "\xEF\xBB\xBF",
                                "set ",
                                "create stream "};

        std::mt19937 random(1);
        for (int round = 0; round < 1000; ++round) {
            std::string text;
            for (int i = 0; i < 6; ++i) text += pieces[random() % std::size(pieces)];
            for (const api::SqlStatement& part : api::split_sql(text)) {
                QCOMPARE(api::sql_offset_at(text, part.start), part.offset);
                QCOMPARE_LE(api::split_sql(part.text).size(), 1);
            }

            QCOMPARE_LE(api::complete_sql(text, 3, {}).offset, 3);
            const auto declared = declarations_of(text);
            QVERIFY(declared || declared.error().detail.starts_with("a.sql:"));
        }
    }

    void another_spelling_and_a_dump_plan_nothing() {
        QCOMPARE(planned(shop_state(), shop_script, true), "");
        std::string dump;
        for (const auto& script : sql::scripts_of(shop_state())) dump += script.text;
        VERIFY_STARTS_WITH(dump, "CREATE STREAM web");
        QCOMPARE(planned(shop_state(), dump, true), "");
        QCOMPARE(planned({}, dump).count('+'), 3);
    }

    void a_dumped_schema_id_is_refused_until_the_user_has_checked_it() {
        sql::ServerState state;
        auto& source = state.catalog.sources.emplace_back();
        source.name = "A";
        source.statement = "CREATE STREAM a WITH (kafka_topic='a', key_schema_id=3, VALUE_SCHEMA_ID=7);";
        const std::string dump = sql::scripts_of(state).at(0).text;
        VERIFY_STARTS_WITH(planned({}, dump), "!a.sql:1:1: KEY_SCHEMA_ID = 3, VALUE_SCHEMA_ID = 7 ");
        QCOMPARE(planned(state, dump), "");
        VERIFY_STARTS_WITH(planned({}, source.statement), '+');
    }

    void a_changed_statement_is_reported_and_never_runs_beside_the_old_one() {
        auto state = shop_state();
        const std::string replace = "CREATE OR REPLACE STREAM big AS SELECT 2 FROM web;";
        const std::string insert = "INSERT INTO big SELECT 2 FROM web;";

        const QByteArray steps = planned(state, replace + '\n' + insert);
        VERIFY_STARTS_WITH(steps, '~' + replace + "!a.sql:2:1: ");
        VERIFY_ENDS_WITH(steps, "TERMINATE INSERTQUERY_2;");
        QCOMPARE(planned(state, insert + shop_script).toStdString(), '+' + insert);

        state.catalog.rewrites_statements = true;
        QCOMPARE(planned(state, replace + insert), "");
    }

    void a_row_runs_once_and_is_never_skipped_silently() {
        using State = api::ApplyLogEntry::State;
        auto state = shop_state();
        const std::string one = "INSERT INTO web VALUES (1);", two = "INSERT INTO web VALUES (2);";
        state.log.record_counts["web"] = 9;

        const auto skip = sql::plan_scripts(state, declarations_of(shop_script + one).value(), false).at(0);
        VERIFY_EMPTY(skip.command.statement);
        QCOMPARE(skip.change.fields.at(1).after, "INSERT INTO WEB VALUES (1)");

        api::ApplyLogEntry& entry = state.log.entries["web"][skip.log_entries.at(0).key] =
            skip.log_entries[0];
        QCOMPARE(planned(state, shop_script + two + one + one).toStdString(), '+' + two + '+' + one);

        entry.state = State::started;
        VERIFY_CONTAINS(planned(state, shop_script + one), "Another apply");

        entry.state = State::abandoned;
        QCOMPARE(planned(state, shop_script + one), "~");

        entry.records = 9;
        QCOMPARE(planned(state, shop_script + one).toStdString(), '+' + one);
    }

    void pruning_drops_readers_first_and_spares_inputs_and_topics() {
        QCOMPARE(planned(shop_state(), "", true),
                 "-TERMINATE INSERTQUERY_2;-DROP STREAM BIG;-DROP STREAM WEB;");
        VERIFY_NOT_CONTAINS(planned(shop_state(), "CREATE STREAM c AS SELECT * FROM big;", true), "DROP");
        using Topics = std::vector<api::TopicSpec>;
        const auto changes = api::plan_changes({Topics{{"BIG"}, {"old"}}},
                                               {.topics = Topics(), .retained_topics = {"BIG"}}, true);
        QCOMPARE(changes.size(), 1);
        QCOMPARE(changes[0].name, "old");
    }

    void a_document_cannot_start_a_connector() {
        for (const char* text : {"create source connector c with ('a'='b');", "CREATE /**/ SINK CONNECTOR c;",
                                 "DEFINE x = 'SINK CONNECTOR'; CREATE ${x} c WITH ('a'='b');"}) {
            FOR_CASE(text, VERIFY_CONTAINS(declarations_of(text).error().detail, "needs an approval"));
        }
        QVERIFY(declarations_of("CREATE SOURCE STREAM connector;"));
        QCOMPARE(api::sql_target("DROP CONNECTOR IF EXISTS `a-b`;"), "a-b");
    }

    void the_processing_log_is_neither_dumped_nor_pruned() {
        sql::ServerState state;
        state.catalog.sources.emplace_back().name = "KSQL_PROCESSING_LOG";
        QCOMPARE(planned(state, "", true), "-DROP STREAM KSQL_PROCESSING_LOG;");
        state.catalog.sources[0].topic = "_confluent-ksql-default_ksql_processing_log";
        QCOMPARE(planned(state, "", true), "");
        VERIFY_EMPTY(sql::scripts_of(state));
    }

    void a_document_cannot_drop_or_grow_without_limit() {
        VERIFY_STARTS_WITH(declarations_of("\n DROP STREAM a DELETE TOPIC;").error().detail, "a.sql:2:2: ");
        QVERIFY(!declarations_of("CREATE STREAM a; CREATE TABLE A;"));
        std::string doubling = "DEFINE x = 'x';";
        for (int i = 0; i < 60; ++i) doubling += "DEFINE x = '${x}${x}';";
        QVERIFY(!declarations_of(doubling));
    }
};

RIPARIUM_TEST(SqlScriptTest)
#include "script_test.moc"
