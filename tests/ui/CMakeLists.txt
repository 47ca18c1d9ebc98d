find_package(Qt6 REQUIRED COMPONENTS Core Gui Widgets Test)

add_library(riparium_ui_test_support STATIC "${CMAKE_SOURCE_DIR}/tests/support/gallery.cpp"
            "${CMAKE_SOURCE_DIR}/tests/support/accessibility.cpp" "${CMAKE_SOURCE_DIR}/tests/support/canvas_scenes.cpp"
            "${CMAKE_SOURCE_DIR}/tests/support/painted_text.cpp" "${CMAKE_SOURCE_DIR}/tests/support/scenes.cpp"
            "${CMAKE_SOURCE_DIR}/tests/support/scripted_account.cpp"
            "${CMAKE_SOURCE_DIR}/tests/support/scripted_admin.cpp"
            "${CMAKE_SOURCE_DIR}/tests/support/scripted_applications.cpp"
            "${CMAKE_SOURCE_DIR}/tests/support/scripted_connect.cpp" "${CMAKE_SOURCE_DIR}/tests/support/connector_scenes.cpp"
            "${CMAKE_SOURCE_DIR}/tests/support/scripted_contexts.cpp" "${CMAKE_SOURCE_DIR}/tests/support/external_scenes.cpp"
            "${CMAKE_SOURCE_DIR}/tests/support/scripted_faults.cpp"
            "${CMAKE_SOURCE_DIR}/tests/support/scripted_migration.cpp" "${CMAKE_SOURCE_DIR}/tests/support/migration_scenes.cpp"
            "${CMAKE_SOURCE_DIR}/tests/support/pipeline_scenes.cpp" "${CMAKE_SOURCE_DIR}/tests/support/scenario_scenes.cpp"
            "${CMAKE_SOURCE_DIR}/tests/support/scripted_schemas.cpp" "${CMAKE_SOURCE_DIR}/tests/support/schema_scenes.cpp"
            "${CMAKE_SOURCE_DIR}/tests/support/scripted_security.cpp"
            "${CMAKE_SOURCE_DIR}/tests/support/scripted_session.cpp"
            "${CMAKE_SOURCE_DIR}/tests/support/scripted_monitoring.cpp"
            "${CMAKE_SOURCE_DIR}/tests/support/scripted_session.h" "${CMAKE_SOURCE_DIR}/tests/support/flow_scenes.cpp"
            "${CMAKE_SOURCE_DIR}/tests/support/scripted_sql.cpp" "${CMAKE_SOURCE_DIR}/tests/support/sql_scenes.cpp"
            "${CMAKE_SOURCE_DIR}/tests/support/scripted_storage.cpp" "${CMAKE_SOURCE_DIR}/tests/support/storage_scenes.cpp")
target_include_directories(riparium_ui_test_support PUBLIC "${CMAKE_SOURCE_DIR}/tests")
target_link_libraries(riparium_ui_test_support PUBLIC riparium_ui Qt6::Test)
riparium_batches(riparium_ui_test_support 36 widgets)

add_library(riparium_window_test_main STATIC "${CMAKE_SOURCE_DIR}/tests/support/test_program.cpp")
target_compile_definitions(riparium_window_test_main PRIVATE RIPARIUM_TEST_WINDOWS)
target_include_directories(riparium_window_test_main PRIVATE "${CMAKE_SOURCE_DIR}/tests" "${CMAKE_SOURCE_DIR}/engine")
target_link_libraries(riparium_window_test_main PUBLIC riparium_test_checks PRIVATE Qt6::Widgets)

# The monkey tester, which tests/soak also uses.
add_library(riparium_monkey STATIC "${CMAKE_SOURCE_DIR}/tests/support/monkey.cpp"
            "${CMAKE_SOURCE_DIR}/tests/support/monkey.h")
riparium_moc(riparium_monkey)
target_include_directories(riparium_monkey PUBLIC "${CMAKE_SOURCE_DIR}/tests")
target_link_libraries(riparium_monkey PUBLIC Qt6::Widgets Qt6::Test)

riparium_tests(WINDOWS CLUSTERS LABEL ui LINKS riparium_ui riparium_ui_test_support riparium_monkey TIMEOUT 1200)
target_sources(ui_tests PRIVATE "${CMAKE_SOURCE_DIR}/tests/support/changing_cluster.cpp"
               "${CMAKE_SOURCE_DIR}/tests/support/changing_cluster.h")

