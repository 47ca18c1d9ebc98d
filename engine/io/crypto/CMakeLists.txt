riparium_library(crypto LINKS riparium_base PRIVATE_LINKS OpenSSL::Crypto)
riparium_cold(riparium_crypto)
