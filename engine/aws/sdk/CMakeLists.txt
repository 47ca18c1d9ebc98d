riparium_library(sdk ASIO LINKS riparium_iam riparium_http riparium_api)
riparium_cold(riparium_sdk -Og)
