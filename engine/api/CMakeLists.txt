riparium_library(api OPTIMISE LINKS riparium_base riparium_serde)
