# Compiler settings and the three target kinds of the project: engine libraries, window libraries, tests.
include(GNUInstallDirs)
include(CompilerJobs)

if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16)
    message(FATAL_ERROR "Riparium needs GCC 16 or later, but ${CMAKE_CXX_COMPILER} is GCC ${CMAKE_CXX_COMPILER_VERSION}.")
endif()

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF) # A scan runs the preprocessor on every source, and none is a module.
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/bin")

# An installed mold can be too old for the compiler.
include(CheckLinkerFlag)
check_linker_flag(CXX -fuse-ld=mold MOLD_WORKS)
if(MOLD_WORKS AND CMAKE_CXX_COMPILER_ID STREQUAL GNU)
    add_link_options(-fuse-ld=mold)
endif()

# Debug symbols are found by this ID, which only some builds of GCC add by themselves.
add_link_options(LINKER:--build-id)

# The build type Quick is for app/run and tests/run. It compiles fast, and riparium_optimise() marks the code whose speed users
# notice (decision 0150). A backtrace has function names, but no lines.
set(CMAKE_CXX_FLAGS_QUICK "-Og -DNDEBUG")

add_compile_options(-Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wnon-virtual-dtor -Woverloaded-virtual
                    -Wimplicit-fallthrough -Wno-missing-field-initializers)
# What a later Qt deprecates has no replacement in Qt 6.4, which Debian 12 has.
add_compile_definitions(QT_WARN_DEPRECATED_UP_TO=0x060400)
# Asserts name their file from the root of the sources: the same program wherever the clone lies.
add_compile_options("-fmacro-prefix-map=${CMAKE_SOURCE_DIR}/=")
# A compiler that collects no garbage below a GiB is a tenth faster. packaging/jobs allows for that memory.
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
    add_compile_options(--param=ggc-min-heapsize=1048576)
endif()
if(RIPARIUM_UNITY AND CMAKE_CXX_COMPILER_ID STREQUAL GNU) # GCC takes a source read together with others for a header.
    add_compile_options(-Wno-subobject-linkage)
endif()
# These are false for a lookup that takes a temporary key, and for Asio's coroutine frames.
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
    add_compile_options(-Wno-dangling-reference -Wno-mismatched-new-delete)
endif()
# The tests run where char is signed. On arm64, it is unsigned by default.
if(CMAKE_SYSTEM_PROCESSOR STREQUAL aarch64)
    add_compile_options(-fsigned-char)
endif()
if(RIPARIUM_WERROR)
    add_compile_options(-Werror)
endif()
if(RIPARIUM_SANITIZE)
    add_compile_options(-fsanitize=${RIPARIUM_SANITIZE} -fno-sanitize-recover=all -fno-omit-frame-pointer)
    # Inlining leaves far fewer functions to instrument, and a report needs only function names and lines.
    set(CMAKE_CXX_FLAGS_DEBUG "-Og -g1")
    add_link_options(-fsanitize=${RIPARIUM_SANITIZE})
    add_compile_definitions(RIPARIUM_SANITIZED)
    set(RIPARIUM_TEST_LAUNCHER "${CMAKE_SOURCE_DIR}/tests/sanitized")
endif()
if(RIPARIUM_SANITIZE MATCHES "address")
    # These find what stays within its allocation, such as the value of an empty optional.
    add_compile_definitions(_GLIBCXX_ASSERTIONS)
    # A call for each check compiles a third faster than inline code.
    add_compile_options($<$<CXX_COMPILER_ID:GNU>:--param=asan-instrumentation-with-call-threshold=0>)
    # Beside GCC's shared libasan, the shared libubsan ignores log_path.
    add_link_options("$<$<CXX_COMPILER_ID:GNU>:-static-libasan;-static-libubsan>")
elseif(RIPARIUM_SANITIZE MATCHES "thread")
    add_compile_definitions(BOOST_ASIO_DISABLE_FENCED_BLOCK)
    add_compile_options(-Wno-tsan)
    add_library(riparium_libc_threads STATIC "${CMAKE_SOURCE_DIR}/tests/support/libc_threads.cpp")
    link_libraries(riparium_libc_threads)
    add_link_options(LINKER:--undefined=thrd_create)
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

find_package(Boost 1.81 REQUIRED CONFIG)
find_package(Threads REQUIRED)
find_package(PkgConfig REQUIRED)
find_package(fmt REQUIRED)

