riparium_library(contexts ASIO LINKS riparium_client riparium_sdk riparium_http riparium_storage riparium_api)
riparium_cold(riparium_contexts -Og)
