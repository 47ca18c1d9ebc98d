# Helpers shared by the tests of all folders.
find_package(ZLIB REQUIRED)
add_library(riparium_test_support STATIC bytes.h json.cpp json.h vectors.cpp vectors.h wire_json.cpp wire_json.h)
target_include_directories(riparium_test_support PUBLIC "${CMAKE_SOURCE_DIR}/tests" "${CMAKE_SOURCE_DIR}/engine")
target_compile_definitions(riparium_test_support PRIVATE RIPARIUM_TEST_DATA="${CMAKE_SOURCE_DIR}/tests/data")
target_link_libraries(riparium_test_support PUBLIC riparium_wire PRIVATE ZLIB::ZLIB)

# The checks that print their values.
add_library(riparium_test_checks STATIC checks.cpp checks.h printing.cpp printing.h)
target_include_directories(riparium_test_checks PUBLIC "${CMAKE_SOURCE_DIR}/tests")
target_link_libraries(riparium_test_checks PUBLIC riparium_base Qt6::Test)

# The main() of every test program without windows.
add_library(riparium_test_main STATIC test_program.cpp test_program.h)
target_include_directories(riparium_test_main PRIVATE "${CMAKE_SOURCE_DIR}/tests" "${CMAKE_SOURCE_DIR}/engine")
target_link_libraries(riparium_test_main PUBLIC riparium_test_checks)
