# How compilers are started: how many at once, and whether through ccache (decision 0151).

# The pool keeps a plain `cmake --build` within the machine's memory. packaging/build also allows for what other programs use.
execute_process(COMMAND "${CMAKE_CURRENT_LIST_DIR}/../jobs" --idle OUTPUT_VARIABLE compiler_jobs OUTPUT_STRIP_TRAILING_WHITESPACE
                COMMAND_ERROR_IS_FATAL ANY)
set_property(GLOBAL APPEND PROPERTY JOB_POOLS compilers=${compiler_jobs})
set(CMAKE_JOB_POOL_COMPILE compilers)
set(CMAKE_JOB_POOL_LINK compilers)

find_program(CCACHE ccache)
if(RIPARIUM_CCACHE AND CCACHE AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
    # See "Precompiled headers" in ccache's manual. The two file times admit a header that was precompiled a moment ago.
    set(CMAKE_CXX_COMPILER_LAUNCHER env CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime "${CCACHE}")
    if(CMAKE_CXX_COMPILER_ID MATCHES Clang)
        add_compile_options("SHELL:-Xclang -fno-pch-timestamp")
    endif()
endif()
