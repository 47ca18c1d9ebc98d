#include "kafka/client/scan/schema_resolver.h"

#include <algorithm>
#include <fmt/format.h>

namespace client {

bool SchemaResolver::has_budget(const Request& request) {
    return misses_[request.budget] < (request.budget.second ? max_doubtful_misses : max_misses);
}

bool SchemaResolver::needs_lookup(serde::RecordPart part, base::Bytes bytes,
                                  std::optional<base::Bytes> schema_header) {
    // This also limits the recursion of run_queue() if the responses are immediate.
    constexpr std::size_t max_queued = 64;
    const auto frame = serde::parse_frame(bytes, schema_header);
    if (!frame || frame->framing == serde::Framing::avro_single_object) return false;
    if (const auto* number = std::get_if<std::int32_t>(&frame->id); number && *number <= 0) return false;

    const Request request{frame->id, {part, frame->doubtful}};
    if (cache_.find(request.id, part) || !has_budget(request)) return false;
    if (queue_.size() < max_queued && std::ranges::count(queue_, request) == 0) queue_.push_back(request);
    return true;
}

void SchemaResolver::resolve(std::function<void()> on_idle) {
    on_idle_ = std::move(on_idle);
    if (!fetching_) run_queue();
}

void SchemaResolver::run_queue() {
    const auto is_needed = [this](const Request& it) {
        return has_budget(it) && !cache_.find(it.id, it.budget.first);
    };
    while (!queue_.empty() && !is_needed(queue_.front())) queue_.pop_front();
    fetching_ = !queue_.empty();
    if (!fetching_) return on_idle_();

    const serde::SchemaId id = queue_.front().id;
    if (outage_) {
        return finish_request(
            {.id = id, .status = serde::SchemaLookup::Status::unavailable, .error = *outage_});
    }

    fetch_(id, queue_.front().budget.first, [weak = weak_from_this()](serde::SchemaLookup lookup) {
        if (const auto self = weak.lock()) self->finish_request(std::move(lookup));
    });
}

void SchemaResolver::finish_request(serde::SchemaLookup lookup) {
    using Status = serde::SchemaLookup::Status;
    last_lookup_at_ = std::chrono::steady_clock::now();
    if (lookup.status == Status::unavailable) outage_ = lookup.error;
    if (std::holds_alternative<std::int32_t>(lookup.id)) lookup.part = queue_.front().budget.first;

    auto entry = std::make_shared<const serde::ResolvedSchema>(std::move(lookup));
    if (!cache_.insert(entry)) {
        entry = std::make_shared<const serde::ResolvedSchema>(
            serde::SchemaLookup{.id = entry->id,
                                .status = Status::unusable,
                                .error = "The records use too many schemas. Read fewer at a time.",
                                .part = entry->part});
        cache_.insert(entry);
    }

    if (!entry->schema) ++misses_[queue_.front().budget];
    new_.push_back(std::move(entry));
    queue_.pop_front();
    run_queue();
}

void SchemaResolver::expire_failures(base::Instant now) {
    if (is_busy() || now < last_lookup_at_ + retry_interval) return;
    cache_.clear_failures();
    std::erase_if(new_, [](const serde::ResolvedSchemaPtr& entry) { return !entry->schema; });
    misses_.clear();
    outage_.reset();
}

std::string SchemaResolver::explain(const serde::Decoded& decoded) const {
    if (decoded.format != serde::Format::hex) {
        return fmt::format(
            "The data is malformed JSON, or exceeds the limit of {} values or {} levels. Search "
            "for the value as text.",
            serde::JsonLimits().max_nodes, serde::JsonLimits().max_depth);
    }
    if (!decoded.tried.empty() && serde::is_read_only(decoded.tried.front().format)) {
        return fmt::format("The data cannot be read with the format {}: {}.",
                           name(decoded.tried.front().format), phrase(decoded.tried.front()));
    }
    if (!decoded.frame) {
        return "The data is binary or compressed, and names no schema. Choose the format that it was "
               "written in, or hex to search its bytes.";
    }
    if (decoded.conversion && !decoded.schema) {
        return "A schema ID inside a compressed value is not looked up. Choose the schema's file as the "
               "format.";
    }
    if (decoded.frame->framing == serde::Framing::avro_single_object)
        return "An Avro single object needs the schema file that it was written with.";

    const std::string id = serde::schema_id_text(decoded.frame->id);
    if (!decoded.tried.empty() && decoded.tried.front().problem.why != serde::Problem::Why::no_schema) {
        return fmt::format("The data does not match schema {}: {}.", id, phrase(decoded.tried.front()));
    }
    return fmt::format("Schema {} is not available: {}", id,
                       decoded.schema ? decoded.schema->error
                                      : outage_.value_or("Too many lookups have failed."));
}

} // namespace client
