#pragma once
// Translates the variables and files of the common Kafka images to Kafka's configuration keys. Pure; any
// thread. Sources: the start scripts of the images of Apache, Confluent, Bitnami, Debezium and wurstmeister.

#include "base/result.h"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace containers {

struct ContainerInputs {
    std::map<std::string, std::string> variables;
    std::string properties;         ///< A mounted server.properties. The variables override it.
    std::string overrides;          ///< Properties that override the variables, as from kafka-server-start.
    std::string jaas;               ///< The text of the JAAS file.
    std::string key_store;          ///< The path of a key store that Bitnami's image would use.
    std::string host_name, address; ///< The container's. `address` is empty if it has no network.
    bool has_layout = false;        ///< A preset or a cluster file replaces Kafka's single broker.

    /// Returns "" if it is not set.
    std::string variable(const std::string& name) const;
};

struct ImageSetting {
    std::string value;
    std::string source; ///< The variable, or the key in the file.
};

struct ImageSettings {
    std::map<std::string, ImageSetting> by_key; ///< No value is empty.
    std::set<std::string> overridden;           ///< Variables that another spelling of their key replaces.
    bool has_bitnami_listeners = false;         ///< Bitnami's defaults for SASL and TLS then apply.
};

/// Fails with `invalid_config`.
base::Result<ImageSettings> collect_image_settings(const ContainerInputs& inputs);

/// Returns "KAFKA_NUM_PARTITIONS" for "num.partitions".
std::string image_variable_of(std::string_view key);

/// Splits at any of `separators`, trims the items, and drops empty ones.
std::vector<std::string> setting_items(std::string_view list, std::string_view separators = ",");

} // namespace containers
