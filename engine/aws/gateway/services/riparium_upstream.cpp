// The operations with which the window chooses the AWS emulator, and browses its buckets and functions.
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/service.h"
#include "aws/gateway/upstream/upstream.h"
#include "base/utf8.h"
#include "kafka/iam/times.h"
#include "kafka/records/codec.h"
#include "services/aws_sdk/service_call.h"

#include <charconv>
#include <cstring>
#include <fmt/format.h>
#include <fstream>

namespace gateway {
namespace {

/// What a handler may use on its background thread. Its methods throw ApiError.
struct UpstreamQuery {
    pipelines::AwsClient aws;
    JsonObject in;
    std::string region;
    std::stop_token stop;

    http::ClientResponse send(const char* service, http::ClientRequest request) const {
        request.max_response_bytes = 64 << 20;
        auto response = aws.send(service, std::move(request), stop);
        if (response) return std::move(*response);
        const pipelines::AwsError& error = response.error();
        if (error.status == 0) throw ApiError{503, "ServiceUnavailableException", error.message, {}};
        throw ApiError{error.status, error.code, error.message, {}};
    }
    std::string bucket_path() const { return '/' + iam::percent_encoded(text_at(in, "bucket")); }
};

/// These operations are the owner's alone, because they bypass the IAM checks of forwarded requests.
void require_owner_of_upstream(const Call& call) {
    if (!call.by_owner)
        throw ApiError{403,
                       "AccessDeniedException",
                       fmt::format("{} can be called only from the Riparium window. Use the AWS API instead.",
                                   call.operation->name),
                       {}};
}

JsonObject query_upstream(Call& call, JsonObject (*handler)(const UpstreamQuery&)) {
    require_owner_of_upstream(call);
    Upstream& upstream = call.gateway.upstream();
    if (!upstream.is_available())
        throw_api_error("UpstreamUnavailableException",
                        fmt::format("No AWS emulator is available. {}", upstream_next_step));
    const std::string region = call.text("region", call.region);
    upstream.run_in_background(
        [self = call.shared_from_this(), handler, region, in = call.in,
         aws = upstream.client(region)](const std::stop_token& stop) -> Upstream::Continuation {
            try {
                return [self, out = handler({aws, in, region, stop})] { self->respond(out, nullptr); };
            } catch (const ApiError& error) {
                return [self, error] { self->respond({}, &error); };
            }
        });
    call.is_deferred = true;
    return {};
}

template <JsonObject (*handler)(const UpstreamQuery&)>
JsonObject in_upstream(Call& call) {
    return query_upstream(call, handler);
}

std::vector<aws_sdk::XmlEntry> listed_entries(std::string_view xml, const std::string& name) {
    auto entries = aws_sdk::xml_entries(xml, name);
    if (!entries)
        throw ApiError{
            502, "BadGatewayException", "The upstream's listing is not valid XML. Check its log.", {}};
    return std::move(*entries);
}

std::int64_t leading_number(std::string_view text) {
    std::int64_t number = 0;
    std::from_chars(text.data(), text.data() + text.size(), number);
    return number;
}

JsonObject list_upstream_buckets(const UpstreamQuery& query) {
    const std::string xml = query.send("s3", {.url = "/"}).body;
    JsonArray buckets;
    for (aws_sdk::XmlEntry& bucket : listed_entries(xml, "Bucket"))
        buckets.push_back(JsonObject{{"name", base::as_utf8(bucket["Name"])}});
    return {{"buckets", buckets}};
}

JsonObject create_upstream_bucket(const UpstreamQuery& query) {
    http::ClientRequest request{.method = "PUT", .url = query.bucket_path()};
    if (query.region != "us-east-1")
        request.body = fmt::format("<CreateBucketConfiguration><LocationConstraint>{}</LocationConstraint></"
                                   "CreateBucketConfiguration>",
                                   iam::percent_encoded(query.region));
    query.send("s3", std::move(request));
    return {};
}

JsonObject list_upstream_objects(const UpstreamQuery& query) {
    iam::Pairs parameters{{"list-type", "2"},
                          {"delimiter", "/"},
                          {"encoding-type", "url"},
                          {"prefix", text_at(query.in, "prefix")}};
    if (const std::string token = text_at(query.in, "nextToken"); !token.empty())
        parameters.emplace_back("continuation-token", token);
    const std::string xml =
        query.send("s3", {.url = query.bucket_path() + '?' + aws_sdk::query_string(parameters)}).body;
    const auto name_in = [is_encoded = aws_sdk::xml_text(xml, "EncodingType") ==
                                       "url"](aws_sdk::XmlEntry& element, const char* tag) {
        const std::string text = element[tag];
        return base::as_utf8(is_encoded ? iam::parse_query_string("name=" + text)[0].second : text);
    };
    JsonArray prefixes, objects;
    for (aws_sdk::XmlEntry& prefix : listed_entries(xml, "CommonPrefixes"))
        prefixes.emplace_back(name_in(prefix, "Prefix"));
    for (aws_sdk::XmlEntry& object : listed_entries(xml, "Contents"))
        objects.push_back(JsonObject{{"key", name_in(object, "Key")},
                                     {"size", leading_number(object["Size"])},
                                     {"time", iam::parse_timestamp(object["LastModified"]).value_or(0)}});
    JsonObject out{{"prefixes", prefixes}, {"objects", objects}};
    if (const std::string token = aws_sdk::xml_text(xml, "NextContinuationToken"); !token.empty())
        out["nextToken"] = base::as_utf8(token);
    return out;
}

/// Reads ranges of one version of an object.
class UpstreamObject {
public:
    explicit UpstreamObject(const UpstreamQuery& query)
        : query_(query),
          path_(query.bucket_path() + '/' + iam::percent_encoded(text_at(query.in, "key"), "/")) {
        try {
            const http::ClientResponse head = query.send("s3", {.method = "HEAD", .url = path_});
            size_ = leading_number(http::header_value(head.headers, "content-length"));
            etag_ = http::header_value(head.headers, "etag");
        } catch (const ApiError& error) {
            if (error.status != 404) throw;
            throw ApiError{404,
                           "NoSuchKey",
                           fmt::format("The object s3://{}/{} does not exist.", text_at(query.in, "bucket"),
                                       text_at(query.in, "key")),
                           {}};
        }
    }

