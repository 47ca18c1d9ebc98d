riparium_library(security LINKS riparium_crypto riparium_records PRIVATE_LINKS OpenSSL::Crypto)