# A preview of the window over a scripted session.
add_executable(riparium_look EXCLUDE_FROM_ALL "${CMAKE_SOURCE_DIR}/tests/support/look.cpp")
target_include_directories(riparium_look PRIVATE "${CMAKE_SOURCE_DIR}/tests")
target_link_libraries(riparium_look PRIVATE riparium_ui riparium_ui_test_support)

# The window over the real engine.
add_library(riparium_real_window STATIC "${CMAKE_SOURCE_DIR}/app/account.cpp" "${CMAKE_SOURCE_DIR}/app/sessions.cpp"
            "${CMAKE_SOURCE_DIR}/app/published_ports.cpp"
            "${CMAKE_SOURCE_DIR}/app/migration.cpp" "${CMAKE_SOURCE_DIR}/app/cluster_copy.cpp" "${CMAKE_SOURCE_DIR}/app/background_task.cpp"
            "${CMAKE_SOURCE_DIR}/app/contexts.cpp" "${CMAKE_SOURCE_DIR}/tests/support/reference_window.cpp")
target_include_directories(riparium_real_window PUBLIC "${CMAKE_SOURCE_DIR}/tests")
target_compile_definitions(riparium_real_window PRIVATE RIPARIUM_SOURCE_DIR="${CMAKE_SOURCE_DIR}"
                           RIPARIUM_BIN_DIR="${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
target_link_libraries(riparium_real_window PUBLIC riparium_ui riparium_gateway riparium_external Qt6::Test)
riparium_batches(riparium_real_window 16 widgets)
target_sources(ui_tests PRIVATE "${CMAKE_SOURCE_DIR}/app/single_instance.cpp")
target_link_libraries(ui_tests PRIVATE riparium_real_window)
add_dependencies(ui_tests ripariumctl) # It runs the scenarios and labs.

# The window on the reference cluster; see tests/reference/run.
add_executable(riparium_reference EXCLUDE_FROM_ALL "${CMAKE_SOURCE_DIR}/tests/reference/reference.cpp")
target_link_libraries(riparium_reference PRIVATE riparium_real_window riparium_ui_test_support)

# Takes the screenshots of the README and the user guide; see tests/screenshots --docs.
add_executable(riparium_screenshots EXCLUDE_FROM_ALL "${CMAKE_SOURCE_DIR}/tests/support/screenshots.cpp")
target_link_libraries(riparium_screenshots PRIVATE riparium_real_window)

# Qt's offscreen platform cannot drag, so this test uses the X server that tests/run provides.
set_tests_properties(ui/new_cluster PROPERTIES ENVIRONMENT_MODIFICATION "QT_QPA_PLATFORM=set:xcb")

set_property(TEST ui/front_ends APPEND PROPERTY ENVIRONMENT "RIPARIUM_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
riparium_cluster_test(ui/readable_second_font "$<TARGET_FILE:ui_tests>" readable)
set_tests_properties(ui/readable_second_font PROPERTIES LABELS slow TIMEOUT 1200)
set_property(TEST ui/readable_second_font PROPERTY ENVIRONMENT
             QT_QPA_PLATFORM=offscreen "XDG_STATE_HOME=${CMAKE_BINARY_DIR}/state" RIPARIUM_SECOND_FONT=1 QTEST_FUNCTION_TIMEOUT=1200000)

riparium_cluster_test(ui/accessibility_long "$<TARGET_FILE:ui_tests>" accessibility)
get_test_property(ui/accessibility ENVIRONMENT environment)
set_tests_properties(ui/accessibility_long PROPERTIES LABELS slow TIMEOUT 1200 ENVIRONMENT "${environment};LONG_RUN=1")

# Each of these takes minutes (decision 0151).
set_tests_properties(ui/readable ui/monkey PROPERTIES LABELS slow)

# The same comparison as ui/numbers, on the reference cluster with Connect, SQL and Firehose.
riparium_cluster_test(ui/numbers_with_components "$<TARGET_FILE:ui_tests>" numbers)
set_tests_properties(ui/numbers_with_components PROPERTIES LABELS slow TIMEOUT 1800 FIXTURES_REQUIRED interop_dependencies ENVIRONMENT
                     "QT_QPA_PLATFORM=offscreen;RIPARIUM_FULL_REFERENCE=1;QTEST_FUNCTION_TIMEOUT=1800000")
