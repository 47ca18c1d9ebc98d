riparium_library(iam LINKS riparium_security)
