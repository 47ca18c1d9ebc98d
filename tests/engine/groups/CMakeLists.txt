riparium_tests(LABEL unit LINKS riparium_groups)
set_tests_properties(engine/groups/random_histories engine/groups/consumer_histories PROPERTIES LABELS slow)
