riparium_library(api WITHOUT planner LINKS riparium_base riparium_serde)
