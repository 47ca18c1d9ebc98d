// The formats that can be read but not written. The CBOR samples are from RFC 8949, section 3.4 and appendix
// A.

#include "platform/decoder_command.h"
#include "samples.h"
#include "serde/editing/editable_payload.h"
#include "serde/files/import_encoder.h"
#include "serde/record_file.h"
#include "serde/record_writer.h"
#include "serde/text_search.h"
#include "support/test_program.h"

#include <QElapsedTimer>
#include <future>

class ReadOnlyFormatsTest : public QObject {
    Q_OBJECT

    using Decoder = serde::Decoder;
    using Format = serde::Format;

    // Both contain {"a":1}.
    static constexpr const char* gzip_json = "1f8b08000000000000ffab564a54b232ac0500afac1b5607000000";
    static constexpr const char* zstd_json = "28b52ffd20073900007b2261223a317d";

    /// Returns the text, or the format and the cause of the failure.
    static std::string shown(const Decoder& decoder, const std::string& payload) {
        const serde::Decoded decoded = decoder.decode(base::as_bytes(payload));
        if (decoded.tried.empty()) return decoded.text;
        return "no " + std::string(name(decoded.tried.front().format)) + ": " + phrase(decoded.tried.front());
    }
    static std::string shown(const char* spec, const std::string& hex) {
        return shown(Decoder::from_spec(spec).value(), samples::bytes(hex.c_str()));
    }
    static Decoder running(const std::string& command_line, platform::DecoderPatience patience = {}) {
        return Decoder(platform::make_decoder_command(command_line, patience));
    }

private slots:
    void a_payload_is_decoded_data() {
        QTest::addColumn<QByteArray>("spec");
        QTest::addColumn<QByteArray>("hex");
        QTest::addColumn<QByteArray>("text");
        const auto row = [](const char* spec, const QByteArray& hex, const char* text) {
            QTest::addRow("%s %s", spec, hex.left(90).constData())
                << QByteArray(spec) << hex << QByteArray(text);
        };

        for (const char* spec : {"auto", "gzip", "json"}) row(spec, gzip_json, R"({"a":1})");
        for (const char* spec : {"auto", "zstd"}) row(spec, zstd_json, R"({"a":1})");
        row("auto", QByteArray(gzip_json).repeated(2), R"({"a":1}{"a":1})");
        row("auto", "28b52ffd200c61000000000000077b2261223a317d", R"({"a":1})"); // With a schema ID.
        row("auto", "28b52ffd200a510000a1646e616d6563416461", R"({"name":"Ada"})");
        row("latin1", "28b52ffd20042100004bf66c6e", "Köln");
        row("int32", "1f8b0800", "529205248");
        row("hex", zstd_json, "0x28b52ffd20073900007b2261223a317d");
        row("gzip", zstd_json, "no gzip: unexpected data at byte 1");
        row("auto", QByteArray(gzip_json).chopped(4), "no gzip: it ends too early");
        row("auto", QByteArray(zstd_json).chopped(2), "no zstd: it ends too early");

        row("cbor", "821bffffffffffffffff3bffffffffffffffff", "[18446744073709551615,-18446744073709551616]");
        row("cbor", "82c249010000000000000000c349010000000000000000",
            "[18446744073709551616,-18446744073709551617]");
        row("cbor", "83c48221196ab3c4822224c4820301", "[273.15,-0.005,1e3]");
        row("cbor", "84f93e00f9c400fa47c35000fb3ff199999999999a", "[1.5,-4,100000,1.1]");
        row("cbor", "82c11a514b67b0c1fb41d452d9ec200000",
            R"(["2013-03-21T20:04:00Z","2013-03-21T20:04:00.500Z"])");
        row("cbor", "bf61617f657374726561646d696e67ff019ff4f6420102ffff",
            R"({"a":"streaming","1":[false,null,"0x0102"]})");
        row("cbor", "d81900", R"({"tag":25,"value":0})");
        row("cbor", "9bffffffffffffffff", "no cbor: it ends too early");
        row("cbor", "61ff", "no cbor: a string is malformed at byte 2");
        row("cbor", QByteArray("81").repeated(65) + "00",
            "no cbor: it is nested too deeply at byte 66 (the limit is 64 levels)");

        row("auto", "a1646e616d6563416461", R"({"name":"Ada"})");
        row("auto", "d9d9f7820102", "[1,2]");
        row("auto", "8201020304", R"({"1":2,"3":4})"); // MessagePack, although it starts like a CBOR array.
        row("auto", "a1616101", "no text: it is not valid UTF-8 at byte 1"); // It could be a number.

        row("windows-1252", "80", "€");
        row("UTF-16LE", "7b007d00", "{}");
        row("shift_jis", "93fa967b", "日本");
        row("shift_jis", "93", "no encoding: it is not text in shift_jis");

        row("protobuf", "089601120268691a0208011a020802", R"({"1":150,"2":"hi","3":[{"1":1},{"1":2}]})");
        row("protobuf", "0d0000c03f130801141a00",
            R"({"1":{"fixed32":1069547520,"float":1.5},"2":{"1":1},"3":""})");
        row("protobuf", "0a0c0a0a30313233343536373839", R"({"1":{"1":"0123456789"}})");
        row("protobuf", "000000000702020801", R"({"1":1})"); // With a schema ID and a message index.
        row("protobuf", "0a05", "no protobuf-raw: it ends too early");
    }
    void a_payload_is_decoded() {
        QFETCH(const QByteArray, spec);
        QFETCH(const QByteArray, hex);
        QFETCH(const QByteArray, text);
        QCOMPARE(shown(spec.constData(), hex.toStdString()), text.toStdString());
    }
    void a_compression_bomb_is_refused() {
        const QByteArray frame = "28b52ffda0801a06005400001061610100fbff39c002020010610200106103d40061";
        QCOMPARE(shown("auto", frame.toStdString()), std::string(400'000, 'a'));
        QCOMPARE(shown("auto", frame.repeated(42).toStdString()),
                 std::string("no zstd: it expands to more than 16 MiB"));
    }
    void a_spec_has_neither_a_command_line_nor_a_path_for_icu() {
        for (const char* spec : {"command:true", "encoding", "latin1:x", "../latin1", "protobuf:"})
            QVERIFY2(!Decoder::from_spec(spec), spec);
    }
    void the_bytes_survive_an_editor_and_an_export() {
        const std::pair<Decoder, const char*> cases[] = {{{}, gzip_json},
                                                         {{}, "28b52ffd200c61000000000000077b2261223a317d"},
                                                         {{}, "28b52ffd20031900007b7d0a"},
                                                         {Decoder(Format::cbor), "f6"},
                                                         {Decoder(Format::protobuf_raw), "0000000007000801"},
                                                         {Decoder::from_spec("latin1").value(), "4bf66c6e"},
                                                         {Decoder::from_spec("latin1").value(), "416461"},
                                                         {running("cat"), "416461"}};

        for (const auto& [decoder, hex] : cases) {
            const std::string payload = samples::bytes(hex);
            const serde::EditablePayload editable = serde::make_editable(base::as_bytes(payload), decoder);
            QCOMPARE(editable.text, std::string(hex));
            VERIFY_CONTAINS(editable.notice, "can be read but not written");

            std::string line;
            const serde::RecordFields record{.value = base::as_bytes(payload)};
            serde::RecordWriter().append(line, record, {.value = decoder.decode(*record.value)});
            const QTemporaryDir folder;
            serde::RecordFile file(samples::write(folder, "export.jsonl", line));
            serde::RecordDraft imported;
            QVERIFY(file.next(imported).value());
            QVERIFY2(serde::ImportEncoder({}, {}).encode(imported), line.c_str());
            QCOMPARE(std::string(base::as_text(imported.value.value())), payload);
        }
    }
    void one_process_answers_all_threads() {
        const Decoder counter = running("while read line; do echo [$((n += 1))]; done");
        const auto decode_many = [&] {
            for (int i = 0; i < 100; ++i) shown(counter, "x");
        };
        auto other = std::async(std::launch::async, decode_many);
        decode_many();
        other.get();

        QCOMPARE(shown(counter, "x"), std::string("[201]"));
        QVERIFY(counter.decode(base::as_bytes("x")).tree());
    }
    void a_payload_can_be_larger_than_the_pipes() {
        QCOMPARE(shown(running("cat"), std::string(3 << 20, '\0')), std::string(4 << 20, 'A'));
    }
    void an_empty_answer_fails_only_its_record() {
        const Decoder decoder = running("read line; echo; cat");
        VERIFY_CONTAINS(shown(decoder, "Ada"), "answered with an empty line");
        QCOMPARE(shown(decoder, "Ada"), std::string("QWRh"));
    }
    void a_broken_command_names_the_cause() {
        VERIFY_CONTAINS(shown(running("riparium-no-such-program"), "x"), "exited with code 127");
        VERIFY_CONTAINS(shown(running("echo a >&2; echo Oops >&2; exit 3"), "x"), "code 3 (Oops)");
        VERIFY_CONTAINS(shown(running("read line; printf '{\\n}\\n'; cat"), "x"), "more than one line");
        VERIFY_CONTAINS(shown(running(""), "x"), "no decoder command is saved");
    }
    void a_hung_command_is_waited_for_once() {
        const Decoder decoder = running("sleep 600", {.longest_wait = std::chrono::milliseconds(200)});
        QElapsedTimer timer;
        timer.start();
        for (int i = 0; i < 1000; ++i) VERIFY_CONTAINS(shown(decoder, "x"), "is too slow");
        QCOMPARE_LT(timer.elapsed(), 20'000);
    }
    void a_search_reports_readable_payloads_that_the_command_did_not_decode() {
        const Decoder broken = running("exit 1");
        for (const serde::RecordFields& record : {serde::RecordFields{.key = base::as_bytes("secret")},
                                                  serde::RecordFields{.value = base::as_bytes("secret")}}) {
            std::optional<serde::Decoded> undecodable;
            QVERIFY(!serde::TextSearch("Ada", broken, broken).matches(record, &undecodable));
            QVERIFY(undecodable);
        }
    }
    void the_spec_runs_the_saved_command() {
        const QTemporaryDir folder;
        const QByteArray before = qgetenv("XDG_CONFIG_HOME");
        qputenv("XDG_CONFIG_HOME", folder.path().toUtf8());
        serde::set_decoder_command_source(platform::open_saved_decoder_command);
        const auto restore = qScopeGuard([&] {
            qputenv("XDG_CONFIG_HOME", before);
            serde::set_decoder_command_source(nullptr);
        });

        QVERIFY(platform::save_decoder_command("while read line; do echo $((n += 1)); done"));
        const Decoder first = Decoder::from_spec("command").value();
        QCOMPARE(shown(first, "x"), std::string("1"));
        QCOMPARE(shown("command", "00"), std::string("2"));

        QVERIFY(platform::save_decoder_command("cat"));
        QCOMPARE(shown("command", "00"), std::string("AA=="));
    }
};

RIPARIUM_TEST(ReadOnlyFormatsTest)
#include "read_only_formats_test.moc"
