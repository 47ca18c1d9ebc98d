riparium_library(client OPTIMISE HEADERS asio LINKS riparium_platform riparium_net riparium_security riparium_serde riparium_profile)
target_compile_definitions(riparium_client PRIVATE RIPARIUM_VERSION="${PROJECT_VERSION}")
