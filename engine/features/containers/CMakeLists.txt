riparium_library(containers HEADERS session LINKS riparium_local)
