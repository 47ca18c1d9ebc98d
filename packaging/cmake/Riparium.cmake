# Compiler settings and the three target kinds of the project: engine libraries, window libraries, tests.
include(GNUInstallDirs)

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/bin")

find_program(MOLD mold)
if(MOLD AND CMAKE_CXX_COMPILER_ID STREQUAL GNU)
    add_link_options(-fuse-ld=mold)
endif()

# Names and lines are enough to read where a release died; all the rest costs a third of the time to build it.
set(CMAKE_CXX_FLAGS_RELWITHDEBINFO "-O2 -g1 -DNDEBUG")
add_compile_options(-Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wnon-virtual-dtor -Woverloaded-virtual
                    -Wimplicit-fallthrough -Wno-missing-field-initializers)
# Asserts name their file from the root of the sources: the same program wherever the clone lies.
add_compile_options("-fmacro-prefix-map=${CMAKE_SOURCE_DIR}/=")
# A compiler that collects no garbage below a GiB is a tenth faster; it needs that much for each job.
cmake_host_system_information(RESULT memory QUERY TOTAL_PHYSICAL_MEMORY)
cmake_host_system_information(RESULT cores QUERY NUMBER_OF_LOGICAL_CORES)
math(EXPR memory "${memory} / ${cores}")
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND memory GREATER 2500)
    add_compile_options(--param=ggc-min-heapsize=1048576)
endif()
if(RIPARIUM_UNITY AND CMAKE_CXX_COMPILER_ID STREQUAL GNU) # GCC takes a source read together with others for a header.
    add_compile_options(-Wno-subobject-linkage)
endif()
if(RIPARIUM_WERROR)
    add_compile_options(-Werror)
endif()
if(RIPARIUM_SANITIZE)
    add_compile_options(-fsanitize=${RIPARIUM_SANITIZE} -fno-omit-frame-pointer)
    set(CMAKE_CXX_FLAGS_DEBUG -g1) # A report needs only function names and lines.
    add_link_options(-fsanitize=${RIPARIUM_SANITIZE})
    add_compile_definitions(RIPARIUM_SANITIZED)
    if(RIPARIUM_SANITIZE MATCHES "thread")
        add_compile_definitions(BOOST_ASIO_DISABLE_FENCED_BLOCK)
        add_compile_options(-Wno-tsan)
    endif()
endif()
if(RIPARIUM_HARDEN) # The compilers of Debian and Ubuntu make position-independent executables by default.
    add_compile_options(-Wp,-U_FORTIFY_SOURCE,-D_FORTIFY_SOURCE=2 -fstack-protector-strong -fstack-clash-protection)
    if(CMAKE_SYSTEM_PROCESSOR STREQUAL x86_64)
        add_compile_options(-fcf-protection)
    elseif(CMAKE_SYSTEM_PROCESSOR STREQUAL aarch64)
        add_compile_options(-mbranch-protection=standard)
    endif()
    add_link_options(LINKER:-z,relro,-z,now,-z,noexecstack)
endif()
if(RIPARIUM_LTO)
    set(CMAKE_INTERPROCEDURAL_OPTIMIZATION ON)
endif()
if(RIPARIUM_INVARIANTS)
    add_compile_definitions(RIPARIUM_INVARIANTS)
endif()

find_package(Boost 1.78 REQUIRED)
find_package(Threads REQUIRED)
find_package(PkgConfig REQUIRED)
find_package(fmt REQUIRED)

# riparium_precompile(NAME LINKS lib ... HEADERS <header> ...): the standard library and these, read once for all batches that name it.
function(riparium_precompile name)
    cmake_parse_arguments(ARG "" "" "LINKS;HEADERS" ${ARGN})
    file(CONFIGURE OUTPUT "${CMAKE_BINARY_DIR}/nothing.cpp" CONTENT "")
    add_library(riparium_${name}_headers OBJECT EXCLUDE_FROM_ALL "${CMAKE_BINARY_DIR}/nothing.cpp")
    target_link_libraries(riparium_${name}_headers PRIVATE fmt::fmt Boost::headers ${ARG_LINKS})
    target_precompile_headers(riparium_${name}_headers PRIVATE <algorithm> <charconv> <chrono> <deque> <filesystem> <functional> <map>
                              <memory> <mutex> <optional> <ranges> <set> <span> <unordered_map> <variant>
                              <fmt/format.h> ${ARG_HEADERS})
endfunction()

