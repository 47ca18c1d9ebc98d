riparium_library(raft LINKS riparium_base)
