riparium_library(crypto LINKS riparium_base PRIVATE_LINKS OpenSSL::Crypto)
