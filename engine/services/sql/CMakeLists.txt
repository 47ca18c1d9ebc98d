riparium_library(sql LINKS riparium_api riparium_components riparium_net riparium_storage)
riparium_cold(riparium_sql -Og)
