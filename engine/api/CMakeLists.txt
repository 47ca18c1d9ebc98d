riparium_library(api LINKS riparium_base riparium_serde)
