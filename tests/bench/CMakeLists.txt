# Not a test: tests/bench/run builds and runs it.
add_executable(riparium_bench EXCLUDE_FROM_ALL bench.cpp cleaning.cpp cleaning.h clients.h coordination.cpp coordination.h
               hand_over.cpp hand_over.h load.cpp load.h process.cpp process.h)
target_include_directories(riparium_bench PRIVATE "${CMAKE_SOURCE_DIR}/tests")
target_link_libraries(riparium_bench PRIVATE PkgConfig::RDKAFKA Threads::Threads)

# The framing of net alone, compared with a naive server.
add_executable(riparium_net_echo EXCLUDE_FROM_ALL net_echo.cpp)
target_link_libraries(riparium_net_echo PRIVATE riparium_net)

# The compaction speed of a single log.
add_executable(riparium_compaction_bench EXCLUDE_FROM_ALL compaction.cpp)
target_link_libraries(riparium_compaction_bench PRIVATE riparium_storage)

# The speed at which the record browser decodes Avro.
add_executable(riparium_decoding_bench EXCLUDE_FROM_ALL decoding.cpp)
target_include_directories(riparium_decoding_bench PRIVATE "${CMAKE_SOURCE_DIR}")
target_link_libraries(riparium_decoding_bench PRIVATE riparium_analysis riparium_serde)

# The speed and the quality of reassignment plans; planner.py runs it.
add_executable(riparium_planner_bench EXCLUDE_FROM_ALL planner.cpp)
target_include_directories(riparium_planner_bench PRIVATE "${CMAKE_SOURCE_DIR}/tests")
target_link_libraries(riparium_planner_bench PRIVATE riparium_planner)

# The CPU cost of TLS handshakes and bulk encryption.
add_executable(riparium_tls_bench EXCLUDE_FROM_ALL tls.cpp)
target_link_libraries(riparium_tls_bench PRIVATE riparium_net)

# The time to the first rows of an external session, and its steady traffic.
add_executable(riparium_polling_bench EXCLUDE_FROM_ALL polling.cpp)
target_include_directories(riparium_polling_bench PRIVATE "${CMAKE_SOURCE_DIR}/tests")
target_link_libraries(riparium_polling_bench PRIVATE riparium_features)

# The window's event-loop gap with a data flow graph of 200 nodes, with 30 brokers on the canvas, with 1,000 groups, and with eight tabs.
if(RIPARIUM_UI)
    add_executable(riparium_flow_bench EXCLUDE_FROM_ALL data_flow.cpp)
    target_link_libraries(riparium_flow_bench PRIVATE riparium_ui_test_support)
    add_executable(riparium_canvas_bench EXCLUDE_FROM_ALL canvas.cpp event_loop_gap.h)
    target_link_libraries(riparium_canvas_bench PRIVATE riparium_ui_test_support)
    add_executable(riparium_applications_bench EXCLUDE_FROM_ALL applications.cpp)
    target_link_libraries(riparium_applications_bench PRIVATE riparium_ui_test_support)
    add_executable(riparium_workspace_bench EXCLUDE_FROM_ALL workspace.cpp)
    target_link_libraries(riparium_workspace_bench PRIVATE riparium_real_window)
    add_dependencies(riparium_workspace_bench ripariumctl)
endif()
