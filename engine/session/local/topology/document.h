#pragma once
// A cluster document: a file in JSON or YAML that declares a local cluster's layout, the resources of any
// cluster, or both. resources/cluster.schema.json describes its keys. An error names the file, the line and
// the field, as in "shop.yaml:7: azs[1].brokers[0].id: ...". Loading never modifies the file. Any thread;
// reads and writes files. Source: decision 0071.

#include "api/commands/resource_commands.h"
#include "base/result.h"
#include "serde/document/document_tree.h"

#include <filesystem>
#include <string>
#include <string_view>

namespace local {

inline constexpr int document_version = 1;
inline constexpr const char* document_suffix = ".riparium";

/// Also checks the seed files, which must be in the document's folder or below it, and reads the passwords
/// from the environment. The password of a missing variable stays unset.
base::Result<api::ClusterDocument> load_cluster_document(const std::filesystem::path& path);
/// Replaces the file atomically, with YAML if its extension is .yaml or .yml and otherwise with JSON. A dump
/// that fails check_readable() is not written.
base::Result<> save_cluster_document(const std::filesystem::path& path, const api::ClusterDocument& document);
/// The text never contains the users' passwords.
std::string print_cluster_document(const api::ClusterDocument& document, serde::DocumentFormat format);
/// Fails if printed text cannot be read again. A cluster can hold more, and other names, than a file.
base::Result<> check_readable(std::string_view text);

/// Requires a layout, and checks everything that needs no other file. An error starts with the field.
base::Result<> check_document_text(std::string_view text);
/// Fails if a local cluster with this layout would reject a topic's replication factor or configs.
base::Result<> check_local_resources(const api::ClusterResources& resources,
                                     const api::ClusterLayout& layout);

/// Reads a regular file of at most max_document_bytes.
base::Result<std::string> read_document_text(const std::filesystem::path& path);
/// Returns the real path of a file that `document` names. It fails for hidden files and outside the
/// document's folder, so that a stranger's document cannot publish them. `what` starts that error.
base::Result<std::filesystem::path> resolve_named_file(const std::filesystem::path& document,
                                                       const std::string& name, const std::string& what);

// ---- The layout alone

/// Fails for invalid syntax, an unknown or missing key, a wrong type, a newer version, or an invalid or
/// missing layout. An error starts with the field.
base::Result<api::ClusterLayout> parse_document(std::string_view text);
/// Returns JSON.
std::string print_document(const api::ClusterLayout& layout);

/// Whether a setting may be a password, in which case files that contain the layout must be private.
bool has_secret(const api::ClusterLayout& layout);

/// Reads no seed file. Also fails with `io` if the file cannot be read.
base::Result<api::ClusterLayout> load_document(const std::filesystem::path& path);
/// Whether the file holds something that save_document() would lose: anything but JSON with a layout and
/// templates.
bool is_hand_written(const std::filesystem::path& path);
/// Replaces the layout atomically. A hand-written file is never replaced, which is an error if its layout
/// differs. REQUIRES: problems_of(layout) is empty.
base::Result<> save_document(const std::filesystem::path& path, const api::ClusterLayout& layout);

/// Whether the extension is .riparium, .json, .yaml or .yml.
bool has_document_extension(const std::filesystem::path& path);
/// Returns the default data folder of a document: "orders.data" beside "orders.riparium".
std::filesystem::path default_data_dir(const std::filesystem::path& document);
/// Resolves a document, a data folder or a folder that contains one data folder to that data folder.
std::filesystem::path resolve_data_dir(const std::filesystem::path& named);

/// Turns on what `resources` need in a layout that is not from their document, such as a preset.
void enable_needed_features(const api::ClusterResources& resources, api::ClusterLayout& layout);

} // namespace local
