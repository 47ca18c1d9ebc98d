riparium_tests(CLUSTERS LABEL unit LINKS riparium_features)
# The thread sanitizer cannot start a thread in the forked child of a threaded process. tests/run selects by label.
if(RIPARIUM_SANITIZE MATCHES "thread")
    set_tests_properties(engine/external/background_call PROPERTIES LABELS "")
endif()
