#include "session/admin/record_admin.h"

#include "api/commands/schema_conversions.h"
#include "kafka/client/scan/scan_profile.h"
#include "kafka/client/scan/schema_resolver.h"
#include "serde/text_search.h"

namespace admin {

namespace {

api::Compression compression_of(records::Codec codec) {
    return static_cast<api::Compression>(codec);
}

api::Record to_api(client::ScanRecord& from) {
    api::Record record;
    record.partition = from.partition;
    record.offset = from.offset;
    record.timestamp_ms = from.timestamp_ms;
    record.log_append_time = from.log_append_time;
    record.key = std::move(from.key);
    record.value = std::move(from.value);
    for (client::RecordHeader& header : from.headers)
        record.headers.push_back({std::move(header.key), std::move(header.value)});

    record.leader_epoch = from.leader_epoch;
    record.compression = compression_of(from.codec);
    record.batch_count = from.batch_count;

    record.producer_id = from.producer_id;
    record.producer_epoch = from.producer_epoch;
    record.sequence = from.sequence;
    record.transactional = from.transactional;

    record.size = from.size;
    record.batch_offset = from.batch_offset;
    record.transaction_status = static_cast<api::TransactionStatus>(from.transaction_status);
    record.control = from.control;
    return record;
}

std::vector<api::RecordPosition> to_api(const std::vector<client::ScanCursor>& from) {
    std::vector<api::RecordPosition> places;
    for (const client::ScanCursor& place : from)
        places.push_back({place.partition, place.offset, place.time_ms, place.leader_epoch});
    return places;
}

std::vector<client::ScanCursor> to_client(const std::vector<api::RecordPosition>& from) {
    std::vector<client::ScanCursor> places;
    for (const api::RecordPosition& it : from) {
        client::ScanCursor& place = places.emplace_back();
        place.partition = it.partition;
        place.offset = it.offset;
        place.time_ms = it.time_ms;
        place.leader_epoch = it.leader_epoch;
    }

    return places;
}

client::ScanQuery::Order to_client(api::RecordOrder order) {
    using Order = client::ScanQuery::Order;
    return order == api::RecordOrder::time ? Order::time : Order::written;
}

api::RecordsResponse to_api(client::ScanPage& page, client::SchemaResolver* schemas) {
    api::RecordsResponse response;
    for (client::ScanRecord& record : page.records) response.records.push_back(to_api(record));
    response.scanned = page.scanned;
    response.warnings = std::move(page.warnings);
    response.matched = page.matched;
    response.mismatch = std::move(page.mismatch);
    response.blocked_offsets = page.blocked_offsets;
    response.waiting = std::move(page.waiting);
    response.total = page.total;
    response.bytes_read = page.bytes_read;
    response.finished = page.finished;
    response.cancelled = page.cancelled;

    if (page.failure) response.failure = api::Failed{api::ScanRecords::permissions.explain(*page.failure)};
    response.next = to_api(page.next);
    response.ends = to_api(page.ends);

    if (!schemas) return response;
    response.schemas = schemas->take_new();
    response.undecodable = schemas->undecodable;
    response.undecodable_reason = schemas->undecodable_reason;
    return response;
}

client::ScanQuery to_client(const api::ScanRecords& command) {
    using Start = client::ScanQuery::Start;

    client::ScanQuery query;
    query.topic = command.topic;
    query.partitions = command.partitions;
    query.until_ms = command.until_ms;
    query.latest_per_key = command.latest_per_key;
    query.key = command.key;
    query.after = to_client(command.after);
    query.before = to_client(command.before);

    // Without flow control, the receiver holds the whole result. This much fits in the window's table.
    constexpr std::int64_t max_result_bytes = 48 << 20;
    if (!command.flow_control) query.max_bytes = max_result_bytes;

    query.limit = command.limit;
    query.flow_control = command.flow_control;
    query.where = command.where;
    query.read_committed = command.read_committed;
    query.control = command.control;
    query.mark_aborted = command.mark_aborted;

    if (const auto* newest = std::get_if<api::FromNewest>(&command.start)) {
        query.start = Start::newest;
        query.order = to_client(newest->order);
    } else if (const auto* oldest = std::get_if<api::FromOldest>(&command.start)) {
        query.start = Start::oldest;
        query.order = to_client(oldest->order);
    } else if (const auto* offset = std::get_if<api::FromOffset>(&command.start)) {
        query.start = Start::offset;
        query.start_value = offset->offset;
    } else if (const auto* time = std::get_if<api::FromTime>(&command.start)) {
        query.start = Start::time;
        query.start_value = time->timestamp_ms;
    } else {
        query.start = Start::live;
    }

    return query;
}

std::shared_ptr<client::SchemaResolver> schema_resolver(const router::SchemaFetcher& fetcher,
                                                        const ConnectionPtr& connection,
                                                        const std::string& topic) {
    const auto fetch = [fetcher, topic, weak = std::weak_ptr(connection)](
                           const serde::SchemaId& id, serde::RecordPart part, const auto& done) {
        if (const auto state = weak.lock(); !state || state->closed)
            return done(api::to_lookup(id, connection_closed()));
        fetcher.fetch(api::schema_request(id, topic, part),
                      [id, done](const auto& response) { done(api::to_lookup(id, response)); });
    };
    return std::make_shared<client::SchemaResolver>(fetch);
}

/// Gives each page of the scan to `to_response`. The last response finishes the request.
void start_scan(
    const ConnectionPtr& connection, api::RequestId request_id, client::ScanQuery query,
    const std::function<api::ResponseBody(const ConnectionPtr&, client::ScanPage&)>& to_response) {
    const auto on_page = [weak = std::weak_ptr(connection), request_id, to_response](client::ScanPage page) {
        const auto state = weak.lock();
        if (!state || !state->unfinished.contains(request_id)) return;

        api::ResponseBody response = to_response(state, page);
        if (!api::is_last(response)) return state->responder.respond(request_id, std::move(response));
        state->scans.erase(request_id);
        state->finish(request_id, std::move(response));
    };

    connection->scans[request_id] = client::Scan::start(connection->client, std::move(query), on_page);
}

api::ProfileResponse to_profile_response(client::ScanPage& page, const client::ScanQuery& query) {
    const std::int64_t records = page.total + page.offsets_unsampled;
    api::ProfileResponse response{
        query.profile->take_result(),
        to_api(page, query.schemas.get()),
        {records, records * page.bytes_per_offset, page.offsets_unsampled, page.offsets_left}};
    response.scan.schemas.clear();
    return response;
}

/// Adds the records that follow `first`, the last response about the existing ones.
void follow_profile(const ConnectionPtr& connection, api::RequestId request_id, client::ScanQuery query,
                    const api::ProfileResponse& first) {
    query.start = client::ScanQuery::Start::live;
    query.after = to_client(first.scan.ends);

    const auto to_response = [query, coverage = first.coverage](const ConnectionPtr&,
                                                                client::ScanPage& page) {
        api::ProfileResponse response = to_profile_response(page, query);
        response.coverage = coverage;
        response.is_following = true;
        return response;
    };
    start_scan(connection, request_id, query, to_response);
}

} // namespace

void scan_records(const router::SchemaFetcher& fetcher, const ConnectionPtr& connection,
                  api::RequestId request_id, const api::ScanRecords& command) {
    client::ScanQuery query = to_client(command);
    if (!command.contains.empty()) {
        const auto key = serde::Decoder::from_spec(command.key_format);
        const auto value = serde::Decoder::from_spec(command.value_format);
        if (!key || !value) return connection->fail(request_id, key ? value.error() : key.error());
        query.contains = std::make_shared<serde::TextSearch>(command.contains, *key, *value);
    }

    if (command.resolve_schemas) query.schemas = schema_resolver(fetcher, connection, command.topic);
    const auto to_response = [schemas = query.schemas](const ConnectionPtr&, client::ScanPage& page) {
        return to_api(page, schemas.get());
    };
    start_scan(connection, request_id, query, to_response);
}

void profile_topic(const router::SchemaFetcher& fetcher, const ConnectionPtr& connection,
                   api::RequestId request_id, const api::ProfileTopic& command) {
    const api::ScanRecords& selection = command.selection;
    const auto key = serde::Decoder::from_spec(selection.key_format);
    const auto value = serde::Decoder::from_spec(selection.value_format);
    if (!key || !value) return connection->fail(request_id, key ? value.error() : key.error());

    client::ScanQuery query = to_client(api::scan_of_all_matches(selection));
    query.flow_control = false;
    query.sample_records = command.sample_records;
    query.schemas = schema_resolver(fetcher, connection, selection.topic);
    if (!selection.contains.empty())
        query.contains = std::make_shared<serde::TextSearch>(selection.contains, *key, *value);

    auto profile = client::ScanProfile::create(command.query, query, *key, *value);
    if (!profile) return connection->fail(request_id, profile.error());
    query.profile = std::move(*profile);

    const auto to_response = [query, request_id, follows = command.follows](const ConnectionPtr& state,
                                                                            client::ScanPage& page) {
        api::ProfileResponse response = to_profile_response(page, query);
        response.is_following = follows && page.finished && !page.cancelled && !page.failure;
        if (!response.is_following) return response;

        response.scan.finished = false;
        follow_profile(state, request_id, query, response);
        return response;
    };
    start_scan(connection, request_id, query, to_response);
}

void pause_scan(const ConnectionPtr& connection, api::RequestId request_id, const api::PauseScan& command) {
    const auto found = connection->scans.find(command.scan);
    if (found != connection->scans.end()) found->second->pause(command.paused);
    connection->finish(request_id, api::Done{});
}

void acknowledge_page(const ConnectionPtr& connection, api::RequestId request_id,
                      const api::AcknowledgePage& command) {
    const auto found = connection->scans.find(command.scan);
    if (found != connection->scans.end()) found->second->acknowledge_page();
    connection->finish(request_id, api::Done{});
}

} // namespace admin
