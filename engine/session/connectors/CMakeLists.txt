riparium_library(connectors LINKS riparium_router riparium_sdk riparium_serde)
riparium_cold(riparium_connectors -Og)
