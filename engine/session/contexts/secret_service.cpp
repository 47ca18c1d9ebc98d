#include "session/contexts/secret_service.h"

#include "base/base64.h"
#include "base/clock.h"
#include "base/text.h"
#include "platform/files.h"
#include "platform/spawn.h"
#include "session/contexts/files.h"

#include <fmt/format.h>

namespace contexts {
namespace {

/// secret-tool truncates a secret at 8 KiB.
constexpr std::size_t max_item_bytes = 4000;
constexpr auto keyring_prompt_timeout = std::chrono::seconds(120),
               keyring_probe_timeout = std::chrono::seconds(5);

struct ToolResult {
    bool succeeded = false;
    std::string output, complaint;

    std::string cause() const {
        return complaint.empty() ? "it is locked, or the entry was deleted" : complaint;
    }
};

ToolResult run_secret_tool(std::vector<std::string> words, std::string_view input, base::Duration timeout) {
    words.insert(words.begin(), "secret-tool");
    const auto result = platform::run_to_exit({std::move(words), platform::current_environment(), {}},
                                              {.timeout = timeout, .input = input, .has_own_group = false});

    if (result.start_error == ENOENT)
        return {false, "", "secret-tool is not installed (package libsecret-tools)"};
    if (result.start_error != 0) return {false, "", "secret-tool cannot be started"};
    if (result.timed_out) return {false, "", "it did not respond in time"};

    return {result.failure.empty(), result.output,
            std::string(base::trimmed(result.error_output).substr(0, 300))};
}

base::Error keyring_error(std::string_view action, const ToolResult& result, std::string_view fix) {
    return {base::ErrorCategory::io,
            fmt::format("Cannot {} the keyring: {}. {}", action, result.cause(), fix)};
}

} // namespace

bool is_keyring_available() {
    if (environment("RIPARIUM_SECRET_STORE") == "file") return false;

    const std::string runtime = environment("XDG_RUNTIME_DIR");
    const bool has_bus =
        !environment("DBUS_SESSION_BUS_ADDRESS").empty() ||
        (!runtime.empty() && platform::can_access(runtime + "/bus", platform::Access::exists));
    if (!has_bus) return false;

    // A search for a missing item succeeds whenever the service answers, even if the keyring is locked.
    return run_secret_tool({"search", "application", "riparium", "id", "none"}, "", keyring_probe_timeout)
        .succeeded;
}

base::Result<std::int32_t> store_in_keyring(const std::string& id, const std::string& context,
                                            std::string_view secret) {
    const std::string encoded = base::to_base64(base::as_bytes(secret));

    std::int32_t items = 0;
    for (std::size_t at = 0; at < encoded.size(); at += max_item_bytes) {
        const ToolResult result =
            run_secret_tool({"store", "--label=Riparium context " + context, "application", "riparium", "id",
                             id, "part", std::to_string(items)},
                            std::string_view(encoded).substr(at, max_item_bytes), keyring_prompt_timeout);
        if (!result.succeeded) {
            if (items > 0) (void)remove_from_keyring(id);
            return keyring_error(
                "save the secrets in", result,
                "Unlock it, or set RIPARIUM_SECRET_STORE=file to use a file that only you can read.");
        }

        ++items;
    }
    return items;
}

base::Result<std::string> load_from_keyring(const std::string& id, std::int32_t items) {
    constexpr std::string_view fix =
        "Unlock it in your desktop session, or enter the context's secrets again.";

    std::string encoded;
    for (std::int32_t part = 0; part < items; ++part) {
        const ToolResult result =
            run_secret_tool({"lookup", "application", "riparium", "id", id, "part", std::to_string(part)}, "",
                            keyring_prompt_timeout);
        if (!result.succeeded) return keyring_error("read the secrets from", result, fix);
        encoded += base::trimmed(result.output);
    }

    const auto bytes = base::from_base64(encoded);
    if (!bytes) return keyring_error("read the secrets from", {false, "", "the entry is damaged"}, fix);
    return std::string(base::as_text(*bytes));
}

base::Result<> remove_from_keyring(const std::string& id) {
    const ToolResult result =
        run_secret_tool({"clear", "application", "riparium", "id", id}, "", keyring_prompt_timeout);
    if (result.succeeded) return {};
    return keyring_error("delete the secrets from", result, "Delete the entry in your keyring's manager.");
}

base::Result<std::string> load_master_key(const std::string& entry) {
    const ToolResult result =
        run_secret_tool({"lookup", "--", "server", "Riparium", "user", entry}, "", keyring_prompt_timeout);
    if (result.succeeded) return result.output;
    return base::Error(base::ErrorCategory::io, result.cause());
}

base::Result<std::string> store_master_key(const std::string& entry, const std::string& key) {
    const ToolResult result =
        run_secret_tool({"store", "--label=Riparium master key", "--", "server", "Riparium", "user", entry},
                        key, keyring_prompt_timeout);
    if (!result.succeeded) return base::Error(base::ErrorCategory::io, result.cause());
    auto stored = load_master_key(entry);
    if (stored && *stored != key)
        return base::Error(base::ErrorCategory::corruption, "it returned another key");
    return stored;
}

} // namespace contexts
