riparium_library(storage OPTIMISE LINKS riparium_records)
