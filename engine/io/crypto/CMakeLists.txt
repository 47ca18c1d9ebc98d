riparium_library(crypto LINKS riparium_platform riparium_base PRIVATE_LINKS OpenSSL::Crypto)