# riparium_precompile(NAME LINKS lib ... HEADERS <header> ... OWN_HEADERS <header> ...): precompiles the standard library and
# these headers for all targets that name the set. OWN_HEADERS are the project's. They are left out without RIPARIUM_UNITY, so
# that an edit rebuilds only the sources that include the header.
function(riparium_precompile name)
    cmake_parse_arguments(ARG "" "" "LINKS;HEADERS;OWN_HEADERS" ${ARGN})
    set(target riparium_${name}_headers)

    file(CONFIGURE OUTPUT "${CMAKE_BINARY_DIR}/nothing.cpp" CONTENT "")
    add_library(${target} OBJECT EXCLUDE_FROM_ALL "${CMAKE_BINARY_DIR}/nothing.cpp")
    target_include_directories(${target} PRIVATE "${CMAKE_SOURCE_DIR}" "${CMAKE_SOURCE_DIR}/engine" "${CMAKE_BINARY_DIR}/generated")
    target_link_libraries(${target} PRIVATE fmt::fmt Boost::headers ${ARG_LINKS})

    target_precompile_headers(${target} PRIVATE <algorithm> <charconv> <chrono> <deque> <filesystem> <functional> <map> <memory> <mutex>
                              <optional> <ranges> <set> <span> <unordered_map> <variant> <fmt/ranges.h> ${ARG_HEADERS})
    if(RIPARIUM_UNITY)
        target_precompile_headers(${target} PRIVATE <base/bytes.h> <base/clock.h> <base/result.h> <base/uuid.h> ${ARG_OWN_HEADERS})
    endif()
endfunction()

# riparium_batches(TARGET SIZE HEADERS): compiles the target's sources in equal batches of at most SIZE files, with the precompiled
# set HEADERS. A batch reads its headers and instantiates its templates once, but a larger one needs more memory. Any sources may
# share a batch, so a name in an anonymous namespace is used once in a target (tests/rules). The preset `dev` makes no batches.
function(riparium_batches target size headers)
    if(NOT CMAKE_DISABLE_PRECOMPILE_HEADERS)
        target_precompile_headers(${target} REUSE_FROM riparium_${headers}_headers)
    endif()
    if(NOT RIPARIUM_UNITY)
        return()
    endif()

    # Debug information, sanitizers and full optimisation need more memory for each file.
    if(NOT CMAKE_BUILD_TYPE STREQUAL Quick)
        math(EXPR size "(${size} + 1) / 2")
    endif()

    get_target_property(sources ${target} SOURCES)
    list(FILTER sources INCLUDE REGEX "\\.cpp$")
    list(LENGTH sources source_count)
    math(EXPR batch_count "(${source_count} + ${size} - 1) / ${size}")
    # The two spare places are for sources that are added later, such as the output of moc.
    math(EXPR batch_size "(${source_count} + 2 + ${batch_count} - 1) / ${batch_count}")
    set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE ${batch_size})
endfunction()

# riparium_moc(TARGET): its QObjects, each header read by itself.
function(riparium_moc target)
    get_target_property(RIPARIUM_MOC Qt6::moc IMPORTED_LOCATION)
    configure_file("${CMAKE_SOURCE_DIR}/packaging/cmake/moc.in" "${CMAKE_BINARY_DIR}/moc" @ONLY)
    set_target_properties(${target} PROPERTIES AUTOMOC ON AUTOMOC_EXECUTABLE "${CMAKE_BINARY_DIR}/moc")
endfunction()

# riparium_optimise(TARGET): the build type Quick optimises this target, because it runs for every record. Its precompiled headers
# must be optimised too. GCC accepts those of another level, but then applies some of their settings, or crashes.
function(riparium_optimise target)
    # Nearly all that -O2 gains here comes from its inlining.
    set(inlining "$<$<CXX_COMPILER_ID:GNU>:-finline-small-functions;-finline-functions>")
    target_compile_options(${target} PRIVATE "$<$<CONFIG:Quick>:-O1;${inlining}>")
endfunction()

