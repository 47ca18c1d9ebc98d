foreach(folder base raft wire formats records storage view metadata replica groups transactions shares security net client node controller broker limits workload watch cluster iam msk)
    add_subdirectory(${folder})
endforeach()
