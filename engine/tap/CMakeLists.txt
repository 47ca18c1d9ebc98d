riparium_library(tap LINKS riparium_wire riparium_view)
riparium_cold(riparium_tap)
