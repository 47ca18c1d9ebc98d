riparium_library(shares LINKS riparium_records)
