riparium_tests(CLUSTERS LABEL unit LINKS riparium_local riparium_workload PkgConfig::RDKAFKA)
