// The operations with which the window chooses the AWS emulator, and browses its buckets and functions.
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/service.h"
#include "aws/gateway/upstream/upstream.h"
#include "aws/types/riparium.h"
#include "base/text.h"
#include "base/times.h"
#include "base/utf8.h"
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
};

std::string upstream_bucket_path(const std::string& bucket) {
    return '/' + base::percent_encoded(bucket);
}

/// These operations are the owner's alone, because they bypass the IAM checks of forwarded requests.
void require_owner_of_upstream(const Call& call) {
    if (!call.by_owner) {
        throw ApiError{403,
                       "AccessDeniedException",
                       fmt::format("{} can be called only from the Riparium window. Use the AWS API instead.",
                                   call.operation->name),
                       {}};
    }
}

template <class Request, typename Request::Response (*handler)(const UpstreamQuery&, const Request&)>
JsonObject in_upstream(Call& call, const Request& in) {
    require_owner_of_upstream(call);
    Upstream& upstream = call.gateway.upstream();
    if (!upstream.is_available()) {
        throw_api_error("UpstreamUnavailableException",
                        fmt::format("No AWS emulator is available. {}", upstream_next_step));
    }

    upstream.run_in_background([self = call.shared_from_this(), in, region = call.region,
                                aws = upstream.client(call.region)](
                                   const std::stop_token& stop) -> Upstream::Continuation {
        try {
            return [self, out = to_json(handler({aws, region, stop}, in))] { self->respond(out, nullptr); };
        } catch (const ApiError& error) {
            return [self, error] { self->respond({}, &error); };
        }
    });

    call.is_deferred = true;
    return {};
}

std::vector<aws_sdk::XmlEntry> listed_entries(std::string_view xml, const std::string& name) {
    auto entries = aws_sdk::xml_entries(xml, name);
    if (!entries) {
        throw ApiError{
            502, "BadGatewayException", "The upstream's listing is not valid XML. Check its log.", {}};
    }
    return std::move(*entries);
}

std::int64_t leading_number(std::string_view text) {
    std::int64_t number = 0;
    std::from_chars(text.data(), text.data() + text.size(), number);
    return number;
}

aws::riparium::ListBuckets::Response list_upstream_buckets(const UpstreamQuery& query,
                                                           const aws::riparium::ListBuckets&) {
    const std::string xml = query.send("s3", {.url = "/"}).body;
    std::vector<aws::riparium::Bucket> buckets;
    for (aws_sdk::XmlEntry& bucket : listed_entries(xml, "Bucket"))
        buckets.push_back({.name = base::as_utf8(bucket["Name"])});
    return {.buckets = buckets};
}

aws::NoResponse create_upstream_bucket(const UpstreamQuery& query, const aws::riparium::CreateBucket& in) {
    http::ClientRequest request{.method = "PUT", .url = upstream_bucket_path(in.bucket)};
    if (query.region != "us-east-1") {
        request.body = fmt::format("<CreateBucketConfiguration><LocationConstraint>{}</LocationConstraint></"
                                   "CreateBucketConfiguration>",
                                   base::percent_encoded(query.region));
    }
    query.send("s3", std::move(request));
    return {};
}

aws::riparium::ListObjects::Response list_upstream_objects(const UpstreamQuery& query,
                                                           const aws::riparium::ListObjects& in) {
    iam::Pairs parameters{
        {"list-type", "2"}, {"delimiter", "/"}, {"encoding-type", "url"}, {"prefix", *in.prefix}};
    if (!in.next_token->empty()) parameters.emplace_back("continuation-token", *in.next_token);
    const std::string xml =
        query.send("s3", {.url = upstream_bucket_path(in.bucket) + '?' + aws_sdk::query_string(parameters)})
            .body;

    const auto name_in = [is_encoded = aws_sdk::xml_text(xml, "EncodingType") ==
                                       "url"](aws_sdk::XmlEntry& element, const char* tag) {
        const std::string text = element[tag];
        return base::as_utf8(is_encoded ? iam::parse_query_string("name=" + text)[0].second : text);
    };

    std::vector<std::string> prefixes;
    std::vector<aws::riparium::Object> objects;
    for (aws_sdk::XmlEntry& prefix : listed_entries(xml, "CommonPrefixes"))
        prefixes.emplace_back(name_in(prefix, "Prefix"));
    for (aws_sdk::XmlEntry& object : listed_entries(xml, "Contents")) {
        objects.push_back({.key = name_in(object, "Key"),
                           .size = leading_number(object["Size"]),
                           .time = base::parse_timestamp(object["LastModified"]).value_or(0)});
    }

    aws::riparium::ObjectList out{.prefixes = prefixes, .objects = objects};
    if (const std::string token = aws_sdk::xml_text(xml, "NextContinuationToken"); !token.empty())
        out.next_token = base::as_utf8(token);
    return out;
}

