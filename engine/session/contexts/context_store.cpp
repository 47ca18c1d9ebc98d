// The folder holds NAME.json for each context, `current`, and secrets/ID.json. New secrets get a new ID and
// are stored before the context that refers to them, so a crash never pairs a context with the wrong secrets.
// While a change is in progress, the file `pending` lists its old and its new secrets. That change, or the
// next one after a crash, deletes those to which the context does not refer.
#include "session/contexts/context_store.h"

#include "api/contexts/context_folders.h"
#include "base/hash.h"
#include "base/json/fields.h"
#include "base/log.h"
#include "base/stored_format.h"
#include "base/text.h"
#include "base/user_files.h"
#include "io/net/tls/secure_random.h"
#include "platform/private_files.h"
#include "session/contexts/client_settings.h"
#include "session/contexts/context_merge.h"
#include "session/contexts/files.h"
#include "session/contexts/properties_file.h"
#include "session/contexts/secret_service.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace contexts {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t max_context_name_length = 128, max_stored_bytes = 900 << 10;
constexpr std::int32_t context_file_version = 1;

struct SecretsRef {
    std::string id;                 ///< Empty if there are no secrets.
    std::int32_t keyring_items = 0; ///< 0 if they are in a file.

    void fields(base::JsonFields& f) {
        f("id", id);
        f("keyring_items", keyring_items);
    }
};

struct ContextFile {
    std::int32_t version = context_file_version;
    api::Context context;
    SecretsRef secrets;
    base::JsonObject unknown_members;

    void fields(base::JsonFields& f) {
        f("version", version);
        f("bootstrap_servers", context.bootstrap_servers);
        f("properties", context.properties);
        f.if_set("socks_proxy", context.socks_proxy);
        f.if_set("ssh_host", context.ssh_host);
        f.if_set("prometheus_ports", context.prometheus_ports);
        f("read_only", context.read_only);
        f("production", context.production);
        f.if_set("independent", context.independent);

        f.if_set("secrets.keys", context.secret_keys);
        f.if_set("secrets.id", secrets.id);
        f.if_set("secrets.keyring_items", secrets.keyring_items);
        f.others(unknown_members);
    }
};

struct PendingChange {
    std::string context;
    std::vector<SecretsRef> secrets;

    void fields(base::JsonFields& f) {
        f("context", context);
        f("secrets", secrets);
    }
};

struct SecretsFile {
    api::ClientProperties properties;

    void fields(base::JsonFields& f) { f("properties", properties); }
};

bool is_valid_name(std::string_view name) {
    const auto is_allowed = [](char c) {
        const char lower = base::lower_case(c);
        return (lower >= 'a' && lower <= 'z') || (c >= '0' && c <= '9') || c == '.' || c == '_' || c == '-';
    };
    return !name.empty() && name.size() <= max_context_name_length && name.front() != '.' &&
           name.front() != '-' && std::ranges::all_of(name, is_allowed);
}

fs::path xdg_folder(const char* variable, const char* in_home) {
    if (const fs::path folder = environment(variable); folder.is_absolute())
        return api::contexts_folder_in(folder);
    const fs::path home = environment("HOME");
    return home.is_absolute() ? api::contexts_folder_in(home / in_home) : fs::path();
}

base::Result<> create_private_folder(const fs::path& folder) {
    if (folder.empty()) {
        return config_error(
            "Contexts cannot be saved, because there is no home folder. Set XDG_CONFIG_HOME.");
    }
    std::error_code ignored; // make_private_folder() reports the failure.
    fs::create_directories(folder.parent_path(), ignored);
    return platform::make_private_folder(folder);
}

fs::path context_path(const fs::path& folder, const std::string& name) {
    return folder / (name + ".json");
}

fs::path secrets_path(const fs::path& folder, const SecretsRef& secrets) {
    return folder / "secrets" / (secrets.id + ".json");
}

