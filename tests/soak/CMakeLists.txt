# An hour of random UI input over the real engine. tests/soak/run builds it with sanitizers and runs it.
add_executable(riparium_soak EXCLUDE_FROM_ALL supervisor.cpp supervisor.h load.cpp load.h memory.cpp memory.h soak.cpp
               "${CMAKE_SOURCE_DIR}/app/crash_handler.cpp" "${CMAKE_SOURCE_DIR}/app/sessions.cpp")
target_include_directories(riparium_soak PRIVATE "${CMAKE_SOURCE_DIR}" "${CMAKE_SOURCE_DIR}/tests")
target_link_libraries(riparium_soak PRIVATE riparium_ui riparium_local riparium_monkey PkgConfig::RDKAFKA)

add_test(NAME soak COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/run")
set_tests_properties(soak PROPERTIES LABELS slow TIMEOUT 100000 RUN_SERIAL ON)
