#pragma once
// The one rule that separates internal topics, groups and clients from the user's own. Something is internal
// if Kafka, a service of Riparium or a vendor uses it for its own state. A partition is internal if its topic
// is. The rule only decides what is listed: it grants and denies nothing. Pure; any thread.

#include <string_view>

namespace api {

/// Such topics are also never declared, dumped or pruned.
bool is_internal_topic(std::string_view name);

/// The groups of connectors, Lambda mappings and Firehose streams are the user's, as they are on AWS.
bool is_internal_group(std::string_view id);

/// `id` is the client.id. The producers and consumers of the user's connectors are not internal.
bool is_internal_client(std::string_view id);

/// Whether a library or tool gives this ID to every client, so that it does not name an application.
bool is_default_client_id(std::string_view id);

/// Whether this is the client ID with which the window browses, searches and analyses records.
bool is_browsing_client(std::string_view id);

} // namespace api
