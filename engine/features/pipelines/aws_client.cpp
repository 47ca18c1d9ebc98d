#include "features/pipelines/aws_client.h"

#include "base/json/members.h"
#include "base/text.h"
#include "base/utf8.h"
#include "services/aws_sdk/service_call.h"

#include <algorithm>
#include <fmt/format.h>

namespace pipelines {
namespace {

AwsError error_of_upstream(const http::ClientResponse& response) {
    auto [code, message] = aws_sdk::parse_service_error(response);
    if (code.empty()) code = fmt::format("HTTP {}", response.status);
    return {response.status, base::as_utf8(aws_sdk::message_excerpt(code)),
            base::as_utf8(aws_sdk::message_excerpt(message.empty() ? code : message)) + '.'};
}

/// Returns a field of "arn:aws:SERVICE:REGION:ACCOUNT:NAME" by its index, or an empty string.
std::string upstream_arn_field(const std::string& arn, std::size_t index) {
    const std::vector<std::string> fields = base::split(arn, ':');
    return index < fields.size() ? fields[index] : std::string();
}

AwsResult<> without_response(const AwsResult<http::ClientResponse>& result) {
    if (!result) return result.error();
    return {};
}

} // namespace

void address_request(const UpstreamAddress& address, std::string_view service, const std::string& region,
                     const std::string& payload_hash, http::ClientRequest& request) {
    const std::size_t mark = std::min(request.url.find('?'), request.url.size());
    aws_sdk::ServiceRequest target;
    target.path = request.url.substr(0, mark);
    target.query = iam::parse_query_string(request.url.substr(std::min(mark + 1, request.url.size())));

    // Forwarded headers are not in canonical form, so they stay outside the signature.
    const http::Headers unsigned_headers = std::exchange(request.headers, {});
    aws_sdk::sign_request(request, {std::string(service), region, address.url, {}, {}}, target,
                          {.access_key_id = "test", .secret_access_key = "test"},
                          base::SystemClock().wall_ms(), payload_hash);
    request.headers.insert(request.headers.begin(), unsigned_headers.begin(), unsigned_headers.end());

    request.url.insert(0, address.url);
    request.unix_socket = address.unix_socket;
}

AwsClient::AwsClient(Locator locator, std::string region)
    : locator_(std::move(locator)), region_(std::move(region)) {}

AwsResult<http::ClientResponse> AwsClient::send(std::string_view service, http::ClientRequest request,
                                                const std::stop_token& stop) const {
    const auto address = locator_(stop);
    if (!address) return AwsError{0, {}, address.error().detail};

    const std::string target = request.url,
                      hash = service == "s3" ? "UNSIGNED-PAYLOAD" : iam::sha256_hex(request.body);
    const http::Headers headers = request.headers;
    request.keep_connection = true;

    const auto send_to = [&](const std::string& region) {
        request.url = target;
        request.headers = headers;
        address_request(*address, service, region.empty() ? "us-east-1" : region, hash, request);
        return http::fetch(request, stop);
    };

    auto response = send_to(region_);
    // S3 names the bucket's region if the request went to another one.
    if (response && (response->status == 301 || response->status == 400)) {
        if (const std::string home(http::header_value(response->headers, "x-amz-bucket-region"));
            !home.empty() && home != region_)
            response = send_to(home);
    }

    if (!response)
        return AwsError{0, {}, fmt::format("The AWS emulator is unavailable: {}.", response.error().detail)};
    if (response->status / 100 != 2) return error_of_upstream(*response);
    return std::move(*response);
}

AwsResult<> AwsClient::put_object(const std::string& bucket, const std::string& key, std::string body,
                                  const std::stop_token& stop) const {
    http::ClientRequest request;
    request.method = "PUT";
    request.url = fmt::format("/{}/{}", base::percent_encoded(bucket), base::percent_encoded(key, "/"));
    request.headers = {{"content-type", "application/octet-stream"}};
    request.body = std::move(body);
    request.timeout = std::chrono::minutes(5);
    return without_response(send("s3", std::move(request), stop));
}

AwsResult<> AwsClient::send_sqs_message(const std::string& queue_arn, const std::string& body,
                                        const std::stop_token& stop) const {
    const AwsClient regional(locator_, upstream_arn_field(queue_arn, 3));
    const auto call = [&](const char* operation, const base::JsonObject& input) {
        http::ClientRequest request;
        request.method = "POST";
        request.url = "/";
        request.headers = {{"content-type", "application/x-amz-json-1.0"},
                           {"x-amz-target", fmt::format("AmazonSQS.{}", operation)}};
        request.body = base::json_text(input);
        return regional.send("sqs", std::move(request), stop);
    };

    // Each emulator has its own form of queue URL.
    const auto queue = call("GetQueueUrl", {{"QueueName", upstream_arn_field(queue_arn, 5)}});
    if (!queue) return queue.error();

    const std::string url =
        base::text_at(base::parse_object(queue->body).value_or(base::JsonObject()), "QueueUrl");
    return without_response(call("SendMessage", {{"QueueUrl", url}, {"MessageBody", body}}));
}

AwsResult<> AwsClient::publish_to_sns(const std::string& topic_arn, const std::string& message,
                                      const std::stop_token& stop) const {
    const auto response = call_sns("Publish", topic_arn, {{"Message", message}}, stop);
    if (!response) return response.error();
    return {};
}

AwsResult<std::string> AwsClient::call_sns(const std::string& action, const std::string& topic_arn,
                                           std::vector<std::pair<std::string, std::string>> parameters,
                                           const std::stop_token& stop) const {
    parameters.insert(parameters.begin(),
                      {{"Action", action}, {"Version", "2010-03-31"}, {"TopicArn", topic_arn}});

    http::ClientRequest request;
    request.method = "POST";
    request.url = "/";
    request.headers = {{"content-type", "application/x-www-form-urlencoded"}};
    request.body = aws_sdk::query_string(parameters);

    auto response =
        AwsClient(locator_, upstream_arn_field(topic_arn, 3)).send("sns", std::move(request), stop);
    if (!response) return response.error();
    return std::move(response->body);
}

} // namespace pipelines
