riparium_library(serde LINKS riparium_base PRIVATE_LINKS PkgConfig::RE2 PkgConfig::PROTOBUF PkgConfig::YAML ZLIB::ZLIB)
riparium_cold(riparium_serde)