/// Reads ranges of one version of an object.
class UpstreamObject {
public:
    UpstreamObject(const UpstreamQuery& query, const std::string& bucket, const std::string& key)
        : query_(query), path_(upstream_bucket_path(bucket) + '/' + base::percent_encoded(key, "/")) {
        try {
            const http::ClientResponse head = query.send("s3", {.method = "HEAD", .url = path_});
            size_ = leading_number(http::header_value(head.headers, "content-length"));
            etag_ = http::header_value(head.headers, "etag");
        } catch (const ApiError& error) {
            if (error.status != 404) throw;
            throw ApiError{
                404, "NoSuchKey", fmt::format("The object s3://{}/{} does not exist.", bucket, key), {}};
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

aws::riparium::GetObjectPreview::Response preview_upstream_object(const UpstreamQuery& query,
                                                                  const aws::riparium::GetObjectPreview& in) {
    constexpr std::int64_t preview_bytes = 256 << 10, max_gzip_bytes = 64 << 20;
    const UpstreamObject object(query, in.bucket, in.key);
    std::string text = object.read(0, preview_bytes);
    bool truncated = object.size() > preview_bytes;

    if (text.starts_with("\x1f\x8b")) {
        if (truncated) text = object.read(0, max_gzip_bytes);
        const auto plain = records::decompress(records::Codec::gzip, base::as_bytes(text), 160 << 20);
        if (!plain) {
            throw_api_error(
                "ValidationException",
                "The object is too large for a preview, or is not valid gzip. Save it to a file instead.");
        }
        text = base::as_text(plain->bytes()).substr(0, preview_bytes);
        truncated = plain->size() > text.size();
    }

    return {.text = base::as_utf8(text), .size = object.size(), .truncated = truncated};
}

aws::NoResponse save_upstream_object(const UpstreamQuery& query, const aws::riparium::SaveObject& in) {
    constexpr std::int64_t part_bytes = 8 << 20;
    const UpstreamObject object(query, in.bucket, in.key);

    // An existing file is replaced only by the complete object.
    const std::string partial = fmt::format("{}.{}.part", in.path, random_id(8));
    const std::shared_ptr<void> clean_up(nullptr, [&](void*) { std::remove(partial.c_str()); });
    std::ofstream file(partial, std::ios::binary);
    for (std::int64_t offset = 0; file && offset < object.size(); offset += part_bytes)
        file << object.read(offset, part_bytes);
    if (file) file.close();

    if (!file || std::rename(partial.c_str(), in.path.c_str()) != 0) {
        throw_api_error("ValidationException", fmt::format("{} cannot be written: {}. Choose another file.",
                                                           in.path, std::strerror(errno)));
    }
    return {};
}

aws::riparium::ListFunctions::Response list_upstream_functions(const UpstreamQuery& query,
                                                               const aws::riparium::ListFunctions&) {
    constexpr int max_pages = 100;
    std::vector<aws::riparium::Function> functions;
    std::string marker;

    for (int pages = 0; pages < max_pages && (pages == 0 || !marker.empty()); ++pages) {
        const std::string url =
            "/2015-03-31/functions" + (marker.empty() ? "" : "?Marker=" + base::percent_encoded(marker));
        const JsonObject page =
            base::parse_object(query.send("lambda", {.url = url}).body).value_or(JsonObject());
        for (const Json& item : array_at(page, "Functions")) {
            if (const JsonObject* function = item.if_object()) {
                functions.push_back({.name = text_at(*function, "FunctionName"),
                                     .arn = text_at(*function, "FunctionArn"),
                                     .runtime = text_at(*function, "Runtime")});
            }
        }
        marker = text_at(page, "NextMarker");
    }

    return {.functions = functions};
}

void put_upstream(Call& call, const aws::riparium::PutUpstream& in) {
    require_owner_of_upstream(call);
    call.require_valid(call.gateway.upstream().set_url(*in.url));
}

} // namespace

std::vector<Operation> upstream_operations() {
    using enum Effect;
    // None of them writes to the account store.
    return {{reads, needs("riparium:PutUpstream", any_resource), put_upstream},
            {reads, needs("riparium:ListBuckets", any_resource),
             in_upstream<aws::riparium::ListBuckets, list_upstream_buckets>},
            {reads, needs("riparium:CreateBucket", any_resource),
             in_upstream<aws::riparium::CreateBucket, create_upstream_bucket>},
            {reads, needs("riparium:ListObjects", any_resource),
             in_upstream<aws::riparium::ListObjects, list_upstream_objects>},
            {reads, needs("riparium:GetObjectPreview", any_resource),
             in_upstream<aws::riparium::GetObjectPreview, preview_upstream_object>},
            {reads, needs("riparium:SaveObject", any_resource),
             in_upstream<aws::riparium::SaveObject, save_upstream_object>},
            {reads, needs("riparium:ListFunctions", any_resource),
             in_upstream<aws::riparium::ListFunctions, list_upstream_functions>}};
}

} // namespace gateway
