#include "session/local/account_link.h"

#include <map>
#include <mutex>

namespace local {
namespace {

std::mutex account_links_mutex;
std::map<std::filesystem::path, std::function<void(AccountRequest)>> account_links;

} // namespace

void link_account(const std::filesystem::path& account, std::function<void(AccountRequest)> handler) {
    const std::lock_guard lock(account_links_mutex);
    account_links.erase(account);
    if (handler) account_links.emplace(account, std::move(handler));
}

void send_to_account(const std::filesystem::path& account, AccountRequest request) {
    const std::lock_guard lock(account_links_mutex);
    const auto found = account_links.find(account);
    if (found != account_links.end()) found->second(std::move(request));
}

} // namespace local
