riparium_library(client ASIO LINKS riparium_net riparium_security riparium_serde)
riparium_cold(riparium_client)
target_compile_definitions(riparium_client PRIVATE RIPARIUM_VERSION="${PROJECT_VERSION}")
