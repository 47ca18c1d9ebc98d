#include "app/ctl/commands/aws/account_client.h"

#include "app/ctl/quantities.h"
#include "aws/gateway/account_folder.h"
#include "io/http/client.h"
#include "kafka/iam/sigv4.h"
#include "kafka/iam/times.h"
#include "session/local/security/account_file.h"

#include <fmt/format.h>

namespace ctl {

namespace {

base::Error account_client_error(std::string message) {
    return {base::ErrorCategory::invalid_argument, std::move(message)};
}

std::filesystem::path window_account_folder() {
    const char* const data = std::getenv("XDG_DATA_HOME");
    const char* const home = std::getenv("HOME");
    return (data && *data ? std::filesystem::path(data)
                          : std::filesystem::path(home ? home : "") / ".local/share") /
           "riparium/account";
}

} // namespace

struct AccountClient::Request {
    std::string service, region, method, path, target, body;
    base::Duration timeout;
};

base::Result<AccountClient> AccountClient::open(const Invocation& call) {
    AccountClient client;
    std::error_code error;
    client.folder_ =
        std::filesystem::absolute(call.value(account_option.name).value_or(window_account_folder()), error)
            .lexically_normal();
    if (!exists(client.folder_ / local::account_store_file, error))
        return account_client_error(fmt::format(
            "There is no AWS account in {}. Pass the folder of 'ripariumctl aws serve' as --account DIR.",
            client.folder_.string()));
    const auto store = gateway::load_account_store(client.folder_);
    if (!store) return store.error();
    client.host_ = fmt::format("127.0.0.1:{}", store->journal.port);
    if (!store->iam.root_keys.empty())
        std::tie(client.key_id_, client.secret_key_) = *store->iam.root_keys.begin();
    for (const auto& [arn, cluster] : store->msk.clusters)
        client.clusters_.emplace_back(cluster.info.name, arn);
    return client;
}

base::Result<std::string> AccountClient::cluster_arn(const std::string& name) const {
    std::vector<std::string> found;
    for (const auto& [cluster, arn] : clusters_)
        if (cluster == name || arn == name) found.push_back(arn);
    if (found.size() == 1) return found[0];
    if (found.empty())
        return account_client_error(fmt::format(
            "The account has no cluster {}. 'aws kafka list-clusters-v2' lists its clusters.", name));
    return account_client_error(
        fmt::format("Several clusters are named {}. Use one of these ARNs: {}", name, fmt::join(found, " ")));
}

base::Result<base::JsonObject> AccountClient::call(const std::string& service, const std::string& operation,
                                                   const base::JsonObject& input, const std::string& region,
                                                   base::Duration timeout) const {
    return send({service, region, "POST", "/", service + '.' + operation, base::json_text(input), timeout});
}

base::Result<base::JsonObject> AccountClient::call_rest(const std::string& service, const std::string& method,
                                                        const std::string& path,
                                                        const base::JsonObject& input,
                                                        const std::string& region) const {
    return send({service,
                 region,
                 method,
                 path,
                 {},
                 input.empty() ? "" : base::json_text(input),
                 std::chrono::seconds(90)});
}

base::Result<base::JsonObject> AccountClient::send(const Request& request) const {
    iam::SignedRequest signed_part;
    signed_part.method = request.method;
    signed_part.path = request.path;
    signed_part.payload_hash = iam::sha256_hex(request.body);
    signed_part.time = iam::amz_time(base::SystemClock().wall_ms());
    signed_part.scope = {key_id_, signed_part.time.substr(0, 8), request.region, request.service};
    signed_part.headers = {{"host", host_}, {"x-amz-date", signed_part.time}};
    if (!request.target.empty()) signed_part.headers.emplace_back("x-amz-target", request.target);
    http::Headers headers = signed_part.headers;
    headers.emplace_back("authorization", iam::authorization_header(signed_part, secret_key_));
    const auto response = http::fetch({.method = request.method,
                                       .url = "http://" + host_ + request.path,
                                       .headers = std::move(headers),
                                       .body = request.body,
                                       .timeout = request.timeout,
                                       .max_response_bytes = 256 << 20});
    if (!response)
        return account_client_error(
            fmt::format("The AWS endpoint at {}. Start it with 'ripariumctl aws serve "
                        "--data-dir {}', or enable it in the window.",
                        response.error().detail, folder_.string()));
    base::JsonObject body = base::parse_object(response->body).value_or(base::JsonObject());
    if (response->status / 100 == 2) return body;
    return account_client_error(fmt::format("{} ({})", base::text_at(body, "message", "The request failed."),
                                            base::text_at(body, "__type", std::to_string(response->status))));
}

base::Result<std::vector<pipelines::PipelineStatus>>
AccountClient::pipeline_statuses(std::string_view kind) const {
    const auto described = call("riparium", "DescribePipelines", {});
    if (!described) return described.error();
    std::vector<pipelines::PipelineStatus> all;
    if (const auto read = base::read_json(base::array_at(*described, "pipelines"), all, "pipelines"); !read)
        return read.error();
    std::erase_if(all, [&](const pipelines::PipelineStatus& status) { return status.kind != kind; });
    return all;
}

std::string pipeline_lag_text(const pipelines::PipelineStatus& status) {
    return status.lag ? std::to_string(*status.lag) : "unknown";
}

std::string pipeline_log_text(const pipelines::PipelineStatus& status) {
    constexpr std::size_t max_lines = 20;
    std::string text = status.log.empty() ? "" : "\nLog:\n";
    for (const auto& line : std::span(status.log).last(std::min(status.log.size(), max_lines)))
        text += fmt::format("{}  {}\n", time_text(line.time), line.text);
    return text;
}

} // namespace ctl
