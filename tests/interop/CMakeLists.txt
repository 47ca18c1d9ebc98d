# Real clients against ripariumctl serve. FEATURE/NAME_test.py becomes the test interop/FEATURE/NAME.
if(NOT TARGET ripariumctl)
    return()
endif()
add_subdirectory(protocol)

set(run "${CMAKE_CURRENT_SOURCE_DIR}/run")

add_test(NAME interop/download_dependencies COMMAND "${run}" "${CMAKE_CURRENT_SOURCE_DIR}/download_dependencies.py")
set_tests_properties(interop/download_dependencies PROPERTIES LABELS interop TIMEOUT 1800 SKIP_RETURN_CODE 77
                     FIXTURES_SETUP interop_dependencies COST 1000 ENVIRONMENT "RIPARIUM_BIN=${CMAKE_BINARY_DIR}/bin")

set(apache_tests dump java java_transactions streams tools)
# These measure CPU time, or compare what a client measured with what the cluster reports, so nothing else may use the CPU.
set(serial_tests busy_machine_slow figures monitoring status_accuracy)
# These take minutes or keep both cores busy, so they are left out of the default run (decision 0151).
set(heavy_tests abuse busy_machine configs connect external_cluster java_groups java_share_acks java_shares msk_export msk_replicator
                export_kafka external_permissions msk_sdks order snippets status_accuracy)
# Installing a plugin restarts every worker that uses the same cache, so these tests have a cache of their own.
set(plugin_tests connect_catalogue_slow connect_own_plugins_slow connect_extension_slow connect_failures_slow connect_jdbc_sink_slow
    connect_keys_slow labs_slow msk_connect_slow plugins_slow)
# These slow tests download what only they need, so they take turns in the host's network.
set(online_tests ${plugin_tests} apicurio_slow karapace_slow test_libraries_slow
                 avro_slow components_slow dead_letters_slow external_kafka_slow flink_spark_slow glue_slow msk_sdks
                 serializers_slow image_slow release_slow scenario_report_slow sql_clients_slow terraform_slow tiered_differential_slow
                 tiered_s3_slow wheel_slow pairs_slow compose_slow browser_slow stack_tools_slow arm64_slow)
# These act as another user, mount a disk, make network interfaces or listen on all addresses. The first list needs root for all
# of its cases, and the second only for those with @needs_root (harness/root.py).
set(root_tests ssh_host access container container_network network_access other_user)
set(partly_root_tests cluster_account ctl_conventions forwarding helper_identity lambda revocation serve shared_address)
# These start the desktop program.
set(window_tests desktop)

file(GLOB interop_tests CONFIGURE_DEPENDS "*/*_test.py")
foreach(file ${interop_tests})
    get_filename_component(name "${file}" NAME_WE)
    string(REGEX REPLACE "_test$" "" name "${name}")
    get_filename_component(folder "${file}" DIRECTORY)
    get_filename_component(feature "${folder}" NAME)
    set(test "interop/${feature}/${name}")

    if(name IN_LIST root_tests OR name IN_LIST partly_root_tests)
        set(cases -k test_as_root_)
        if(name IN_LIST root_tests)
            set(cases)
        endif()
        riparium_root_test(${test} "${run}" "${file}" ${cases})
        set_tests_properties(${test}_as_root PROPERTIES ENVIRONMENT "RIPARIUM_BIN=${CMAKE_BINARY_DIR}/bin"
                             FIXTURES_REQUIRED interop_dependencies FAIL_REGULAR_EXPRESSION "Ran 0 tests")
    endif()

    if(name IN_LIST root_tests OR (name IN_LIST window_tests AND NOT RIPARIUM_UI))
        continue()
    elseif(name IN_LIST online_tests)
        add_test(NAME ${test} COMMAND "${run}" "${file}")
        set_tests_properties(${test} PROPERTIES RESOURCE_LOCK clusters COST 800)
    else()
        riparium_cluster_test(${test} "${run}" "${file}")
    endif()
    set_tests_properties(${test} PROPERTIES ENVIRONMENT "RIPARIUM_BIN=${CMAKE_BINARY_DIR}/bin" FIXTURES_REQUIRED interop_dependencies
                         LABELS interop TIMEOUT 900 SKIP_RETURN_CODE 77 SKIP_REGULAR_EXPRESSION "OK \\(skipped=")
    if(name MATCHES "_slow$" OR name IN_LIST heavy_tests)
        set_tests_properties(${test} PROPERTIES LABELS slow TIMEOUT 3600)
    elseif(name IN_LIST apache_tests)
        set_tests_properties(${test} PROPERTIES LABELS apache)
    endif()
    if(name IN_LIST plugin_tests)
        set_property(TEST ${test} APPEND PROPERTY ENVIRONMENT RIPARIUM_TEST_CACHE=components-with-plugins)
    endif()
    if(name IN_LIST serial_tests)
        set_tests_properties(${test} PROPERTIES RUN_SERIAL ON)
    endif()
endforeach()

# The longest test starts first.
set_tests_properties(interop/scenarios/scenario PROPERTIES COST 950)

# It compiles the command line itself, and needs no downloaded client.
set_tests_properties(interop/release/arm64_slow PROPERTIES FIXTURES_REQUIRED "" TIMEOUT 7200)

# Longer runs, with more rounds and cases (harness/long_run.py). A random one uses a new seed each time, and prints it.
foreach(name clients/streams faults/faults faults/kill monitoring/client_health msk/feature_pairs schemas/schema_registry
        transactions/transactions aws_services/stack_resources aws_services/stacks scenarios/scenario_workers)
    riparium_cluster_test("interop/${name}_long" "${run}" "${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py")
    set_tests_properties("interop/${name}_long" PROPERTIES LABELS slow TIMEOUT 3600 FIXTURES_REQUIRED interop_dependencies
                         ENVIRONMENT "RIPARIUM_BIN=${CMAKE_BINARY_DIR}/bin;FAULT_ROUNDS=40;KILL_CYCLES=200;COPY_RUNS=20;LONG_RUN=1")
endforeach()

add_executable(protobuf_peer peers/protobuf_peer.cpp)
target_link_libraries(protobuf_peer PRIVATE riparium_serde)
set_target_properties(protobuf_peer PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/tests")

add_executable(avro_peer peers/avro_peer.cpp)
target_link_libraries(avro_peer PRIVATE riparium_serde)
set_target_properties(avro_peer PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/tests")
