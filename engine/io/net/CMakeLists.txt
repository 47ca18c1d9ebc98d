riparium_library(net ASIO LINKS riparium_crypto riparium_asio OpenSSL::SSL)
