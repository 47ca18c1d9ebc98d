riparium_library(metrics LINKS riparium_api)
