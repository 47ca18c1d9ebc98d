# There is one entry point per parser of untrusted input. The tests run them over mutated samples with any compiler. With clang,
# each is also a libFuzzer program. For coverage feedback from the engine itself, configure with
#   -DCMAKE_CXX_COMPILER=clang++ -DRIPARIUM_SANITIZE=fuzzer-no-link,address
add_library(riparium_fuzz STATIC decoder_fuzz.cpp decoder_fuzz.h formats_fuzz.cpp formats_fuzz.h login_fuzz.cpp
            login_fuzz.h schema_fuzz.cpp schema_fuzz.h secrets_fuzz.cpp secrets_fuzz.h tiering_fuzz.cpp tiering_fuzz.h)
target_include_directories(riparium_fuzz PUBLIC "${CMAKE_SOURCE_DIR}/tests")
target_link_libraries(riparium_fuzz PUBLIC riparium_wire riparium_serde riparium_security riparium_tiering)
riparium_batches(riparium_fuzz 36 standard)

# The pure sources of the gateway are compiled here: linking the gateway would build all of it with clang.
add_library(riparium_aws_fuzz STATIC aws_fuzz.cpp aws_fuzz.h "${CMAKE_SOURCE_DIR}/engine/aws/gateway/encodings.cpp"
                                     "${CMAKE_SOURCE_DIR}/engine/aws/gateway/shape.cpp"
                                     "${CMAKE_SOURCE_DIR}/engine/aws/gateway/cloudwatch/cbor.cpp"
                                     "${CMAKE_SOURCE_DIR}/engine/aws/gateway/cloudwatch/metric_math.cpp")
target_include_directories(riparium_aws_fuzz PUBLIC "${CMAKE_SOURCE_DIR}/tests")
target_link_libraries(riparium_aws_fuzz PUBLIC riparium_iam riparium_msk riparium_groups PRIVATE PkgConfig::CBOR)
riparium_batches(riparium_aws_fuzz 36 standard)

add_library(riparium_client_fuzz STATIC client_fuzz.cpp client_fuzz.h)
target_include_directories(riparium_client_fuzz PUBLIC "${CMAKE_SOURCE_DIR}/tests")
target_link_libraries(riparium_client_fuzz PUBLIC riparium_client)
riparium_batches(riparium_client_fuzz 36 standard)

add_library(riparium_files_fuzz STATIC data_fuzz.cpp data_fuzz.h files_fuzz.cpp files_fuzz.h)
target_include_directories(riparium_files_fuzz PUBLIC "${CMAKE_SOURCE_DIR}/tests")
target_link_libraries(riparium_files_fuzz PUBLIC riparium_containers riparium_planner riparium_profile riparium_scenarios_api)

riparium_tests(LABEL unit LINKS riparium_fuzz riparium_aws_fuzz riparium_client_fuzz riparium_files_fuzz riparium_test_support)

if(CMAKE_CXX_COMPILER_ID MATCHES "Clang")
    add_custom_target(fuzzers)
    function(riparium_fuzzer name entry)
        add_executable(${name} fuzz_main.cpp)
        add_dependencies(fuzzers ${name})
        target_compile_definitions(${name} PRIVATE RIPARIUM_FUZZ=${entry})
        target_compile_options(${name} PRIVATE -fsanitize=fuzzer)
        target_link_options(${name} PRIVATE -fsanitize=fuzzer)
        target_link_libraries(${name} PRIVATE riparium_fuzz ${ARGN})
    endfunction()
    riparium_fuzzer(decoder_fuzz decode_anything)
    riparium_fuzzer(formats_fuzz read_anything)
    riparium_fuzzer(schema_fuzz use_any_schema)
    riparium_fuzzer(login_fuzz log_in_with_anything)
    riparium_fuzzer(secrets_fuzz read_secrets_in_anything)
    riparium_fuzzer(tiering_fuzz replay_remote_log_metadata)
    riparium_fuzzer(request_fuzz read_aws_request riparium_aws_fuzz)
    riparium_fuzzer(policy_fuzz read_policy riparium_aws_fuzz)
    riparium_fuzzer(import_fuzz import_template riparium_aws_fuzz)
    riparium_fuzzer(client_fuzz talk_to_any_broker riparium_client_fuzz)
    riparium_fuzzer(filter_fuzz match_filter riparium_files_fuzz)
    riparium_fuzzer(template_fuzz render_template riparium_files_fuzz)
    riparium_fuzzer(plan_fuzz read_plan_file riparium_files_fuzz)
    riparium_fuzzer(container_fuzz read_container_settings riparium_files_fuzz)
    riparium_fuzzer(document_fuzz read_cluster_file riparium_files_fuzz)
    riparium_fuzzer(record_file_fuzz read_record_file riparium_files_fuzz)
    riparium_fuzzer(profile_fuzz profile_records riparium_files_fuzz)
    riparium_fuzzer(properties_fuzz read_client_properties riparium_files_fuzz)
    riparium_fuzzer(changes_fuzz read_change_log riparium_files_fuzz)
    riparium_fuzzer(snapshot_fuzz import_snapshot riparium_files_fuzz)
endif()

# Five minutes of each fuzzer under sanitizers, built on its own with clang.
add_test(NAME fuzz/libfuzzer COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/run" 300)
set_tests_properties(fuzz/libfuzzer PROPERTIES LABELS fuzz SKIP_RETURN_CODE 77 TIMEOUT 10800 RUN_SERIAL ON)
