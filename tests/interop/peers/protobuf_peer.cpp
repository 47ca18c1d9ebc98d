// Runs serde::ProtobufSchema for protobuf_slow_test.py. A request is a line of arguments in base64, each
// followed by a comma. A response is a line with '+' or '-' and the result or the error in base64.

#include "base/base64.h"
#include "base/text.h"
#include "serde/byte_reader.h"
#include "serde/json_writer.h"
#include "serde/protobuf/protobuf_schema.h"

#include <iostream>

namespace {

std::shared_ptr<const serde::ProtobufSchema> schema;

std::string respond(const std::vector<std::string>& request) {
    const std::string& operation = request.at(0);
    if (operation == "parse") {
        schema = serde::ProtobufSchema::parse(
                     {serde::SchemaType::protobuf, request.at(1), {{"common.proto", request.at(2)}}})
                     .value();
        return schema->canonical_text(false);
    }

    if (operation == "normalized") return schema->canonical_text(true);
    if (operation == "serialized") return schema->serialized();

    const serde::MessageIndex message = schema->find_message(request.at(1)).value();
    static base::Rng rng(1);
    if (operation == "sample") return schema->sample(rng, message).value();
    if (operation == "encode")
        return std::string(base::as_text(schema->encode(request.at(2), message).value()));

    serde::ByteReader in(base::as_bytes(request.at(2)));
    serde::JsonWriter out(1 << 24);
    schema->decode(in, out, message);
    if (!in.ok()) throw std::runtime_error(serde::phrase(*in.problem()));
    return out.take();
}

} // namespace

int main() {
    for (std::string line; std::getline(std::cin, line);) {
        std::vector<std::string> request;
        for (const std::string& argument : base::split(line, ','))
            request.emplace_back(base::as_text(base::from_base64(argument).value()));

        try {
            const std::string result = respond(request);
            std::cout << '+' << base::to_base64(base::as_bytes(result)) << std::endl;
        } catch (const std::exception& error) {
            std::cout << '-' << base::to_base64(base::as_bytes(error.what())) << std::endl;
        }
    }
}