    std::int64_t size() const { return size_; }
    std::string read(std::int64_t offset, std::int64_t length) const {
        if (offset >= size_) return {};
        http::ClientRequest request{
            .url = path_,
            .headers = {{"range", fmt::format("bytes={}-{}", offset, std::min(offset + length, size_) - 1)}}};
        if (!etag_.empty()) request.headers.emplace_back("if-match", etag_);
        return query_.send("s3", std::move(request)).body;
    }

private:
    const UpstreamQuery& query_;
    std::string path_, etag_;
    std::int64_t size_ = 0;
};

JsonObject preview_upstream_object(const UpstreamQuery& query) {
    constexpr std::int64_t preview_bytes = 256 << 10, max_gzip_bytes = 64 << 20;
    const UpstreamObject object(query);
    std::string text = object.read(0, preview_bytes);
    bool truncated = object.size() > preview_bytes;
    if (text.starts_with("\x1f\x8b")) {
        if (truncated) text = object.read(0, max_gzip_bytes);
        const auto plain = records::decompress(records::Codec::gzip, base::as_bytes(text), 160 << 20);
        if (!plain)
            throw_api_error(
                "ValidationException",
                "The object is too large for a preview, or is not valid gzip. Save it to a file instead.");
        text = base::as_text(plain->bytes()).substr(0, preview_bytes);
        truncated = plain->size() > text.size();
    }
    return {{"text", base::as_utf8(text)}, {"size", object.size()}, {"truncated", truncated}};
}

JsonObject save_upstream_object(const UpstreamQuery& query) {
    constexpr std::int64_t part_bytes = 8 << 20;
    const UpstreamObject object(query);
    // An existing file is replaced only by the complete object.
    const std::string path = text_at(query.in, "path"),
                      partial = fmt::format("{}.{}.part", path, random_id(8));
    const std::shared_ptr<void> clean_up(nullptr, [&](void*) { std::remove(partial.c_str()); });
    std::ofstream file(partial, std::ios::binary);
    for (std::int64_t offset = 0; file && offset < object.size(); offset += part_bytes)
        file << object.read(offset, part_bytes);
    if (file) file.close();
    if (!file || std::rename(partial.c_str(), path.c_str()) != 0)
        throw_api_error("ValidationException", fmt::format("{} cannot be written: {}. Choose another file.",
                                                           path, std::strerror(errno)));
    return {};
}

JsonObject list_upstream_functions(const UpstreamQuery& query) {
    constexpr int max_pages = 100;
    JsonArray functions;
    std::string marker;
    for (int pages = 0; pages < max_pages && (pages == 0 || !marker.empty()); ++pages) {
        const std::string url =
            "/2015-03-31/functions" + (marker.empty() ? "" : "?Marker=" + iam::percent_encoded(marker));
        const JsonObject page =
            base::parse_object(query.send("lambda", {.url = url}).body).value_or(JsonObject());
        for (const Json& item : array_at(page, "Functions"))
            if (const JsonObject* function = item.if_object())
                functions.push_back(JsonObject{{"name", text_at(*function, "FunctionName")},
                                               {"arn", text_at(*function, "FunctionArn")},
                                               {"runtime", text_at(*function, "Runtime")}});
        marker = text_at(page, "NextMarker");
    }
    return {{"functions", functions}};
}

JsonObject put_upstream(Call& call) {
    require_owner_of_upstream(call);
    call.require_valid(call.gateway.upstream().set_url(call.text("url")));
    return {};
}

} // namespace

std::vector<Operation> upstream_operations() {
    using enum Protocols;
    using enum Effect;
    // None of them writes to the account store.
    return {{"PutUpstream", aws_json, reads, needs("riparium:PutUpstream", any_resource), put_upstream},
            {"ListBuckets", aws_json, reads, needs("riparium:ListBuckets", any_resource),
             in_upstream<list_upstream_buckets>},
            {"CreateBucket", aws_json, reads, needs("riparium:CreateBucket", any_resource),
             in_upstream<create_upstream_bucket>},
            {"ListObjects", aws_json, reads, needs("riparium:ListObjects", any_resource),
             in_upstream<list_upstream_objects>},
            {"GetObjectPreview", aws_json, reads, needs("riparium:GetObjectPreview", any_resource),
             in_upstream<preview_upstream_object>},
            {"SaveObject", aws_json, reads, needs("riparium:SaveObject", any_resource),
             in_upstream<save_upstream_object>},
            {"ListFunctions", aws_json, reads, needs("riparium:ListFunctions", any_resource),
             in_upstream<list_upstream_functions>}};
}

} // namespace gateway
