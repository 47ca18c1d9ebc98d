riparium_library(msk LINKS riparium_kafka_connect_api PRIVATE_LINKS riparium_serde PkgConfig::YAML)
riparium_cold(riparium_msk -Og)