std::vector<std::string> context_names(const fs::path& folder, std::error_code& error) {
    std::vector<std::string> names;
    for (fs::directory_iterator at(folder, error), end; !error && at != end; at.increment(error)) {
        if (at->path().extension() == ".json" && is_valid_name(at->path().stem().string()))
            names.push_back(at->path().stem());
    }
    std::ranges::sort(names);
    return names;
}

base::Result<> require_context(const fs::path& folder, const std::string& name) {
    std::error_code ignored;
    // A link counts even while its target is missing, for example on a volume that is not mounted.
    const fs::file_status entry = fs::symlink_status(context_path(folder, name), ignored);
    if (!folder.empty() && is_valid_name(name) && fs::exists(entry)) return {};

    const std::vector<std::string> known = context_names(folder, ignored);
    return base::Error(base::ErrorCategory::not_found,
                       fmt::format("There is no context \"{}\". {}", name,
                                   known.empty()
                                       ? "Add it with `ripariumctl context create`."
                                       : fmt::format("The contexts are: {}.", fmt::join(known, ", "))));
}

base::Result<ContextFile> read_context_file(const fs::path& folder, const std::string& name) {
    if (const auto exists = require_context(folder, name); !exists) return exists.error();

    const fs::path path = context_path(folder, name);
    const auto unusable = [&](std::string_view why) {
        return config_error(
            fmt::format("Cannot read {}: {}. Correct the file, or run `ripariumctl context delete {}`.",
                        path.string(), why, name));
    };

    const auto text = base::read_binary_file(path);
    if (!text) return unusable(text.error().detail);

    const auto json = base::parse_object(*text);
    if (!json) return unusable("it is not valid JSON");

    if (const auto supported = base::check_stored_version(path.string(), *json, context_file_version);
        !supported)
        return config_error(supported.error().detail);

    ContextFile file;
    if (const auto read = base::read_json(*json, file, name); !read) return unusable(read.error().detail);
    if (!file.secrets.id.empty() && !is_valid_name(file.secrets.id)) return unusable("secrets.id is invalid");

    file.context.name = name;
    return file;
}

base::Result<api::ClientProperties> read_secrets(const fs::path& folder, const SecretsRef& secrets) {
    if (secrets.id.empty()) return api::ClientProperties();
    const auto text = secrets.keyring_items > 0 ? load_from_keyring(secrets.id, secrets.keyring_items)
                                                : platform::read_private_file(secrets_path(folder, secrets));
    if (!text) return text.error();

    const auto json = base::parse_object(*text);
    SecretsFile file;
    if (!json || !base::read_json(*json, file, "secrets"))
        return config_error("The context's stored secrets are damaged. Enter them again.");
    return std::move(file.properties);
}

/// Also checks that the JSON can be read back.
base::Result<std::string> storable_text(const base::JsonObject& json) {
    std::string text = base::json_text(json) + '\n';
    if (text.size() > max_stored_bytes)
        return config_error("The properties are too large to save. Keep certificates in files.");
    if (!base::parse_object(text)) return config_error("A property is not valid UTF-8 text. Correct it.");
    return text;
}

/// `secrets` has the new ID, and says where they belong.
base::Result<> write_secrets(const fs::path& folder, const std::string& name, const SecretsFile& file,
                             SecretsRef& secrets) {
    const auto text = storable_text(base::to_json(file));
    if (!text) return text.error();

    if (secrets.keyring_items > 0) {
        const auto items = store_in_keyring(secrets.id, name, *text);
        if (!items) return items.error();
        secrets.keyring_items = *items;
        return {};
    }

    if (const auto made = platform::make_private_folder(folder / "secrets"); !made) return made;
    return platform::write_private_file(secrets_path(folder, secrets), *text);
}

/// A failure is only logged, because no context refers to these secrets any more.
void delete_secrets(const fs::path& folder, const SecretsRef& secrets) {
    if (!is_valid_name(secrets.id)) return;

    std::error_code error;
    if (secrets.keyring_items == 0) {
        fs::remove(secrets_path(folder, secrets) += ".tmp", error);
        fs::remove(secrets_path(folder, secrets), error);
    } else if (const auto removed = remove_from_keyring(secrets.id); !removed) {
        base::log::warn("contexts", "{}", removed.error().detail);
    }
    if (error) {
        base::log::warn("contexts", "Cannot delete {}: {}.", secrets_path(folder, secrets).string(),
                        error.message());
    }
}

