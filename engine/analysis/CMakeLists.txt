riparium_library(analysis LINKS riparium_api)
