# Real clients against ripariumctl serve. The distribution's own Python, because its client packages belong to it.
if(NOT TARGET ripariumctl)
    return()
endif()
find_program(SYSTEM_PYTHON python3 PATHS /usr/bin NO_DEFAULT_PATH REQUIRED)
file(GLOB interop_tests CONFIGURE_DEPENDS "*_test.py")
foreach(file ${interop_tests})
    get_filename_component(name "${file}" NAME_WE)
    string(REPLACE "_test" "" name "${name}")
    add_test(NAME "interop/${name}" COMMAND "${SYSTEM_PYTHON}" -B "${file}")
    set_tests_properties("interop/${name}" PROPERTIES LABELS interop TIMEOUT 300 RUN_SERIAL ON
                         ENVIRONMENT "RIPARIUM_BIN=${CMAKE_BINARY_DIR}/bin")
endforeach()
# What comes from registries: these skip themselves where they are not reached.
set_tests_properties(interop/node interop/go interop/prometheus interop/readme PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600)
foreach(name configs connect dump foreign java java_groups java_share_words java_shares java_transactions streams tools)
    set_tests_properties("interop/${name}" PROPERTIES LABELS apache SKIP_RETURN_CODE 77 TIMEOUT 600)
endforeach()
# These wait for clients more than they work, and no time is measured.
foreach(name connect go java node python readme streams tools)
    set_tests_properties("interop/${name}" PROPERTIES RUN_SERIAL OFF RESOURCE_LOCK clusters)
endforeach()
foreach(name msk_account msk_api msk_export msk_iam msk_limits msk_neighbours msk_policies msk_replicator)
    set_tests_properties("interop/${name}" PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 RUN_SERIAL OFF RESOURCE_LOCK clusters)
endforeach()
set_tests_properties(interop/msk_sdks PROPERTIES LABELS slow SKIP_RETURN_CODE 77 TIMEOUT 1800)
set_tests_properties(interop/reach PROPERTIES SKIP_RETURN_CODE 77)
set_tests_properties(interop/client_config PROPERTIES TIMEOUT 600)
set_tests_properties(interop/graduate PROPERTIES LABELS "apache;slow" SKIP_RETURN_CODE 77 TIMEOUT 1200)

# The same faults for longer, drawn with another seed each time: the seed is printed.
foreach(name faults kill transactions)
    add_test(NAME "interop/${name}_long" COMMAND "${SYSTEM_PYTHON}" -B "${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py")
    set_tests_properties("interop/${name}_long" PROPERTIES LABELS slow TIMEOUT 3600 RUN_SERIAL ON
                         ENVIRONMENT "RIPARIUM_BIN=${CMAKE_BINARY_DIR}/bin;FAULT_ROUNDS=40;KILL_CYCLES=200;COPY_RUNS=20")
endforeach()

# The edge requests that Apache Kafka answered, asked here.
add_library(riparium_interop STATIC answers.cpp served.cpp served.h)
target_include_directories(riparium_interop PUBLIC "${CMAKE_SOURCE_DIR}/tests" "${CMAKE_SOURCE_DIR}/engine")
target_link_libraries(riparium_interop PUBLIC riparium_records riparium_test_support Qt6::Core)
riparium_tests(LABEL interop LINKS riparium_interop ENVIRONMENT "RIPARIUM_BIN=${CMAKE_BINARY_DIR}/bin")
