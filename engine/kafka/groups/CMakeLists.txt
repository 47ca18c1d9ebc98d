riparium_library(groups LINKS riparium_records PRIVATE_LINKS PkgConfig::RE2)
