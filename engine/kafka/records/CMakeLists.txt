riparium_library(records OPTIMISE LINKS riparium_wire
                 PRIVATE_LINKS ZLIB::ZLIB PkgConfig::LZ4 PkgConfig::ZSTD Snappy::snappy)
