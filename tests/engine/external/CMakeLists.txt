riparium_tests(CLUSTERS LABEL unit LINKS riparium_external riparium_local)
