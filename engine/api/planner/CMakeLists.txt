riparium_library(planner OPTIMISE LINKS riparium_api)
