# The rules of the source, and the proof that they find what is planted.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
add_test(NAME rules/source COMMAND "${Python3_EXECUTABLE}" -B "${CMAKE_CURRENT_SOURCE_DIR}/rules.py" "${CMAKE_SOURCE_DIR}")
add_test(NAME rules/self COMMAND "${Python3_EXECUTABLE}" -B "${CMAKE_CURRENT_SOURCE_DIR}/rules_test.py")
add_test(NAME rules/runner COMMAND "${Python3_EXECUTABLE}" -B "${CMAKE_CURRENT_SOURCE_DIR}/runner_test.py")
add_test(NAME rules/config_keys COMMAND "${Python3_EXECUTABLE}" -B "${CMAKE_CURRENT_SOURCE_DIR}/config_keys.py")
set_tests_properties(rules/source rules/self rules/runner rules/config_keys PROPERTIES LABELS rules TIMEOUT 300)
add_test(NAME rules/format COMMAND "${CMAKE_SOURCE_DIR}/tests/format" --check)
set_tests_properties(rules/format PROPERTIES LABELS rules TIMEOUT 900 SKIP_RETURN_CODE 77 RESOURCE_LOCK maven)

# Takes about an hour on two cores, so it runs only with `tests/run -L alone`.
add_test(NAME rules/alone COMMAND "${Python3_EXECUTABLE}" -B "${CMAKE_CURRENT_SOURCE_DIR}/alone.py" "${CMAKE_SOURCE_DIR}")
set_tests_properties(rules/alone PROPERTIES LABELS alone TIMEOUT 10800 RUN_SERIAL ON)
add_test(NAME rules/tidy COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/tidy.py" "${CMAKE_BINARY_DIR}")
set_tests_properties(rules/tidy PROPERTIES LABELS slow TIMEOUT 10800 RUN_SERIAL ON SKIP_RETURN_CODE 77)
