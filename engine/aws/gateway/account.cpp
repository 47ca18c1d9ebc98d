#include "aws/gateway/account.h"

#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/pipelines/declared_pipelines.h"

namespace gateway {

base::Result<std::unique_ptr<Account>> Account::open(AccountOptions options) {
    auto gateway = std::make_unique<AwsGateway>(std::move(options));
    if (const auto opened = gateway->open(); !opened) return opened.error();
    return std::unique_ptr<Account>(new Account(std::move(gateway)));
}

Account::Account(std::unique_ptr<AwsGateway> gateway) : gateway_(std::move(gateway)) {
    local::link_account(gateway_->options().folder,
                        [it = gateway_.get()](const local::AccountRequest& request) {
                            it->loop().post([it, request] { serve_declared_pipelines(*it, request); });
                        });
}

Account::~Account() {
    local::link_account(gateway_->options().folder, {});
}

std::string Account::endpoint() const {
    return gateway_->endpoint();
}

void Account::call_when_started(std::function<void()> then) {
    gateway_->loop().post([this, then = std::move(then)] { gateway_->call_when_started(then); });
}

void Account::call(std::string service, std::string operation, std::string json, Callback then) {
    gateway_->loop().post([=, this] { gateway_->call_as_owner(service, operation, json, then); });
}

} // namespace gateway
