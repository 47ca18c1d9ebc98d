// Riparium's side of avro_slow_test.py. Each line of input is one command, and its words are separated by
// tabs.

#include "base/text.h"
#include "serde/avro/avro_schema.h"
#include "serde/avro/scalars.h"
#include "serde/byte_reader.h"
#include "serde/json_writer.h"

#include <iostream>

namespace {

std::string reads(const serde::Schema& reader, const serde::Schema& writer) {
    return reader.check_reads(writer, serde::Direction::backward).empty() ? "true" : "false";
}

std::string run(const std::vector<std::string>& words, base::Rng& rng) {
    const auto schema = serde::AvroSchema::parse({.text = words.at(1)}).value();

    if (words[0] == "print")
        return schema->canonical_text(false) + '\t' + std::to_string(schema->fingerprint());
    if (words[0] == "sample") return schema->sample(rng, 0).value();
    if (words[0] == "encode") return serde::hex_of(schema->encode(words.at(2), 0).value()).substr(2);
    if (words[0] == "compare") {
        const auto other = serde::AvroSchema::parse({.text = words.at(2)}).value();
        return reads(*schema, *other) + '\t' + reads(*other, *schema);
    }

    const std::string payload = serde::avro::parse_hex(words.at(2)).value();
    serde::ByteReader in(base::as_bytes(payload));
    serde::JsonWriter out(1 << 24);
    schema->decode(in, out, 0);
    return in.ok() && in.left() == 0 ? out.take() : "error";
}

} // namespace

int main() {
    std::ios::sync_with_stdio(false);
    base::Rng rng(1);

    for (std::string line; std::getline(std::cin, line);) {
        try {
            std::cout << run(base::split(line, '\t'), rng) << '\n';
        } catch (const std::exception& error) {
            std::cout << "error\t" << error.what() << '\n';
        }
    }
}
