riparium_library(ipc HEADERS session LINKS riparium_api riparium_serde riparium_net)
