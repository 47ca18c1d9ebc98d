riparium_tests(LABEL unit LINKS riparium_broker riparium_controller riparium_test_support)
# These tests measure the engine's CPU time. The linker keeps the first copy of an inline function, which is the test's, so
# otherwise the engine would call unoptimised std::string and std::map code.
riparium_optimise(engine_limits_tests)
set_target_properties(engine_limits_tests PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)

# The generated test again, with arrays as large as a request may be and a topic of 10,000 partitions.
add_test(NAME engine/limits/large_arrays_full_size COMMAND engine_limits_tests large_arrays)
set_tests_properties(engine/limits/large_arrays_full_size PROPERTIES LABELS slow TIMEOUT 3600
                     ENVIRONMENT "RIPARIUM_FULL_SIZE=1;QTEST_FUNCTION_TIMEOUT=3600000")
