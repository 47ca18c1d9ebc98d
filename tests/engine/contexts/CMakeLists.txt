riparium_tests(LABEL unit LINKS riparium_contexts)
target_compile_definitions(engine_contexts_tests PRIVATE RIPARIUM_KEY_STORES="${CMAKE_SOURCE_DIR}/tests/data/key_stores/")
