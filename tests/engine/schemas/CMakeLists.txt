riparium_tests(LABEL unit LINKS riparium_schema_registry)
