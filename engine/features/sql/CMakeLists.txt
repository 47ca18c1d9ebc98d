riparium_library(sql ASIO LINKS riparium_kafka_connect)
riparium_cold(riparium_sql -Og)
