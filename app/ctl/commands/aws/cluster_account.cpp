#include "app/ctl/commands/aws/cluster_account.h"

#include "api/commands/security_commands.h"
#include "aws/gateway/account_folder.h"
#include "aws/gateway/store/declared_identities.h"
#include "kafka/iam/cluster_access.h"
#include "platform/posix_disk.h"
#include "platform/private_files.h"
#include "platform/spawn.h"
#include "session/local/security/account_file.h"
#include "session/local/security/approval_scan.h"
#include "session/local/security/secrets.h"

#include <boost/json.hpp>
#include <fmt/format.h>
#include <future>
#include <thread>

namespace ctl {

namespace fs = std::filesystem;

namespace {

constexpr const char* profiles_file = "profiles";

/// The prefixes of variables that could lead an SDK to real credentials or endpoints.
constexpr std::string_view overridden_aws_prefixes[] = {"AWS_PROFILE=",
                                                        "AWS_DEFAULT_PROFILE=",
                                                        "AWS_ACCESS_KEY=",
                                                        "AWS_SECRET_KEY=",
                                                        "AWS_SECURITY_TOKEN=",
                                                        "AWS_ACCOUNT_ID=",
                                                        "AWS_CREDENTIAL_",
                                                        "AWS_ROLE_",
                                                        "AWS_WEB_IDENTITY_",
                                                        "AWS_CONTAINER_",
                                                        "AWS_BEARER_TOKEN_",
                                                        "AWS_ENDPOINT_URL_",
                                                        "AWS_IGNORE_CONFIGURED_ENDPOINT_URLS=",
                                                        "AWS_USE_FIPS_ENDPOINT=",
                                                        "AWS_USE_DUALSTACK_ENDPOINT="};

} // namespace

ClusterAccount::ClusterAccount(ClusterRunner& runner, const fs::path& data_dir, ClusterAccountOptions options)
    : runner_(runner), options_(std::move(options)) {
    auto link = data_dir.empty() ? base::JsonObject() : local::read_account_file(data_dir);
    if (!link) return; // The start fails with this error.
    (*link)["iam"] = base::JsonObject{{"anyCredentials", false}};
    (void)runner_.execute(api::UseAccount{base::json_text(*link)}); // Likewise.
}

ClusterAccount::~ClusterAccount() {
    account_.reset();
    if (std::error_code error; !folder_.empty() && !fs::exists(folder_, error)) // It was temporary.
        local::ApprovalStore().revoke_all(folder_);
}

base::Result<> ClusterAccount::open() {
    const fs::path data_dir = fs::absolute(runner_.cluster().data_dir).lexically_normal();
    folder_ = data_dir / cluster_account_folder;

    auto link = local::read_account_file(data_dir);
    if (!link) return link.error();
    std::error_code error;
    if (const fs::path other = base::text_at(*link, "account");
        fs::exists(other, error) && !fs::exists(folder_, error)) {
        return base::Error(
            base::ErrorCategory::refused,
            fmt::format(
                "This cluster belongs to the AWS account in {}. To give it its own account, delete {}.",
                other.string(), (data_dir / local::account_file).string()));
    }

    cluster_arn_ = options_.declared ? options_.declared->cluster_arn : base::text_at(*link, "arn");
    if (cluster_arn_.empty()) {
        cluster_arn_ =
            fmt::format("arn:aws:kafka:us-east-1:{}:cluster/{}/00000000-0000-0000-0000-000000000000-1",
                        iam::account_id, runner_.cluster().name);
        std::ranges::replace(cluster_arn_, '_', '-');
    }
    if (const auto updated = update_store(); !updated) return updated;

    auto opened = gateway::Account::open({.folder = folder_,
                                          .address = options_.address,
                                          .port = options_.port,
                                          .settings = {{"placeholders", options_.placeholders}},
                                          .published = options_.published,
                                          .port_blocks = options_.port_blocks,
                                          .serves_owner_calls = options_.serves_owner_calls});
    if (!opened) return opened.error();
    account_ = std::move(*opened);

    if (!options_.port_blocks.empty()) {
        const base::SystemClock clock;
        if (auto trusted = local::Secrets(data_dir, clock).trust_servers_of({folder_, clock}); !trusted)
            return trusted;
    }

    const auto store =
        gateway::load_account_store(folder_); // It now has the keys that the account generates.
    if (!store) return store.error();
    if (const auto written = write_profiles(store->iam); !written) return written;

    // The account sends the same to the brokers soon, but does not report when. AdoptCluster keeps this ARN.
    (*link)["arn"] = cluster_arn_;
    (*link)["account"] = folder_.string();
    (*link)["endpoint"] = account_->endpoint();
    (*link)["iam"] = base::to_json(store->iam);
    if (const auto linked = runner_.execute(api::UseAccount{base::json_text(*link)}); !linked) return linked;

    return adopt_cluster();
}

/// One write before the account opens, so that no caller sees a removed key or half of a change.
base::Result<> ClusterAccount::update_store() {
    if (const auto made = platform::make_private_folder(folder_); !made) return made;
    platform::PosixDisk disk;
    const auto lock = disk.lock(folder_ / ".lock");
    if (!lock) return lock.error();

    const fs::path file = folder_ / local::account_store_file;
    auto store = disk.exists(file) ? gateway::load_account_store(folder_) : gateway::AccountStore();
    if (!store) return store.error();

    const gateway::AccountStore before = *store;
    store->iam.any_credentials = false;
    if (const auto& key = options_.root_key) {
        const std::map<std::string, std::string> keys{{key->access_key, key->secret}};
        // The sessions that were obtained with the previous key end with it.
        if (std::exchange(store->iam.root_keys, keys) != keys) store->iam.session_key.clear();
    }
    if (options_.declared) gateway::apply_declared_identities(*options_.declared, store->iam);

    std::vector<std::string> outdated; // The ARN has changed, or the data folder has moved.
    for (const auto& [arn, cluster] : store->msk.clusters) {
        if (cluster.adopted && (arn != cluster_arn_ || cluster.folder != folder_.parent_path()))
            outdated.push_back(arn);
    }
    for (const std::string& arn : outdated) store->erase_cluster(arn);

    if (*store == before) return {}; // A write ends the approval of MSK Connect's plugins (decision 0053).
    return platform::write_private_file(file, base::json_text(gateway::store_document(*store)));
}

base::Result<> ClusterAccount::write_profiles(const gateway::IamStore& store) {
    auto profiles = gateway::declared_credentials(store);
    if (!profiles) return profiles.error();
    default_credentials_ = (*profiles)["default"] = profiles->at(options_.identity);

    std::string text;
    for (const auto& [name, key] : *profiles) {
        // In a stranger's folder, a line break could add credential_process, which runs a command.
        if ((name + key.access_key + key.secret).find_first_of("\r\n") != std::string::npos) {
            return base::Error(base::ErrorCategory::invalid_argument,
                               fmt::format("A name or an access key in {} contains a line break. Remove it.",
                                           (folder_ / local::account_store_file).string()));
        }
        text += fmt::format("[{}]\naws_access_key_id = {}\naws_secret_access_key = {}\n", name,
                            key.access_key, key.secret);
        if (!key.token.empty()) text += fmt::format("aws_session_token = {}\n", key.token);
    }
    return platform::write_private_file(folder_ / profiles_file, text);
}

base::Result<> ClusterAccount::adopt_cluster() {
    const std::string data_dir = folder_.parent_path();
    if (const auto adopted =
            call("riparium", "AdoptCluster",
                 {{"folder", data_dir}, {"document", data_dir}, {"region", iam::region_of(cluster_arn_)}});
        !adopted)
        return adopted;

    // The account attaches through the control socket, and refuses this call until then.
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(30);
    for (;; std::this_thread::sleep_for(std::chrono::milliseconds(5))) {
        const auto described = call("kafka", "GetBootstrapBrokers", {{"clusterArn", cluster_arn_}});
        if (described || std::chrono::steady_clock::now() > deadline) return described;
    }
}

base::Result<> ClusterAccount::call(const char* service, const char* operation,
                                    const base::JsonObject& input) {
    const auto result = std::make_shared<std::promise<base::Result<>>>();
    auto future = result->get_future();
    account_->call(service, operation, base::json_text(input), [result](bool done, const std::string& json) {
        if (done) return result->set_value({});
        result->set_value(base::Error(base::ErrorCategory::aborted,
                                      base::text_at(base::parse_object(json).value(), "message")));
    });

    return future.get();
}

base::JsonObject ClusterAccount::ready_line() const {
    base::JsonObject line = base::parse_object(runner_.ready_line()).value();
    const std::string endpoint = options_.published.empty()
                                     ? account_->endpoint()
                                     : fmt::format("http://127.0.0.1:{}", *options_.port);
    line["aws"] = base::JsonObject{{"endpoint", endpoint},
                                   {"region", iam::region_of(cluster_arn_)},
                                   {"cluster_arn", cluster_arn_},
                                   {"credentials_file", (folder_ / profiles_file).string()}};
    return line;
}

base::JsonObject ClusterAccount::environment() const {
    const auto or_unset = [](const std::string& text) {
        return text.empty() ? base::Json() : base::Json(text);
    };

    base::JsonObject variables{
        {"AWS_ENDPOINT_URL", account_->endpoint()},
        {"AWS_REGION", iam::region_of(cluster_arn_)},
        {"AWS_DEFAULT_REGION", iam::region_of(cluster_arn_)},
        {"AWS_ACCESS_KEY_ID", default_credentials_.access_key},
        {"AWS_SECRET_ACCESS_KEY", default_credentials_.secret},
        {"AWS_SESSION_TOKEN", or_unset(default_credentials_.token)},
        {"AWS_SHARED_CREDENTIALS_FILE", (folder_ / profiles_file).string()},
        {"AWS_CONFIG_FILE", "/dev/null"},
        {"AWS_EC2_METADATA_DISABLED", "true"},
        {"MSK_CLUSTER_ARN", cluster_arn_},
        {"KAFKA_BOOTSTRAP_SERVERS_IAM", or_unset(base::text_at(ready_line(), "listeners.iam"))}};
    for (const auto& [name, value] : platform::current_environment()) {
        const std::string assignment = name + '=' + value;
        for (const std::string_view prefix : overridden_aws_prefixes)
            if (assignment.starts_with(prefix)) variables[name] = nullptr;
    }
    return variables;
}

} // namespace ctl
