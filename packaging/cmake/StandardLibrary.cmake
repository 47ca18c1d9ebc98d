# The distribution's libstdc++ is older than the compiler's, which the loader may not know, as with a GCC in /opt.
# So the programs find it in a private folder, both in the build and in an installation.
execute_process(COMMAND "${CMAKE_CXX_COMPILER}" -print-file-name=libstdc++.so.6 OUTPUT_VARIABLE standard_library
                OUTPUT_STRIP_TRAILING_WHITESPACE)
file(REAL_PATH "${standard_library}" standard_library)
set(private_libraries lib/ripariumctl)

# Clang names the distribution's library, whichever it compiles for.
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
    set(CMAKE_BUILD_RPATH "${CMAKE_BINARY_DIR}/${private_libraries}")
    file(MAKE_DIRECTORY "${CMAKE_BUILD_RPATH}")
    file(COPY_FILE "${standard_library}" "${CMAKE_BUILD_RPATH}/libstdc++.so.6" ONLY_IF_DIFFERENT)
endif()
