#include "ui/topics/records/format_text.h"

#include "ui/core/models/record_text.h"
#include "ui/core/style/format.h"
#include "ui/topics/schemas/schema_text.h"

#include <QCoreApplication>
#include <QStringList>

namespace ui {
namespace {

struct FormatText {
    Q_DECLARE_TR_FUNCTIONS(ui::FormatText)
};

using serde::Format;

QString missingSchemaText(const serde::Decoded& decoded) {
    using Status = serde::SchemaLookup::Status;
    if (decoded.frame->framing == serde::Framing::avro_single_object)
        return FormatText::tr("An Avro single object needs the schema file that it was written with.");

    const QString id = qt(serde::schema_id_text(decoded.frame->id));
    if (!decoded.schema)
        return FormatText::tr("The data starts like a record of schema %1, which was not looked up.").arg(id);
    if (decoded.schema->status == Status::not_found) {
        return FormatText::tr(
                   "The registry has no schema %1. It was deleted, or the producer uses another registry.")
            .arg(id);
    }
    return FormatText::tr("Schema %1 is not available: %2").arg(id, qt(decoded.schema->error));
}

/// A longer record is checked only this far, because each visible row is checked.
constexpr std::size_t maxCheckedTextBytes = 16 << 10;

/// Why a deserializer that expects a registered schema of this type would fail. Empty if it would not.
QString schemaMismatchText(base::Bytes bytes, std::optional<base::Bytes> header, serde::SchemaType expected,
                           const serde::SchemaCache& schemas, serde::RecordPart part) {
    using Status = serde::SchemaLookup::Status;

    const auto frame = serde::parse_frame(bytes, header);
    if (!frame || frame->framing == serde::Framing::avro_single_object) {
        const serde::Decoded decoded = serde::Decoder(Format::json).decode(bytes, maxCheckedTextBytes);
        const bool isJson = !decoded.conversion && decoded.tree();
        return isJson ? ui::FormatText::tr("It is plain JSON without a schema ID.")
                      : ui::FormatText::tr("It has no schema ID.");
    }

    const serde::ResolvedSchemaPtr found = schemas.find(frame->id, part);
    const QString id = qt(serde::schema_id_text(frame->id));
    if (found && (found->status == Status::not_found || found->status == Status::no_registry))
        return ui::FormatText::tr("The registry has no schema %1.").arg(id);
    if (!found || !found->schema) return {};

    if (found->source.type != expected)
        return ui::FormatText::tr("Its schema %1 is %2.").arg(id, schemaTypeTitle(found->source.type));
    return decodeFailureText(serde::decode_frame(*frame, *found->schema, maxCheckedTextBytes));
}

} // namespace

QString mismatchText(const RecordDecoder& decoder, const api::Record& record, serde::RecordPart part) {
    const bool isKey = part == serde::RecordPart::key;
    const auto& payload = isKey ? record.key : record.value;
    if (!payload || !record.control.empty()) return {};

    QString expected, reason;
    if (const auto& subject = isKey ? decoder.keySubject : decoder.valueSubject) {
        expected = QStringLiteral("%1 (%2)").arg(qt(subject->name), schemaTypeTitle(subject->type));
        reason = schemaMismatchText(payload->bytes(), serde::find_schema_header(record.headers, part),
                                    subject->type, *decoder.schemas, part);
    } else if (const Format chosen = (isKey ? decoder.keys : decoder.values).format();
               chosen != Format::automatic) {
        expected = FormatText::tr("the chosen format");
        reason = decodeFailureText(decoder.decode(record, part, maxCheckedTextBytes));
    }

    if (reason.isEmpty()) return {};
    return (isKey ? FormatText::tr("The key does not match %1. %2")
                  : FormatText::tr("The value does not match %1. %2"))
        .arg(expected, reason);
}

QString formatName(Format format) {
    switch (format) {
    case Format::automatic:
        return FormatText::tr("Automatic");
    case Format::text:
        return FormatText::tr("Text");
    case Format::json:
        return QStringLiteral("JSON");
    case Format::hex:
        return FormatText::tr("Hex");
    case Format::uuid:
        return QStringLiteral("UUID");
    case Format::int8:
        return FormatText::tr("Integer, 8 bits");
    case Format::int16:
        return FormatText::tr("Integer, 16 bits");
    case Format::int32:
        return FormatText::tr("Integer, 32 bits");
    case Format::int64:
        return FormatText::tr("Integer, 64 bits");
    case Format::float32:
        return FormatText::tr("Float, 32 bits");
    case Format::float64:
        return FormatText::tr("Double, 64 bits");
    case Format::int16_le:
        return FormatText::tr("Integer, 16 bits, little-endian");
    case Format::int32_le:
        return FormatText::tr("Integer, 32 bits, little-endian");
    case Format::int64_le:
        return FormatText::tr("Integer, 64 bits, little-endian");
    case Format::float32_le:
        return FormatText::tr("Float, 32 bits, little-endian");
    case Format::float64_le:
        return FormatText::tr("Double, 64 bits, little-endian");
    case Format::message_pack:
        return QStringLiteral("MessagePack");
    case Format::avro:
        return QStringLiteral("Avro");
    case Format::protobuf:
        return QStringLiteral("Protobuf");
    case Format::cbor:
        return QStringLiteral("CBOR");
    case Format::protobuf_raw:
        return FormatText::tr("Protobuf without a schema");
    case Format::gzip:
    case Format::zstd:
        return qt(name(format));
    case Format::encoding:
        return FormatText::tr("Text in another encoding");
    case Format::command:
        return FormatText::tr("Decoder command");
    }
    return {};
}

QString problemMessage(const serde::Problem& problem) {
    using Why = serde::Problem::Why;
    const QString place = QString::number(problem.at + 1);

    switch (problem.why) {
    case Why::empty:
        return FormatText::tr("The text is empty.");
    case Why::unexpected:
        return FormatText::tr("Unexpected character at byte %1.").arg(place);
    case Why::truncated:
        return FormatText::tr("Unexpected end of data.");
    case Why::bad_string:
        return FormatText::tr("A string is malformed at byte %1.").arg(place);
    case Why::bad_number:
        return FormatText::tr("A number is malformed at byte %1.").arg(place);
    case Why::too_deep:
        return FormatText::tr("The nesting is too deep to display (at byte %1).").arg(place);
    case Why::too_many_values:
        return FormatText::tr("There are too many values to display.");
    case Why::trailing:
        return FormatText::tr("Trailing data at byte %1.").arg(place);
    case Why::not_text:
        return FormatText::tr("Invalid UTF-8 at byte %1.").arg(place);
    case Why::wrong_size:
        return FormatText::tr("The size does not match the format.");
    case Why::no_schema:
        return FormatText::tr("The schema is unknown.");
    }
    return {};
}

QString problemMessage(const serde::FilterProblem& problem) {
    using Why = serde::FilterProblem::Why;

    QString what;
    switch (problem.why) {
    case Why::value_missing:
        what = FormatText::tr("a value is missing, such as $.total, \"text\" or 10.");
        break;
    case Why::unknown_word:
        what = FormatText::tr(
            "unknown name. Quote text, or use $, key, headers, partition, offset, timestamp or size.");
        break;
    case Why::bad_path:
        what = FormatText::tr("a path must continue with .name, [0] or [*].");
        break;
    case Why::open_quote:
        what = FormatText::tr("unterminated string.");
        break;
    case Why::open_parenthesis:
        what = FormatText::tr("a parenthesis is not closed.");
        break;
    case Why::unexpected:
        what = FormatText::tr("&& or || is missing.");
        break;
    case Why::too_deep:
        what = FormatText::tr("a filter can have at most 50 levels, 4,000 parts and 16 regular expressions.");
        break;
    case Why::bad_number:
        what = FormatText::tr("invalid number; put text in quotes.");
        break;
    case Why::needs_integer:
        what = FormatText::tr("a partition, an offset or a size is a whole number, as in offset >= 100.");
        break;
    case Why::needs_time:
        what = FormatText::tr("expected a time, such as \"2026-05-04 10:30\", 2026-05-04T10:30Z or now-1h.");
        break;
    case Why::needs_equality:
        what = FormatText::tr("null, true and false can only be compared with == or !=.");
        break;
    case Why::bad_regex:
        what = FormatText::tr("expected a short regular expression such as /^R-[0-9]+$/, without lookaround "
                              "or backreferences.");
        break;
    case Why::needs_type:
        what = FormatText::tr(
            "compare typeof() with the name of a type, such as \"string\", \"number\" or \"missing\".");
        break;
    case Why::needs_field:
        what = FormatText::tr("a condition needs a field without quotes, such as $.status or key.");
        break;
    }

    return FormatText::tr("Filter, character %1: %2").arg(problem.at + 1).arg(what);
}

QString problemMessage(const serde::FilterMismatch& mismatch) {
    if (mismatch.found == serde::ValueKind::missing) {
        return FormatText::tr("No record that was read has a value for %1. Check the spelling, and the "
                              "format of the key or value.")
            .arg(qt(mismatch.field));
    }

    const QString fix = mismatch.found == serde::ValueKind::structure
                            ? FormatText::tr("Select a part of it with .name or [*], or search it with ~.")
                            : FormatText::tr("Compare it with a value of that type.");
    return FormatText::tr("%1 cannot be compared with %2: it has values such as %3. %4")
        .arg(qt(mismatch.field), qt(mismatch.compared_with), qt(mismatch.example), fix);
}

QString frameText(const serde::FrameInfo& frame) {
    const QString id = qt(serde::schema_id_text(frame.id));
    switch (frame.framing) {
    case serde::Framing::confluent:
        return FormatText::tr("Confluent framing · ID %1").arg(id);
    case serde::Framing::confluent_header:
        return FormatText::tr("Confluent header · ID %1").arg(id);
    case serde::Framing::glue:
        return FormatText::tr("AWS Glue framing · ID %1").arg(id) +
               QLatin1StringView(frame.compressed ? " (zlib)" : "");
    case serde::Framing::avro_single_object:
        return FormatText::tr("Avro single object · fingerprint %1")
            .arg(qulonglong{frame.fingerprint}, 16, 16, QLatin1Char('0'));
    }
    return {};
}

QString undecodableText(const api::RecordsResponse& page) {
    return FormatText::tr("Records that could not be decoded and may match: %1. %2")
        .arg(format::number(page.undecodable), qt(page.undecodable_reason));
}

QString openTransactionText() {
    return FormatText::tr("A transaction is open. Records from its start on are left out until it ends.");
}

QString decodeFailureText(const serde::Decoded& decoded) {
    QStringList lines;
    for (const serde::Decoded::FailedAttempt& tried : decoded.tried) {
        if (!tried.detail.empty()) {
            lines << FormatText::tr("Cannot decode: %1.").arg(qt(tried.detail));
        } else if (tried.problem.why != serde::Problem::Why::no_schema) {
            lines
                << FormatText::tr("Not %1: %2").arg(formatName(tried.format), problemMessage(tried.problem));
        } else if (decoded.frame) {
            lines << missingSchemaText(decoded);
        }
    }
    return lines.join(u'\n');
}

QString decodedCell(const serde::Decoded& decoded, base::Bytes bytes, std::size_t limit) {
    if (decoded.format == Format::hex && !bytes.empty())
        return hexText(bytes, std::min<std::size_t>(limit, 48));
    const QString text = cellText(base::as_bytes(serde::readable_json(decoded.text)), limit);
    return decoded.cut && !text.endsWith(u'…') ? text + u'…' : text;
}

} // namespace ui