/// Locks the folder for one change, and deletes the secrets that this or an interrupted change leaves unused.
class ContextChange {
public:
    explicit ContextChange(const fs::path& folder) : folder_(folder), lock_(folder) { finish_pending(); }
    ~ContextChange() { finish_pending(); }
    ContextChange(const ContextChange&) = delete;
    ContextChange& operator=(const ContextChange&) = delete;

    /// Call it before any of these secrets is written, or loses its context.
    base::Result<> announce(const PendingChange& change) const {
        return platform::write_private_file(folder_ / "pending", base::json_text(base::to_json(change)));
    }

private:
    void finish_pending() const {
        const auto text = base::read_binary_file(folder_ / "pending");
        if (!text) return;

        PendingChange change;
        (void)base::read_json(base::parse_object(*text).value_or(base::JsonObject()), change, {});
        const auto file = read_context_file(folder_, change.context);
        const bool is_damaged = !file && require_context(folder_, change.context);

        for (const SecretsRef& secrets : change.secrets) {
            const bool may_be_used = file ? file->secrets.id == secrets.id : is_damaged;
            if (!may_be_used) delete_secrets(folder_, secrets);
        }

        std::error_code ignored;
        fs::remove(folder_ / "pending", ignored);
    }

    const fs::path folder_;
    const platform::DirectoryLock lock_;
};

base::Result<> delete_context_workspaces(const fs::path& folder, const std::string& name) {
    const fs::path workspaces = api::context_workspace_folder(folder, name);
    std::error_code error;
    fs::remove_all(workspaces, error);

    if (!error) return {};
    return base::Error(base::ErrorCategory::io,
                       fmt::format("Cannot erase the drafts in {}: {}. Delete that folder.",
                                   workspaces.string(), error.message()));
}

base::Result<> check_saveable(const api::Context& context) {
    if (!is_valid_name(context.name)) {
        return config_error(
            fmt::format("\"{}\" is not a valid context name. Use up to {} letters, digits, '.', '_' and "
                        "'-', and do not start with '.' or '-'.",
                        context.name, max_context_name_length));
    }

    if (const auto servers = parse_bootstrap_servers(context.bootstrap_servers); !servers)
        return servers.error();
    return check_route(context);
}

/// Whether saving `context` leaves the stored secrets as they are, so that the keyring is not needed.
bool keeps_secrets(const api::Context& context, const api::Context& stored) {
    const auto changes = [&](const auto& property) {
        return is_secret_property(property.first, property.second) ||
               std::ranges::count(stored.secret_keys, property.first) > 0;
    };
    return std::ranges::is_permutation(context.secret_keys, stored.secret_keys) &&
           std::ranges::none_of(context.properties, changes);
}

base::Result<api::Context> add_secrets(const fs::path& folder, api::Context context) {
    std::erase_if(context.secret_keys,
                  [&](const std::string& key) { return context.properties.contains(key); });
    if (context.secret_keys.empty()) return context;

    const auto file = read_context_file(folder, context.name);
    if (!file) return file.error();

    auto secrets = read_secrets(folder, file->secrets);
    if (!secrets) return secrets.error();
    for (const auto& [key, value] : file->context.properties) (*secrets)[key] = value; // See list().

    for (const std::string& key : std::exchange(context.secret_keys, {})) {
        const auto secret = secrets->find(key);
        if (secret == secrets->end()) {
            return config_error(
                fmt::format("Context \"{}\" has no stored {}. Enter it again.", context.name, key));
        }
        context.properties.insert(*secret);
    }

    return context;
}

