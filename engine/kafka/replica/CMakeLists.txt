riparium_library(replica OPTIMISE LINKS riparium_records)
