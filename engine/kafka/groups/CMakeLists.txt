riparium_library(groups OPTIMISE LINKS riparium_records PRIVATE_LINKS PkgConfig::RE2)