# Small sources that read the same headers are compiled together, at most SIZE files of one folder at a time: from nothing
# that takes a fifth of the time. So a name in an anonymous namespace is used once in a folder (tests/rules). The preset
# `dev` compiles every file by itself. HEADERS: a name of riparium_precompile.
function(riparium_batches target size headers)
    if(NOT CMAKE_DISABLE_PRECOMPILE_HEADERS)
        target_precompile_headers(${target} REUSE_FROM riparium_${headers}_headers)
    endif()
    if(NOT RIPARIUM_UNITY)
        return()
    endif()
    set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
    get_target_property(sources ${target} SOURCES)
    list(FILTER sources INCLUDE REGEX "\\.cpp$")
    foreach(source ${sources})
        get_filename_component(folder "${source}" ABSOLUTE)
        get_filename_component(folder "${folder}" DIRECTORY)
        file(RELATIVE_PATH folder "${CMAKE_SOURCE_DIR}" "${folder}")
        # The subfolders of a library share its batches. tests/rules has the same pattern.
        if(folder MATCHES "^(engine/features/[^/]+(/[^/]+)?|engine/(io|kafka|session|services|aws)/[^/]+|engine/[^/]+|ui/shell|app/ctl(/features/[^/]+)?)")
            set(folder "${CMAKE_MATCH_1}")
        endif()
        string(MAKE_C_IDENTIFIER "${folder}" folder)
        math(EXPR batch "(${count_${folder}} + 0) / ${size}")
        math(EXPR count_${folder} "${count_${folder}} + 1")
        set_source_files_properties("${source}" TARGET_DIRECTORY ${target} PROPERTIES UNITY_GROUP "${folder}_${batch}")
    endforeach()
endfunction()

# riparium_moc(TARGET): its QObjects, each header read by itself.
function(riparium_moc target)
    get_target_property(RIPARIUM_MOC Qt6::moc IMPORTED_LOCATION)
    configure_file("${CMAKE_SOURCE_DIR}/packaging/cmake/moc.in" "${CMAKE_BINARY_DIR}/moc" @ONLY)
    set_target_properties(${target} PROPERTIES AUTOMOC ON AUTOMOC_EXECUTABLE "${CMAKE_BINARY_DIR}/moc")
endfunction()

# The preset `release` optimises code outside the data path less, which saves a third of the build time. `dist` does not.
function(riparium_cold target)
    target_compile_options(${target} PRIVATE "$<$<CONFIG:RelWithDebInfo>:-O1;${ARGN}>")
endfunction()

