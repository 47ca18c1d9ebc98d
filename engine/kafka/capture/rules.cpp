#include "kafka/capture/rules.h"

#include "api/rows/fault_rule_text.h"
#include "kafka/wire/api_table.h"
#include "kafka/wire/codec.h"
#include "kafka/wire/registry.h"
#include "kafka/wire/sampler.h"
#include "kafka/wire/visitor.h"

#include <algorithm>
#include <fmt/format.h>

namespace capture {

namespace {

bool equals_ignore_case(std::string_view a, std::string_view b) {
    return std::ranges::equal(
        a, b, [](unsigned char x, unsigned char y) { return std::tolower(x) == std::tolower(y); });
}

/// Fills an error response by mirroring the request's lists, with their names and indexes.
class ErrorResponseBuilder final : public wire::Visitor {
public:
    ErrorResponseBuilder(std::int16_t version, const wire::Field& request, kafka::ErrorCode code)
        : Visitor(version, false), request_(&request), code_(code) {}

    using Spec = const wire::FieldSpec&;
    void visit(const char* name, std::int16_t& v, Spec) override {
        if (std::string_view(name) == "error_code") v = static_cast<std::int16_t>(code_);
    }
    void visit(const char* name, std::int32_t& v, Spec) override {
        if (std::string_view(name) == "partition_index") v = std::atoi(request_value(name).c_str());
    }
    void visit(const char* name, base::Uuid& v, Spec) override {
        v = base::Uuid::parse(request_value(name)).value_or(v);
    }
    void visit(const char* name, std::string& v, Spec) override {
        if (std::string_view(name) == "key" || child(*request_, name)) v = request_value(name);
    }
    void visit(const char*, std::optional<std::string>& v, Spec spec) override {
        if (version() < spec.nullable_since) v.emplace();
    }
    void visit(const char*, wire::Struct& v, Spec) override { v.fields(*this); }
    void visit(const char* name, wire::ArrayRef& v, Spec) override {
        const wire::Field* list =
            child(*request_, std::string_view(name) == "coordinators" ? "coordinator_keys" : name);
        if (!list && std::string_view(name) == "partitions") list = child(*request_, "partition_indexes");
        if (!list || std::string_view(name) == "configs") return;

        const wire::Field* const around = request_;
        v.start(list->children.size());
        for (const wire::Field& element : list->children) {
            request_ = &element;
            v.visit_new(*this);
        }
        request_ = around;
    }
    void visit(const char*, bool&, Spec) override {}
    void visit(const char*, std::int8_t&, Spec) override {}
    void visit(const char*, std::uint16_t&, Spec) override {}
    void visit(const char*, std::uint32_t&, Spec) override {}
    void visit(const char*, std::int64_t&, Spec) override {}
    void visit(const char*, double&, Spec) override {}
    void visit(const char*, std::vector<base::Byte>&, Spec) override {}
    void visit(const char*, std::optional<std::vector<base::Byte>>&, Spec) override {}
    void visit(const char*, wire::Records&, Spec) override {}
    void visit(const char*, wire::StructRef&, Spec) override {}

private:
    /// Returns the request's field `name`, or the current element itself in a list of scalars.
    const std::string& request_value(const char* name) const {
        const wire::Field* found = child(*request_, name);
        return found ? found->value : request_->value;
    }

    const wire::Field* request_;
    kafka::ErrorCode code_;
};

bool request_has_topics(std::int16_t api) {
    base::Rng rng(1);
    for (int attempt = 0; attempt < 20; ++attempt) { // A random request may have empty lists.
        const auto request = wire::make_request(api);
        const std::int16_t version = request->info().versions.max;
        wire::sample(*request, version, rng);

        api::Exchange sample{.api = api, .version = version};
        for (const base::Buffer& part : wire::encode_request(0, {}, *request, version))
            sample.request.bytes.insert(sample.request.bytes.end(), part.data(), part.data() + part.size());

        fill_summary(sample, [](const base::Uuid& id) { return id.text(); });
        if (!sample.topics.empty()) return true;
    }

    return false;
}

} // namespace

std::optional<std::int16_t> find_api_key(std::string_view name) {
    for (const wire::ApiInfo& info : wire::api_table())
        if (equals_ignore_case(info.name, name)) return info.api.key;
    return {};
}

std::vector<kafka::ErrorCode> error_codes() {
    std::vector<kafka::ErrorCode> all{kafka::ErrorCode::unknown_server_error};
    for (std::int16_t number = 1; number < 256; ++number) {
        if (const auto code = static_cast<kafka::ErrorCode>(number); kafka::name(code) != kafka::name(all[0]))
            all.push_back(code);
    }
    return all;
}

std::optional<kafka::ErrorCode> find_error_code(std::string_view name) {
    for (const kafka::ErrorCode code : error_codes())
        if (equals_ignore_case(kafka::name(code), name)) return code;
    return {};
}

bool supports_error_injection(std::int16_t api) {
    constexpr std::string_view names[] = {"Produce",
                                          "Fetch",
                                          "ListOffsets",
                                          "OffsetCommit",
                                          "OffsetFetch",
                                          "FindCoordinator",
                                          "JoinGroup",
                                          "Heartbeat",
                                          "LeaveGroup",
                                          "SyncGroup",
                                          "CreateTopics",
                                          "DeleteRecords",
                                          "InitProducerId",
                                          "AddOffsetsToTxn",
                                          "EndTxn",
                                          "TxnOffsetCommit",
                                          "ConsumerGroupHeartbeat",
                                          "ShareGroupHeartbeat",
                                          "StreamsGroupHeartbeat"};
    return std::ranges::count(names, wire::api_name(api)) > 0;
}

std::string problem_of(const api::FaultRule& rule) {
    const bool refuses = rule.error != kafka::ErrorCode::none;
    const bool closes = rule.close != api::FaultRule::Close::never;

    if (!wire::make_request(rule.api)) return "Brokers do not serve this API.";
    if (!refuses && !closes && rule.delay_ms == 0)
        return "A rule needs an action: a delay, an error, closing the connection or dropping the response.";
    if (refuses && closes) return "A rule cannot both close the connection and return an error. Choose one.";
    if (refuses && !supports_error_injection(rule.api)) {
        return fmt::format("{} supports delays and disconnects, but not injected errors.",
                           wire::api_name(rule.api));
    }
    if (!rule.topic.empty() && !request_has_topics(rule.api))
        return fmt::format("{} requests have no topic to filter by.", wire::api_name(rule.api));

    if (rule.delay_ms < 0 || rule.delay_ms > 600'000) return "The delay must be at most ten minutes.";
    if (rule.amount < 1) return "The rule's frequency must be a positive integer.";
    if (rule.when == api::FaultRule::When::percent && rule.amount > 100)
        return "The rule's percentage must be at most 100.";
    return {};
}

std::string describe_rule(const api::FaultRule& rule) {
    return api::fault_rule_text(rule, wire::api_name(rule.api)).english();
}

bool ArmedRule::should_trigger(base::Rng& rng) {
    using enum api::FaultRule::When;
    const std::int64_t number = ++matched;
    const bool now = rule.when == every ? number % rule.amount == 0
                     : rule.when == nth ? number == rule.amount
                                        : rng.chance(static_cast<std::uint64_t>(rule.amount), 100);
    triggered += now;
    return now;
}

std::unique_ptr<wire::Message> make_error_response(std::int16_t api, std::int16_t version,
                                                   const wire::Field& request, kafka::ErrorCode code) {
    auto response = wire::make_response(api);
    ErrorResponseBuilder builder(version, request, code);
    response->fields(builder);
    return response;
}

} // namespace capture
