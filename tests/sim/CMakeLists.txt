# The cores are compiled again with invariant checks and with the bugs of base/planted.h, which --bug enables
# one at a time. All other code comes from the libraries.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS "*.cpp" "*.h")
foreach(core raft replica metadata groups transactions shares tiering)
    file(GLOB_RECURSE core_sources CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/engine/kafka/${core}/*.cpp")
    list(APPEND sources ${core_sources})
endforeach()
# The parts of storage that need no disk.
foreach(name checkpoint_text epoch_cache producer_snapshot producer_state transaction_index)
    list(APPEND sources "${CMAKE_SOURCE_DIR}/engine/kafka/storage/${name}.cpp")
endforeach()
add_executable(riparium_sim ${sources})
target_include_directories(riparium_sim PRIVATE "${CMAKE_SOURCE_DIR}/tests" "${CMAKE_SOURCE_DIR}/engine")
target_compile_definitions(riparium_sim PRIVATE RIPARIUM_PLANTED_BUGS RIPARIUM_INVARIANTS)
target_link_libraries(riparium_sim PRIVATE riparium_records PkgConfig::RE2)
riparium_batches(riparium_sim 60 optimised_standard)
riparium_optimise(riparium_sim)

# Each model's seeds are divided into 16 parts. The first part is a default test, and the others are labelled slow.
function(riparium_simulation model seeds_per_part)
    foreach(part RANGE 15)
        add_test(NAME sim/${model}_${part} COMMAND riparium_sim --model ${model} --seed ${part} --every 16 --seeds ${seeds_per_part})
        set_tests_properties(sim/${model}_${part} PROPERTIES LABELS slow TIMEOUT 1200)
    endforeach()
    set_tests_properties(sim/${model}_0 PROPERTIES LABELS sim)
endfunction()
riparium_simulation(raft 125)
riparium_simulation(cluster 125)
riparium_simulation(shares 38)
riparium_simulation(tiered 25)

# The seeds must reach the situations that tiered storage has to survive.
set(situations "unclean elections" "crashes during a copy" "power cuts during a copy" "store failures" "overlapping copies"
               "follower bootstraps" "bootstraps inside a segment" "reads of cut segments" "turns of deposed leaders"
               "aborts of finished copies" "copies that finished after their abort" "objects without metadata removed"
               "segments of abandoned lineages" "segments of deleted topics" "segments deleted by disabling"
               "log starts moved by size" "log starts moved by time" "stale log starts corrected")
list(TRANSFORM situations PREPEND "--require;")
add_test(NAME sim/tiered_coverage COMMAND riparium_sim --model tiered --seed 1000 --seeds 1000 ${situations})
set_tests_properties(sim/tiered_coverage PROPERTIES LABELS slow TIMEOUT 1200)

# The simulation must find every planted bug, which shows that its faults are harsh enough. README.md lists the bugs.
# These tests check the simulator and not the product, so they are labelled slow.
function(riparium_planted model)
    foreach(bug ${ARGN})
        add_test(NAME sim/planted_${bug} COMMAND riparium_sim --model ${model} --bug ${bug} --seeds 2000)
        set_tests_properties(sim/planted_${bug} PROPERTIES LABELS slow TIMEOUT 1200)
    endforeach()
endfunction()
riparium_planted(raft vote_without_log_check vote_twice vote_not_persisted epoch_forgotten restart_leads_on
                 unsynced_counts ack_before_sync no_divergence_check follower_commits_all half_is_enough
                 diverging_counts)
riparium_planted(cluster only_leader_counts never_truncates late_answers_count epochs_not_compared elects_anybody
                 commit_below_min_isr join_before_caught_up unclean_stays_eligible incarnations_not_compared
                 proposed_do_not_count elects_beside_isr recovery_ignores_logs
                 answers_before_decided marks_before_decided decisions_forgotten
                 timeout_fences_nobody late_markers_accepted undecided_is_stable generation_comes_again
                 old_parts_given former_members_commit aborted_offsets_count commits_answered_early
                 given_before_given_up)
riparium_planted(shares acknowledged_before_stored gaps_are_done)
riparium_planted(tiered copies_uncommitted failed_upload_finishes aborted_copy_finishes abort_deletes_finished
                 deletion_not_read_back interrupted_copies_kept deposed_leader_deletes lineage_ignored
                 both_tiers_counted stale_log_start_kept unknown_topic_is_deleted)
