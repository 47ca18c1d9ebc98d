riparium_library(serde OPTIMISE LINKS riparium_base
                 PRIVATE_LINKS PkgConfig::RE2 PkgConfig::PROTOBUF PkgConfig::YAML PkgConfig::ZSTD ZLIB::ZLIB)
