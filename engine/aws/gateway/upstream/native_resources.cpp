#include "aws/gateway/upstream/native_resources.h"

#include "aws/gateway/call.h"
#include "aws/gateway/upstream/forwarded_actions.h"
#include "aws/msk/yaml.h"
#include "base/text.h"
#include "base/utf8.h"

#include <algorithm>
#include <fmt/format.h>
#include <set>

namespace gateway {
namespace {

constexpr std::string_view native_type_prefixes[] = {
    "AWS::MSK::",          "AWS::KafkaConnect::",   "AWS::KinesisFirehose::",
    "AWS::Glue::Registry", "AWS::Glue::Schema",     "AWS::IAM::",
    "AWS::KMS::",          "AWS::SecretsManager::", "AWS::ACMPCA::",
    "AWS::CloudWatch::",   "AWS::Logs::",           "AWS::ApplicationAutoScaling::"};
constexpr std::string_view native_endpoint_prefixes[] = {"arn:aws:kafka:", "smk://",
                                                         "arn:aws:firehose:", "arn:aws:logs:"};

/// Returns the native resource that an object of a template or a request stands for, or an empty string.
std::string native_resource_of(const JsonObject& object) {
    const std::string type = text_at(object, "Type", text_at(object, "TypeName"));
    for (const std::string_view prefix : native_type_prefixes)
        if (type.starts_with(prefix)) return type;

    // The source's ARN is usually an expression, so mappings, SAM events and pipes are recognized by the
    // properties that only Kafka has.
    if (type == "MSK" || type == "SelfManagedKafka" ||
        (object.contains("Topics") && object.contains("FunctionName")) ||
        object.contains("ManagedStreamingKafkaParameters") || object.contains("SelfManagedKafkaParameters"))
        return "a Kafka event source";
    for (const char* member : {"EventSourceArn", "Source", "Target", "Arn", "Endpoint"}) {
        for (const std::string_view prefix : native_endpoint_prefixes)
            if (text_at(object, member).starts_with(prefix)) return text_at(object, member);
    }
    if (text_at(object, "Protocol") == "firehose") return "a Firehose stream";
    return {};
}

/// Returns "/BUCKET/KEY" for each form of an object's URL, or an empty string.
std::string s3_path_of_url(const std::string& url) {
    if (url.starts_with("s3://")) return url.substr(4);
    if (!url.starts_with("http://") && !url.starts_with("https://")) return {};
    const std::size_t begin = url.find("//") + 2, slash = std::min(url.find('/', begin), url.size());
    const std::string host = url.substr(begin, slash - begin);
    std::size_t bucket_end = host.rfind(".s3");
    if (bucket_end == host.npos && !host.starts_with("s3.")) bucket_end = host.find(".localhost");
    return (bucket_end == host.npos ? "" : '/' + host.substr(0, bucket_end)) + url.substr(slash);
}

/// Searches documents and the templates that they refer to. Its methods throw the refusal as an ApiError.
class NativeResourceSearch {
public:
    NativeResourceSearch(const pipelines::AwsClient& aws, const std::stop_token& stop)
        : aws_(aws), stop_(stop) {}

    void search_request(const JsonObject& parameters) {
        search(parameters);
        for (const char* member : {"TemplateBody", "DesiredState"})
            if (parameters.contains(member)) search_template(text_at(parameters, member));

        while (!unread_.empty()) {
            const std::string path = std::move(unread_.back());
            unread_.pop_back();
            const auto response =
                aws_.send("s3", {.url = path, .max_response_bytes = max_template_bytes}, stop_);
            if (!response)
                refuse_unreadable(fmt::format("s3:/{} cannot be read: {}", path, response.error().message));
            search_template(response->body);
        }
    }

private:
    static constexpr std::size_t max_templates = 200, max_template_bytes = 1 << 20;

    [[noreturn]] static void refuse_unreadable(std::string_view cause) {
        throw_api_error(
            {}, fmt::format("Riparium cannot check the template for resources that it implements itself. {} "
                            "Correct the template, or deploy it directly to your emulator's URL.",
                            cause));
    }

    void search_template(const std::string& text) {
        if (text.size() > max_template_bytes) refuse_unreadable("It is larger than 1 MiB.");
        if (auto json = base::parse_object(text)) return search(std::move(*json));
        const auto yaml = msk::parse_yaml(text);
        if (!yaml) refuse_unreadable(yaml.error().detail);
        search(*yaml);
    }

    void search(const Json& value) {
        if (value.is_array())
            for (const Json& item : value.get_array()) search(item);
        if (!value.is_object()) return;

        const JsonObject& object = value.get_object();
        if (const std::string found = native_resource_of(object); !found.empty()) {
            throw_api_error(
                {},
                fmt::format(
                    "The request involves {}, which Riparium implements itself, so it would not work in your "
                    "emulator. Create such resources with Terraform, the AWS CLI or an SDK. To deliver a "
                    "topic's records, use `aws lambda create-event-source-mapping`, Firehose or a connector.",
                    found.substr(0, 256)));
        }

        if (object.contains("TemplateURL")) add_template(text_at(object, "TemplateURL"));
        if (text_at(object, "Type") == "AWS::Serverless::Application")
            add_template(text_at(object, "Properties.Location"));
        if (text_at(object, "Name") == "AWS::Include") add_template(text_at(object, "Parameters.Location"));

        for (const auto& member : object) search(member.value());
    }

    void add_template(const std::string& url) {
        const std::string path = s3_path_of_url(url);
        if (path.empty()) refuse_unreadable("The location of a template is not a literal S3 URL.");
        check_forwarded_path({"GET", path});
        if (known_.insert(path).second) unread_.push_back(path);
        if (known_.size() > max_templates) refuse_unreadable("It has too many nested templates.");
    }

    const pipelines::AwsClient& aws_;
    const std::stop_token& stop_;
    std::set<std::string> known_;
    std::vector<std::string> unread_;
};

} // namespace

bool can_involve_native_resources(std::string_view service, std::string_view operation) {
    if (service == "cloudformation")
        return is_listed("CreateStack UpdateStack CreateChangeSet CreateStackSet UpdateStackSet", operation);
    return is_listed("pipes scheduler cloudcontrolapi", service) ||
           (service == "events" && operation == "PutTargets") ||
           (service == "sns" && operation == "Subscribe");
}

std::string native_resource_refusal(const JsonObject& parameters, const pipelines::AwsClient& aws,
                                    const std::stop_token& stop) {
    try {
        NativeResourceSearch(aws, stop).search_request(parameters);
    } catch (const ApiError& refusal) {
        return base::as_utf8(refusal.message);
    }
    return {};
}

} // namespace gateway
