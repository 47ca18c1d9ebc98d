riparium_tests(LABEL unit LINKS riparium_kafka_connect)
