riparium_library(metrics OPTIMISE LINKS riparium_api)
