# The transcripts run on the simulator's network and voters.
set(sim "${CMAKE_SOURCE_DIR}/tests/sim")
add_library(riparium_quorum_runner STATIC quorum_runner.cpp quorum_runner.h ${sim}/world.cpp ${sim}/world.h ${sim}/voter.cpp ${sim}/voter.h)
riparium_batches(riparium_quorum_runner 36 standard)
target_link_libraries(riparium_quorum_runner PUBLIC riparium_raft)
target_include_directories(riparium_quorum_runner PUBLIC "${CMAKE_SOURCE_DIR}/tests")
target_compile_definitions(riparium_quorum_runner PUBLIC RIPARIUM_TRANSCRIPTS="${CMAKE_SOURCE_DIR}/tests/transcripts")
riparium_tests(LABEL core LINKS riparium_quorum_runner)
