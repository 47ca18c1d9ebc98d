# An hour of random UI input over the real engine. tests/soak/run builds it with sanitizers and runs it.
set(app_sources account background_task cluster_copy contexts migration sessions)
list(TRANSFORM app_sources REPLACE ".+" "${CMAKE_SOURCE_DIR}/app/\\0.cpp")
add_executable(riparium_soak EXCLUDE_FROM_ALL supervisor.cpp supervisor.h load.cpp load.h memory.cpp memory.h soak.cpp ${app_sources})
target_include_directories(riparium_soak PRIVATE "${CMAKE_SOURCE_DIR}" "${CMAKE_SOURCE_DIR}/tests")
target_link_libraries(riparium_soak PRIVATE riparium_ui riparium_gateway riparium_external riparium_monkey PkgConfig::RDKAFKA)

# The hour is divided into three runs with their own seeds, so that a run and its build fit into a group of tests/groups.txt.
foreach(run RANGE 1 3)
    add_test(NAME soak_${run} COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/run" 1200)
    set_tests_properties(soak_${run} PROPERTIES LABELS slow SKIP_RETURN_CODE 77 TIMEOUT 10800 RUN_SERIAL ON)
endforeach()