# riparium_library(NAME [OPTIMISE] [HEADERS set] LINKS lib ...): the static library riparium_NAME of every .cpp below
# the current folder. See riparium_optimise and riparium_batches for the options. GENERATED: more sources, in the build folder.
# WITHOUT: a subfolder that is a library of its own.
function(riparium_library name)
    cmake_parse_arguments(ARG "OPTIMISE" "HEADERS;WITHOUT" "GENERATED;LINKS;PRIVATE_LINKS" ${ARGN})
    if(NOT ARG_HEADERS)
        set(ARG_HEADERS standard)
    endif()

    file(GLOB_RECURSE sources CONFIGURE_DEPENDS "*.cpp" "*.h")
    if(ARG_WITHOUT)
        file(GLOB_RECURSE excluded_sources "${ARG_WITHOUT}/*")
        list(REMOVE_ITEM sources ${excluded_sources})
    endif()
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
    if(ARG_OPTIMISE)
        riparium_optimise(riparium_${name})
        riparium_batches(riparium_${name} 80 optimised_${ARG_HEADERS})
    else()
        riparium_batches(riparium_${name} 80 ${ARG_HEADERS})
    endif()
    target_include_directories(riparium_${name} PUBLIC "${CMAKE_SOURCE_DIR}/engine")
    target_link_libraries(riparium_${name} PUBLIC ${ARG_LINKS} PRIVATE ${ARG_PRIVATE_LINKS})
endfunction()

# riparium_test(NAME command ...): a test that runs without privileges, also if root starts it.
function(riparium_test name)
    add_test(NAME "${name}" COMMAND ${RIPARIUM_TEST_LAUNCHER} "${CMAKE_SOURCE_DIR}/tests/unprivileged" ${ARGN})
endfunction()

# riparium_root_test(NAME command ...): the test NAME_as_root, which needs root and has its own network namespace.
function(riparium_root_test name)
    add_test(NAME "${name}_as_root" COMMAND ${RIPARIUM_TEST_LAUNCHER} "${CMAKE_SOURCE_DIR}/tests/isolate" ${ARGN})
    set_tests_properties("${name}_as_root" PROPERTIES LABELS root TIMEOUT 900)
endfunction()

# riparium_cluster_test(NAME command ...): a test that starts clusters. It gets its own network namespace. Where the system
# allows none (RIPARIUM_ISOLATE is empty), such tests run one at a time. Only one named *_slow keeps root's privileges.
function(riparium_cluster_test name)
    if(NOT name MATCHES "_slow$")
        list(PREPEND ARGN "${CMAKE_SOURCE_DIR}/tests/unprivileged")
    endif()
    add_test(NAME "${name}" COMMAND ${RIPARIUM_TEST_LAUNCHER} ${RIPARIUM_ISOLATE} ${ARGN})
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
    endif()
    list(PREPEND ARG_ENVIRONMENT QT_QPA_PLATFORM=offscreen "XDG_STATE_HOME=${CMAKE_BINARY_DIR}/state"
                                 "XDG_CACHE_HOME=${CMAKE_BINARY_DIR}/cache" "XDG_CONFIG_HOME=${CMAKE_BINARY_DIR}/config"
                                 RIPARIUM_SECRET_STORE=file)
    list(APPEND ARG_ENVIRONMENT "QTEST_FUNCTION_TIMEOUT=${ARG_TIMEOUT}000")
    file(RELATIVE_PATH folder "${CMAKE_SOURCE_DIR}/tests" "${CMAKE_CURRENT_SOURCE_DIR}")
    string(REPLACE "/" "_" program "${folder}_tests")
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS "*_test.cpp")
    add_executable(${program} ${sources})
    set_target_properties(${program} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/tests")
    riparium_moc(${program})
    if(ARG_WINDOWS)
        riparium_batches(${program} 36 widgets)
    else()
        riparium_batches(${program} 36 qt)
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
            riparium_test("${folder}/${stem}" "$<TARGET_FILE:${program}>" ${stem})
        endif()
        set_tests_properties("${folder}/${stem}" PROPERTIES LABELS "${ARG_LABEL}" TIMEOUT ${ARG_TIMEOUT}
                             SKIP_REGULAR_EXPRESSION " 0 failed, [1-9][0-9]* skipped" ENVIRONMENT "${ARG_ENVIRONMENT}")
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
                       COMMAND "${CMAKE_COMMAND}" "-DFILES=${files}" "-DOUTPUT=${output}"
                               -DNAMESPACE=${namespace} -DNAME=${name} -P "${script}")
    target_sources(${target} PRIVATE "${output}")
    set_source_files_properties("${output}" PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endfunction()
