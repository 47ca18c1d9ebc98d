riparium_library(api LINKS riparium_base riparium_serde)
riparium_cold(riparium_api)
