riparium_library(router HEADERS session LINKS riparium_api riparium_net)
