riparium_library(http HEADERS asio LINKS riparium_platform riparium_net PRIVATE_LINKS lazy_curl)
