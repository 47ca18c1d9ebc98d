// The variables and formats of record templates, and how they are stored in a document.

#include "serde/document/document_edit.h"
#include "serde/templates/template_renderer.h"
#include "serde/templates/template_section.h"
#include "support/test_program.h"

#include <set>

namespace {

/// Returns the value of record 7, or the error.
std::string rendered_value(const std::string& text, const std::string& format = "text",
                           std::uint64_t seed = 1) {
    const auto renderer = serde::TemplateRenderer::compile({.value = {text, format}});
    if (!renderer) return serde::describe(renderer.error().cause);

    base::Rng rng(seed);
    return std::string(base::as_text(*renderer->render({7, 1'700'000'000'045, rng})->value));
}

} // namespace

class TemplatesTest : public QObject {
    Q_OBJECT
private slots:
    void variables_are_replaced() {
        QCOMPARE(rendered_value("{{sequence}} {{ sequence 0100 }} {{{sequence}}}"), "7 0106 {7}");
        QCOMPARE(rendered_value("[INFO] {{now}} {{now +1d date}}"),
                 "[INFO] 2023-11-14T22:13:20.045Z 2023-11-15");
        QCOMPARE(rendered_value("{{now epoch_ms -45ms}} {{now epoch_s}}"), "1700000000000 1700000000");
        QCOMPARE(rendered_value("{{sequence}}", "int16"), std::string("\0\7", 2));
    }

    void random_values_cover_their_range_and_follow_the_seed() {
        std::set<std::string> seen;
        for (std::uint64_t seed = 0; seed < 50; ++seed)
            seen.insert(rendered_value("{{random -0.1 0.1}}", "text", seed));
        QCOMPARE(seen, (std::set<std::string>{"-0.1", "0.0", "0.1"}));

        QCOMPARE(rendered_value("{{uuid}}", "text", 2), rendered_value("{{uuid}}", "text", 2));
        QCOMPARE_NE(rendered_value("{{uuid}}", "text", 2), rendered_value("{{uuid}}", "text", 3));
    }

    void json_is_quoted_by_position() {
        const std::string text =
            "[{{choice \"a\\\"}}\" as x}},\"\\\"{{x}}\",{{choice 1}},{{choice {\"b\":{}}}}]";
        const std::string expected = "[\"a\\\"}}\",\"\\\"a\\\"}}\",1,{\"b\":{}}]";
        QCOMPARE(rendered_value(text), expected);
        QCOMPARE(rendered_value("[9.{{random 05 05}},1{{sequence 001}}]"), "[9.05,1007]");
        QCOMPARE(rendered_value("{{choice a}}", "json"), "\"a\"");
    }

    void escaped_text_is_unchanged() {
        for (const char* text : {"{{uuid}}", "{{{", "{{{{braces}}", "\\{{ }}"})
            QCOMPARE(rendered_value(serde::escape_template_text(text)), text);
    }

    void an_error_has_its_position() {
        QCOMPARE(rendered_value("a\n {{uid}}"),
                 "line 2, column 2: unknown variable \"uid\". Did you mean uuid?");
        for (const char* text : {"{{", "{{}}", "{{uuid}", "{{uuid 1}}", "{{choice}}", "{{random 2 1}}",
                                 "{{random 0 9223372036854775807}}", "{{now 5m}}", "{{uuid as now}}"})
            QVERIFY2(rendered_value(text).starts_with("line 1, column 1: "), text);
    }

    void every_kind_of_part_survives_a_document() {
        const serde::RecordTemplate record{.name = "true",
                                           .topic = "t",
                                           .partition = 2,
                                           .key = {.subject = "k", .version = 3, .is_sample = true},
                                           .value = {"{\"name\": \"Nguyễn\"}\n"},
                                           .headers = {{"a", {}},
                                                       {"a", {""}},
                                                       {"a", {"%TAG%"}},
                                                       {"b", {"00ff", "hex"}},
                                                       {"c", {"{\"n\": {{sequence}}}"}}}};

        for (const char* text : {"{}", "{\"templates\": []}", "name: a", "templates: []\r\nname: a\r\n"}) {
            const auto edited =
                serde::edit_document_list(text, {"templates", 0, serde::template_node(record)});
            QVERIFY2(edited, text);
            QCOMPARE(serde::parse_template_section(*edited, "file").value(), std::vector{record});
        }
    }

    void an_edit_keeps_comments_and_never_breaks_an_alias() {
        const std::string before = "# shop\ntemplates:\n";
        const std::string after = "\n# second\n- {name: b, value: &v y}\nname: *v # last\n";
        const std::string text = before + "- name: a\n  value: |\n    # x\n" + after;

        QCOMPARE(serde::edit_document_list(text, {"templates", 0, std::nullopt}).value(), before + after);
        QVERIFY(!serde::edit_document_list(text, {"templates", 1, std::nullopt}));
    }

    void the_first_and_the_last_item_keep_the_comments_of_their_list() {
        const serde::ListEdit add{"templates", 0, serde::template_node({.name = "a"})};
        const serde::ListEdit remove{"templates", 0, std::nullopt};
        const std::string empty = "templates: [] # ours\n  # - name: old\nname: shop\n";

        const std::string filled = serde::edit_document_list(empty, add).value();
        QCOMPARE(serde::edit_document_list(filled, remove).value(), empty);
        QCOMPARE(serde::edit_document_list("templates: # ours\n-\n  name: a\n", remove).value(),
                 "templates: [] # ours\n");
        QVERIFY(!serde::edit_document_list("templates: [{name: a}] # ours\n", remove));
    }
    void several_items_are_edited_at_once_and_the_other_comments_stay() {
        const auto edit = [](std::size_t index, const char* name) {
            serde::DocumentNode item{.kind = serde::DocumentNode::Kind::map};
            item.add("name", serde::DocumentNode::Kind::string, name);
            return serde::ListEdit{"templates", index, item};
        };
        const auto removal = [](std::size_t index) { return serde::ListEdit{"templates", index, {}}; };
        const std::string text = "templates:\n- name: a\n- name: b # ours\n- name: c\nversion: 1\n";

        QCOMPARE(
            serde::edit_document_items(text, {edit(3, "d"), edit(2, "x"), removal(0), edit(3, "e")}).value(),
            "templates:\n- name: b # ours\n- name: x\n- name: d\n- name: e\nversion: 1\n");
        QCOMPARE(serde::edit_document_items(text, {removal(0), removal(1), removal(2)}).value(),
                 "templates: []\nversion: 1\n");
    }
};

RIPARIUM_TEST(TemplatesTest)
#include "templates_test.moc"
