riparium_library(view LINKS riparium_base)
riparium_cold(riparium_view)