# riparium_library(NAME [ASIO] LINKS lib ...): static library riparium_NAME of every .cpp in the current folder,
# included as "NAME/header.h". ASIO: its sources read Asio. GENERATED: more sources, in the build folder.
function(riparium_library name)
    cmake_parse_arguments(ARG "ASIO" "" "GENERATED;LINKS;PRIVATE_LINKS" ${ARGN})
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS "*.cpp" "*.h")
    if(EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/api/CMakeLists.txt") # A feature's interface is a library of its own.
        add_subdirectory(api)
        get_target_property(interface_sources riparium_${name}_api SOURCES)
        list(REMOVE_ITEM sources ${interface_sources})
        list(APPEND ARG_LINKS riparium_${name}_api)
    endif()
    if(NOT "${sources}" MATCHES "\\.cpp")
        add_library(riparium_${name} INTERFACE)
        target_include_directories(riparium_${name} INTERFACE "${CMAKE_SOURCE_DIR}/engine")
        target_link_libraries(riparium_${name} INTERFACE ${ARG_LINKS} ${ARG_PRIVATE_LINKS})
        return()
    endif()
    add_library(riparium_${name} STATIC ${sources} ${ARG_GENERATED})
    if(ARG_ASIO)
        riparium_batches(riparium_${name} 24 asio)
    else()
        riparium_batches(riparium_${name} 24 standard)
    endif()
    target_include_directories(riparium_${name} PUBLIC "${CMAKE_SOURCE_DIR}/engine")
    target_link_libraries(riparium_${name} PUBLIC ${ARG_LINKS} PRIVATE ${ARG_PRIVATE_LINKS})
endfunction()

# riparium_cluster_test(NAME command ...): a test that starts clusters. It gets its own network namespace. Where the system
# allows none (RIPARIUM_ISOLATE is empty), such tests run one at a time.
function(riparium_cluster_test name)
    add_test(NAME "${name}" COMMAND ${RIPARIUM_ISOLATE} ${ARGN})
    if(NOT RIPARIUM_ISOLATE)
        set_tests_properties("${name}" PROPERTIES RESOURCE_LOCK clusters)
    endif()
endfunction()

# riparium_tests(LABEL label LINKS lib ...): one program of all *_test.cpp in the folder, and one CTest entry for each.
# WINDOWS: they need a QApplication. CLUSTERS: they start clusters, see riparium_cluster_test.
function(riparium_tests)
    cmake_parse_arguments(ARG "WINDOWS;CLUSTERS" "LABEL;TIMEOUT" "LINKS;ENVIRONMENT" ${ARGN})
    if(NOT ARG_TIMEOUT)
        set(ARG_TIMEOUT 600)
    endif()
    if(RIPARIUM_SANITIZE) # they cost up to ten times the time
        math(EXPR ARG_TIMEOUT "${ARG_TIMEOUT} * 10")
        list(APPEND ARG_ENVIRONMENT "TSAN_OPTIONS=suppressions=${CMAKE_SOURCE_DIR}/tests/tsan.supp"
                                    "LSAN_OPTIONS=suppressions=${CMAKE_SOURCE_DIR}/tests/lsan.supp")
    endif()
    list(APPEND ARG_ENVIRONMENT "QTEST_FUNCTION_TIMEOUT=${ARG_TIMEOUT}000")
    file(RELATIVE_PATH folder "${CMAKE_SOURCE_DIR}/tests" "${CMAKE_CURRENT_SOURCE_DIR}")
    string(REPLACE "/" "_" program "${folder}_tests")
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS "*_test.cpp")
    add_executable(${program} ${sources})
    set_target_properties(${program} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/tests")
    riparium_moc(${program})
    if(ARG_WINDOWS)
        riparium_batches(${program} 20 widgets)
        riparium_cold(${program} -Og) # the window's precompiled headers do not fit -O0
    else()
        riparium_batches(${program} 20 qt)
        riparium_cold(${program} -O0)
    endif()
    target_compile_definitions(${program} PRIVATE RIPARIUM_TEST_DATA="${CMAKE_SOURCE_DIR}/tests/data")
    target_include_directories(${program} PRIVATE "${CMAKE_SOURCE_DIR}/tests" "${CMAKE_SOURCE_DIR}/engine")
    target_link_libraries(${program} PRIVATE ${ARG_LINKS} Qt6::Test
                          $<IF:$<BOOL:${ARG_WINDOWS}>,riparium_window_test_main,riparium_test_main>)
    foreach(source ${sources})
        get_filename_component(stem "${source}" NAME_WE)
        string(REPLACE "_test" "" stem "${stem}")
        if(ARG_CLUSTERS)
            riparium_cluster_test("${folder}/${stem}" "$<TARGET_FILE:${program}>" ${stem})
        else()
            add_test(NAME "${folder}/${stem}" COMMAND ${program} ${stem})
        endif()
        set_tests_properties("${folder}/${stem}" PROPERTIES LABELS "${ARG_LABEL}" TIMEOUT ${ARG_TIMEOUT}
                             SKIP_REGULAR_EXPRESSION " 0 failed, [1-9][0-9]* skipped" ENVIRONMENT
                             "QT_QPA_PLATFORM=offscreen;XDG_STATE_HOME=${CMAKE_BINARY_DIR}/state;XDG_CACHE_HOME=${CMAKE_BINARY_DIR}/cache;RIPARIUM_SECRET_STORE=file;${ARG_ENVIRONMENT}")
    endforeach()
endfunction()

# Compiles the text files below `folder` that match the further arguments into `target`, as namespace::name.
function(riparium_embed target namespace name folder)
    set(root "${CMAKE_SOURCE_DIR}/${folder}")
    set(script "${CMAKE_SOURCE_DIR}/packaging/cmake/EmbedFiles.cmake")
    set(output "${CMAKE_CURRENT_BINARY_DIR}/${name}.cpp")
    list(TRANSFORM ARGN PREPEND "${root}/" OUTPUT_VARIABLE patterns)
    file(GLOB_RECURSE files CONFIGURE_DEPENDS RELATIVE "${root}" ${patterns})
    list(TRANSFORM files PREPEND "${root}/" OUTPUT_VARIABLE paths)
    add_custom_command(OUTPUT "${output}" DEPENDS ${paths} "${script}" WORKING_DIRECTORY "${root}" VERBATIM
                       COMMAND "${CMAKE_COMMAND}" "-DFILES=${files}" "-DOUTPUT=${output}" -DNAMESPACE=${namespace} -DNAME=${name} -P "${script}")
    target_sources(${target} PRIVATE "${output}")
    set_source_files_properties("${output}" PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endfunction()
