riparium_library(router HEADERS session LINKS riparium_platform riparium_api riparium_planner riparium_net
    PRIVATE_LINKS riparium_monitoring)