/// Moves the secrets of `file.context` into a new entry of the keyring or a new file, which replaces
/// `file.secrets`.
base::Result<> split_off_secrets(const fs::path& folder, const ContextChange& change, ContextFile& file) {
    auto complete = add_secrets(folder, file.context);
    if (!complete) return complete.error();
    file.context = std::move(*complete);

    SecretsFile secrets;
    for (const auto& [key, value] : file.context.properties)
        if (is_secret_property(key, value)) secrets.properties.emplace(key, value);
    for (const auto& [key, value] : secrets.properties) {
        file.context.properties.erase(key);
        file.context.secret_keys.push_back(key);
    }

    const SecretsRef replaced = std::exchange(file.secrets, {});
    if (!secrets.properties.empty()) {
        file.secrets.id = fmt::format("{:02x}", fmt::join(net::secure_random(16), ""));
        file.secrets.keyring_items = is_keyring_available() ? 1 : 0;
    }
    if (replaced.id.empty() && file.secrets.id.empty()) return {};

    if (const auto announced = change.announce({file.context.name, {replaced, file.secrets}}); !announced)
        return announced;
    if (file.secrets.id.empty()) return {};
    return write_secrets(folder, file.context.name, secrets, file.secrets);
}

/// Replaces the secrets that the user has written into the file by their keys.
api::Context as_listed(api::Context context) {
    for (const auto& [key, value] : std::exchange(context.properties, {})) {
        if (is_secret_property(key, value))
            context.secret_keys.push_back(key);
        else
            context.properties.emplace(key, value);
    }
    return context;
}

/// Returns the file that an edit starts from.
base::Result<ContextFile> file_to_edit(const fs::path& folder, const std::string& name, bool is_new) {
    auto file = read_context_file(folder, name);
    if (!is_new) return file;
    if (!require_context(folder, name)) return ContextFile();
    if (!file) return file;

    return base::Error(base::ErrorCategory::refused,
                       fmt::format("The context {} already exists. Choose another name.", name));
}

} // namespace

fs::path ContextStore::default_folder() {
    return xdg_folder("XDG_CONFIG_HOME", ".config");
}

ContextStore::ContextStore(fs::path folder) : folder_(std::move(folder)) {}

base::Result<std::vector<api::Context>> ContextStore::list(DamagedContexts* damaged) const {
    std::error_code error;
    const std::vector<std::string> names = context_names(folder_, error);
    if (error && error != std::errc::no_such_file_or_directory)
        return config_error(fmt::format("Cannot read {}: {}.", folder_.string(), error.message()));

    std::vector<api::Context> contexts;
    for (const std::string& name : names) {
        auto file = read_context_file(folder_, name);
        if (!file) {
            if (damaged)
                damaged->emplace(name, file.error());
            else
                base::log::warn("contexts", "{}", file.error().detail);
            continue;
        }

        contexts.push_back(as_listed(std::move(file->context)));
    }

    return contexts;
}

base::Result<api::Context> ContextStore::load(const std::string& name) const {
    auto file = read_context_file(folder_, name);
    if (!file) return file.error();
    auto context = add_secrets(folder_, file->context);
    if (context) return context;
    // Reading takes no lock, so another process may just have replaced the secrets.
    auto again = read_context_file(folder_, name);
    if (!again || again->secrets.id == file->secrets.id) return context;
    return add_secrets(folder_, std::move(again->context));
}

base::Result<api::Context> ContextStore::with_secrets(api::Context context) const {
    return add_secrets(folder_, std::move(context));
}

base::Result<> ContextStore::save(const api::Context& edited, const api::Context& original) const {
    if (const auto valid = check_saveable(edited); !valid) return valid;
    if (const auto made = create_private_folder(folder_); !made) return made;
    (void)create_private_folder(state_folder(edited.name).parent_path()); // Its user reports a failure.

    const ContextChange change(folder_);
    const bool is_new = original.name.empty();
    auto file = file_to_edit(folder_, edited.name, is_new);
    if (!file) return file.error();

    const api::Context previous = file->context;
    file->version = context_file_version;
    file->context = is_new ? edited : merge_context_edit(as_listed(previous), original, edited);
    if (const auto valid = check_route(file->context); !valid) return valid;
    make_paths_absolute(file->context.properties);

    if (!keeps_secrets(file->context, previous))
        if (const auto split = split_off_secrets(folder_, change, *file); !split) return split;
    const auto text = storable_text(base::to_json(*file));
    if (!text) return text.error();

    // Before the context is written, so that a crash leaves no production records on disk.
    if (file->context.production && !previous.production)
        if (const auto erased = delete_context_workspaces(folder_, edited.name); !erased) return erased;
    return platform::write_private_file(context_path(folder_, edited.name), *text);
}

