# Transcripts of the cores: each file is both a test and a worked example (see README.md).
foreach(folder raft replica)
    add_subdirectory(${folder})
endforeach()
