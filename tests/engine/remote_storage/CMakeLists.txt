riparium_tests(LABEL unit LINKS riparium_remote_storage)
