riparium_library(net OPTIMISE HEADERS asio LINKS riparium_crypto riparium_asio OpenSSL::SSL)
