riparium_tests(LABEL unit LINKS riparium_storage)

# One check gives a folder to another user.
riparium_root_test(engine/storage/real_files "$<TARGET_FILE:engine_storage_tests>" real_files)
