riparium_library(net OPTIMISE HEADERS asio LINKS riparium_platform riparium_crypto riparium_asio OpenSSL::SSL)
