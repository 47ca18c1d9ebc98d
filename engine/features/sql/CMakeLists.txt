riparium_library(sql HEADERS session LINKS riparium_kafka_connect)
