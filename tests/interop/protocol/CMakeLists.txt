# Replays edge-case requests and compares the responses with those recorded from Apache Kafka.
add_library(riparium_interop STATIC response_comparison.cpp server_process.cpp server_process.h)
target_include_directories(riparium_interop PUBLIC "${CMAKE_SOURCE_DIR}/tests" "${CMAKE_SOURCE_DIR}/engine")
target_link_libraries(riparium_interop PUBLIC riparium_records riparium_test_support Qt6::Core)
riparium_tests(CLUSTERS LABEL interop LINKS riparium_interop ENVIRONMENT "RIPARIUM_BIN=${CMAKE_BINARY_DIR}/bin")
