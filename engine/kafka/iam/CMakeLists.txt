riparium_library(iam LINKS riparium_security)
riparium_cold(riparium_iam)
