// Reading, exporting and producing records that have a registered schema.

#include "api/rows/schema_registry_row.h"
#include "context.h"
#include "serde/record_file.h"
#include "support/test_program.h"
#include "support/window_fixture.h"
#include "ui/core/models/record_text.h"
#include "ui/features/records/editor/payload_edit.h"
#include "ui/features/records/record_detail.h"
#include "ui/features/records/records_tab.h"

#include <QClipboard>
#include <QLabel>
#include <QPlainTextEdit>
#include <QTemporaryFile>

using namespace Qt::StringLiterals;

class RecordsSchemasTest : public QObject {
    Q_OBJECT

    const serde::SchemaSource source{
        .text = R"({"type":"record","name":"R","fields":[{"name":"n","type":"int"}]})"};
    const std::string framed{"\0\0\0\0\7\x0a", 6};

    void showRecord(rig::Context& context, ui::RecordsTab& tab, serde::SchemaLookup::Status status) const {
        tab.show();
        const auto [id, scan] = context.sent<api::ScanRecords>().back();
        QVERIFY(scan.resolve_schemas);
        api::RecordsResponse page = rig::page({rig::record(0, 1, "k", framed)}, true);
        page.schemas = {std::make_shared<serde::ResolvedSchema>(
            serde::SchemaLookup{7, status, {}, "orders-value", 2, source})};
        context.answer(id, page);
    }

private slots:
    void initTestCase() {
        support::WindowFixture settings; // Isolates the settings.
    }
    void init() { QSettings().clear(); }

    void cells_columns_and_copies_have_the_decoded_value() {
        rig::Context context;
        ui::RecordsTab tab(*context.cluster, u"orders"_s);
        tab.viewSettings().addColumn(u"$.n"_s);
        showRecord(context, tab, serde::SchemaLookup::Status::found);
        QCOMPARE(tab.model().index(0, ui::RecordsModel::value).data().toString(), u"{\"n\":5}"_s);
        QCOMPARE(tab.model().index(0, ui::RecordsModel::columns).data().toString(), u"5"_s);
        QVERIFY(rig::button(tab, u"orders-value v2"_s));
        emit tab.findChild<ui::RecordDetail*>()->copyRequested();
        const auto copy =
            serde::parse_json_record(QGuiApplication::clipboard()->text().toStdString()).value();
        QCOMPARE(base::as_text(copy.value_json.value()), "{\"n\":5}");
        QCOMPARE(base::as_text(copy.value.value()), framed);
    }
    void an_unknown_id_is_explained() {
        rig::Context context;
        ui::RecordsTab tab(*context.cluster, u"orders"_s);
        showRecord(context, tab, serde::SchemaLookup::Status::not_found);
        QString words;
        for (const QLabel* label : tab.findChildren<QLabel*>()) words += label->text();
        QVERIFY2(words.contains("The registry has no schema 7"_L1), qPrintable(words));
    }
    void a_decoded_csv_export_imports_as_the_original_bytes() {
        QTemporaryFile file;
        QVERIFY(file.open());
        file.write(ui::recordCsvHeader() +
                   ui::recordAsCsvLine(rig::record(0, 1, "k", framed), {{}, "{\"n\":5}"}));
        file.flush();
        serde::RecordFile reader(file.fileName().toStdString(), serde::RecordFile::Kind::csv, "$.n");
        const serde::RecordDraft record = reader.next().value().value();
        QCOMPARE(base::as_text(record.value.value()), framed);
        QCOMPARE(base::as_text(record.key.value()), "5");
    }
    void the_format_follows_the_subject_unless_the_user_chose_one() {
        using Form = ui::PayloadEdit::Form;
        rig::Context context;
        api::ClusterRow row = context.cluster->bridge().cluster();
        row.features.edit<api::SchemaRegistryRow>().kind = api::SchemaRegistryRow::Kind::confluent;
        row.capabilities.local_cluster = false;
        context.session->next.cluster = row;
        context.drain();
        ui::PayloadEdit edit(context.cluster->bridge(), u"Value"_s, 2);
        const api::SchemaResponse found{{.id = 7}, source};
        const api::Failed absent(base::Error(base::ErrorCategory::not_found, "No such subject."));
        const auto formFor = [&](const QString& subject, const auto& response) {
            edit.setSubject(subject);
            context.answer(context.sent<api::GetSchema>().back().first, response);
            return edit.form();
        };
        edit.setSubject(u"orders-value"_s);
        QVERIFY(!edit.isValid()); // Nothing is sent before the format is known.
        QCOMPARE(formFor(u"orders-value"_s, found), Form::schema);
        QCOMPARE(formFor(u"plain-value"_s, absent), Form::text);
        QCOMPARE(formFor(u"orders-value"_s, found), Form::schema);
        edit.setForm(Form::text);
        QCOMPARE(formFor(u"payments-value"_s, found), Form::schema);
        QCOMPARE(formFor(u"orders-value"_s, found), Form::text);
        edit.setForm(Form::null);
        QCOMPARE(formFor(u"payments-value"_s, found), Form::null);
        edit.field()->insertPlainText(u"{"_s);
        QCOMPARE(edit.form(), Form::schema);

        edit.schemaPicker().choose({u"com.example.Payment"_s, 2});
        formFor(u"other-value"_s,
                api::Failed(base::Error(base::ErrorCategory::network, "Connection refused.")));
        QVERIFY(edit.schemaProblem().endsWith(u"Connection refused."));
        edit.setPayload(std::vector<base::Byte>{'x'}); // A resent record keeps its bytes in any topic.
        QVERIFY(edit.isValid());
        QCOMPARE(formFor(u"payments-value"_s, found), Form::text);
        QCOMPARE(edit.schemaPicker().choice().version, 2);

        formFor(u"plain-value"_s, absent); // An external registry is asked again.
        edit.show();
        const auto lookups = context.sent<api::GetSchema>().size();
        QTRY_VERIFY_WITH_TIMEOUT(context.sent<api::GetSchema>().size() > lookups, 30'000);
    }
    void the_editor_validates_at_the_field_and_encodes() {
        rig::Context context;
        ui::PayloadEdit edit(context.cluster->bridge(), u"Value"_s, 3);
        edit.restore({ui::PayloadEdit::Form::schema, u"{\"n\":true}"_s, {u"orders-value"_s}});
        edit.show();
        QVERIFY(!edit.isValid());
        context.answer(context.sent<api::GetSchema>().at(0).first, api::SchemaResponse{{.id = 7}, source});
        QTRY_VERIFY(edit.schemaProblem().startsWith("$.n"_L1));
        QCOMPARE(edit.field()->extraSelections().at(0).cursor.selectedText(), u"true"_s);
        rig::button(edit, u"Sample"_s)->click();
        QVERIFY(edit.isValid());
        edit.field()->setPlainText(u"{\"n\":5}"_s);
        QCOMPARE(base::as_text(edit.payload().value()), framed);
    }
};

RIPARIUM_TEST(RecordsSchemasTest)
#include "records_schemas_test.moc"
