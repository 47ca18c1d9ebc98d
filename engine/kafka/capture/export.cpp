#include "kafka/capture/export.h"

#include "base/enum_names.h"
#include "base/json/literals.h"
#include "kafka/capture/frames.h"
#include "kafka/wire/api_table.h"
#include "kafka/wire/json.h"
#include "platform/addresses.h"

#include <algorithm>
#include <fmt/ranges.h>
#include <map>

namespace capture {

namespace {

std::string in_quotes(std::string_view text) {
    std::string out;
    base::append_json_text(out, text);
    return out;
}

/// Turns a number or boolean that was cut off by truncation into null.
void null_truncated_fields(wire::Field& field) {
    if (field.value.empty() &&
        (field.kind == wire::FieldKind::number || field.kind == wire::FieldKind::boolean))
        field.kind = wire::FieldKind::null;
    for (wire::Field& one : field.children) null_truncated_fields(one);
}

std::string frame_json(const api::Frame& frame, wire::Field read) {
    constexpr std::string_view kept[] = {"whole", "records_cut", "beginning", "header"};
    if (frame.size == 0) return "null";
    null_truncated_fields(read);
    const wire::Field* body = child(read, "body");
    return fmt::format(R"({{"size":{},"kept":"{}","body":{}}})", frame.size,
                       base::name_of_enum(kept, frame.kept), body ? wire::to_json(*body) : "null");
}

template <class Number>
void put_be(std::string& out, std::initializer_list<std::uint64_t> numbers) {
    for (const std::uint64_t number : numbers) {
        base::Byte bytes[sizeof(Number)];
        base::store_be(bytes, static_cast<Number>(number));
        out += base::as_text(bytes);
    }
}

/// An IPv4 address and a port.
using TcpEndpoint = std::pair<std::uint32_t, std::uint16_t>;

TcpEndpoint parse_tcp_endpoint(const std::string& text) {
    const std::size_t colon = text.rfind(':');
    const std::uint32_t address = platform::parse_ipv4(text.substr(0, colon)).value_or(0);
    return {address, static_cast<std::uint16_t>(std::atoi(text.c_str() + (colon + 1)))};
}

} // namespace

std::string json_line(const api::Exchange& it) {
    std::vector<std::string> topics;
    for (const std::string& topic : it.topics) topics.push_back(in_quotes(topic));

    const api::LatencySplit& time = it.latency;
    return fmt::format(R"({{"number":{},"time_us":{},"broker":{},"api":"{}","version":{},"topics":[{}],)",
                       it.number, it.time_us, it.broker, wire::api_name(it.api), it.version,
                       fmt::join(topics, ",")) +
           fmt::format(R"("client_id":{},"software":{},"software_version":{},"principal":{},"listener":{},)",
                       in_quotes(it.client.id), in_quotes(it.client.software), in_quotes(it.client.version),
                       in_quotes(it.client.principal), in_quotes(it.client.listener)) +
           fmt::format(R"("from":{},"error":"{}","broken_off":{},"rule":{},"throttle_ms":{},)",
                       in_quotes(it.from), kafka::name(it.error), it.broken_off, it.rule, it.throttle_ms) +
           fmt::format(
               R"("ns":{{"queue":{},"handling":{},"waiting":{},"behind":{},"sending":{},"total":{}}},)",
               time.queue, time.handling, time.waiting, time.behind, time.sending, time.total()) +
           fmt::format("\"request\":{},\"response\":{}}}\n", frame_json(it.request, inspect_request(it)),
                       frame_json(it.response, inspect_response(it)));
}

std::string pcap(const std::vector<api::Exchange>& exchanges) {
    struct TimedFrame {
        std::int64_t time_us;
        TcpEndpoint from, to;
        const api::Frame* frame;
    };

    std::vector<TimedFrame> all;
    for (const api::Exchange& it : exchanges) {
        const TcpEndpoint client = parse_tcp_endpoint(it.from), broker{parse_tcp_endpoint(it.to).first, 9092};
        all.push_back({it.time_us, client, broker, &it.request});
        if (it.response.size > 0)
            all.push_back({it.time_us + it.latency.total() / 1000, broker, client, &it.response});
    }
    std::ranges::stable_sort(all, {}, &TimedFrame::time_us);

    constexpr std::size_t headers = 40, longest_segment = 60'000;
    std::string out;
    put_be<std::uint32_t>(
        out, {0xa1b2c3d4, 0x0002'0004, 0, 0, 0xffff, 101}); // magic, version, zone, accuracy, snaplen, raw IP

    std::map<std::pair<TcpEndpoint, TcpEndpoint>, std::uint64_t> sequences;
    for (const auto& [time_us, from, to, frame] : all) {
        std::string stream;
        put_be<std::uint32_t>(stream, {frame->bytes.size()});
        stream += base::as_text(frame->bytes);

        for (std::size_t at = 0; at < stream.size(); at += longest_segment) {
            const std::string_view segment = std::string_view(stream).substr(at, longest_segment);
            const std::uint64_t size = headers + segment.size(), time = static_cast<std::uint64_t>(time_us);
            put_be<std::uint32_t>(out, {time / 1'000'000, time % 1'000'000, size, size});

            put_be<std::uint16_t>(out, {0x4500, size, 0, 0x4000, 0x4006, 0}); // IPv4, not fragmented, TCP
            put_be<std::uint32_t>(out, {from.first, to.first});
            put_be<std::uint16_t>(out, {from.second, to.second});
            put_be<std::uint32_t>(out, {1 + sequences[{from, to}], 1 + sequences[{to, from}]});
            put_be<std::uint16_t>(out, {0x5018, 0xffff, 0, 0}); // TCP flags PSH and ACK, window size

            out += segment;
            sequences[{from, to}] += segment.size();
        }
    }

    return out;
}

} // namespace capture
