#include "node/account.h"

#include "iam/cluster_access.h"

namespace node {

Account::Account() : access_(std::make_shared<iam::ClusterAccess>()) {}

base::Result<> Account::set(std::string_view document, bool strangers) {
    const auto told = base::parse_object(document);
    if (!told) return base::Error(kafka::ErrorCode::invalid_request, "This is no JSON object.");
    auto directory = iam::Directory::of(base::object_at(*told, "iam"));
    if (!directory) return directory.error();
    auto access = std::make_shared<iam::ClusterAccess>();
    access->directory = std::move(*directory);
    if (!strangers) access->directory.any_credentials = false;
    access->arn = base::text_at(*told, "arn", access->arn);
    access->serverless = base::flag_at(*told, "serverless");
    if (const std::string text = base::text_at(*told, "policy"); !text.empty()) {
        auto policy = iam::Policy::parse(text, iam::Policy::Kind::resource);
        if (!policy) return policy.error();
        access->policy = std::move(*policy);
    }
    most_in_ = base::number_at(*told, "mostBytesIn");
    most_out_ = base::number_at(*told, "mostBytesOut");
    const std::lock_guard lock(mutex_);
    access_ = std::move(access);
    return {};
}

std::shared_ptr<const iam::ClusterAccess> Account::access() const {
    const std::lock_guard lock(mutex_);
    return access_;
}

} // namespace node
