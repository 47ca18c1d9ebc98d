riparium_library(router LINKS riparium_api riparium_net)
riparium_cold(riparium_router)
