riparium_library(gateway LINKS riparium_cluster riparium_msk)
riparium_cold(riparium_gateway -Og)
