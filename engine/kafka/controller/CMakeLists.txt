riparium_library(controller HEADERS session LINKS riparium_node)