base::Result<> ContextStore::remove(const std::string& name) const {
    if (const auto exists = require_context(folder_, name); !exists) return exists;
    const ContextChange change(folder_);

    const fs::path path = context_path(folder_, name);
    const auto text = base::read_binary_file(path);
    const base::JsonObject json = base::parse_object(text ? *text : "").value_or(base::JsonObject());
    if (auto supported = base::check_stored_version(path.string(), json, context_file_version); !supported)
        return supported;

    const auto file = read_context_file(folder_, name);
    // On a full disk, the deletion must work without the announcement.
    const bool has_secrets = file && !file->secrets.id.empty();
    const bool is_announced = has_secrets && change.announce({name, {file->secrets}});

    std::error_code error;
    if (const auto in_use = current(); in_use && *in_use == name) fs::remove(folder_ / "current", error);
    if (!error) fs::remove(context_path(folder_, name), error);
    if (!error && has_secrets && !is_announced) delete_secrets(folder_, file->secrets);
    if (!error) fs::remove_all(state_folder(name), error);

    if (!error) return delete_context_workspaces(folder_, name);
    return base::Error(base::ErrorCategory::io,
                       fmt::format("Cannot remove all files of context \"{}\": {}.", name, error.message()));
}

base::Result<ContextStore::SecretLocation> ContextStore::secret_location(const std::string& name) const {
    const auto file = read_context_file(folder_, name);
    if (!file) return file.error();
    if (file->secrets.id.empty()) return SecretLocation::none;
    return file->secrets.keyring_items > 0 ? SecretLocation::keyring : SecretLocation::file;
}

base::Result<std::string> ContextStore::current() const {
    const fs::path path = folder_ / "current";
    std::error_code ignored;
    if (folder_.empty() || !fs::exists(path, ignored)) return std::string();
    const auto text = base::read_binary_file(path);
    if (!text) return config_error(fmt::format("Cannot read {}: {}.", path.string(), text.error().detail));
    return std::string(base::trimmed(*text));
}

base::Result<> ContextStore::set_current(const std::string& name) const {
    if (const auto made = create_private_folder(folder_); !made) return made;
    const platform::DirectoryLock lock(folder_);
    if (!name.empty())
        if (const auto exists = require_context(folder_, name); !exists) return exists;
    return platform::write_private_file(folder_ / "current", name + '\n');
}

fs::path ContextStore::state_folder(const std::string& name) const {
    if (folder_.empty() || !is_valid_name(name)) return {};
    const fs::path state =
        folder_ == default_folder() ? xdg_folder("XDG_STATE_HOME", ".local/state") : fs::path();
    // If both variables name one folder, a context's state must not collide with the store's files.
    return (state.empty() || state == folder_ ? folder_ / "state" : state) / name;
}

fs::path ContextStore::plan_folder(const std::string& cluster_id) {
    const fs::path state = xdg_folder("XDG_STATE_HOME", ".local/state");
    if (state.empty()) return {};

    // The brokers choose the ID, so it may not be a file name.
    const auto hash = static_cast<std::uint32_t>(base::murmur2(base::as_bytes(cluster_id)));
    return state.parent_path() / "plans" / (is_valid_name(cluster_id) ? cluster_id : std::to_string(hash));
}

fs::path ContextStore::change_folder(const std::string& cluster_id) {
    const fs::path plan = plan_folder(cluster_id);
    return plan.empty() ? plan : plan.parent_path().replace_filename("changes") / plan.filename();
}

} // namespace contexts
