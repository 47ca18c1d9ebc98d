# Each folder is one static library. README.md lists the allowed dependencies, and tests/rules checks them.
find_package(OpenSSL REQUIRED)
find_package(spdlog REQUIRED)
find_package(ZLIB REQUIRED)
pkg_check_modules(LZ4 REQUIRED IMPORTED_TARGET liblz4)
pkg_check_modules(ZSTD REQUIRED IMPORTED_TARGET libzstd)
pkg_check_modules(ISAL REQUIRED IMPORTED_TARGET libisal)
pkg_check_modules(RDKAFKA REQUIRED IMPORTED_TARGET GLOBAL rdkafka)
pkg_check_modules(SQLITE REQUIRED IMPORTED_TARGET sqlite3)
pkg_check_modules(ARCHIVE REQUIRED libarchive)
pkg_check_modules(READLINE REQUIRED readline)
pkg_check_modules(YAML REQUIRED IMPORTED_TARGET yaml-cpp)
pkg_check_modules(RE2 REQUIRED IMPORTED_TARGET GLOBAL re2)
string(REPLACE "0.0.0" "" RE2_VERSION "${RE2_VERSION}") # older releases do not state their version
# Its -pthread changes nothing with a current C library, but it would not match the precompiled headers.
set_property(TARGET PkgConfig::RE2 PROPERTY INTERFACE_COMPILE_OPTIONS "")
pkg_check_modules(PROTOBUF REQUIRED IMPORTED_TARGET protobuf>=3.21)
set_property(TARGET PkgConfig::PROTOBUF PROPERTY INTERFACE_COMPILE_OPTIONS "")
pkg_check_modules(CBOR REQUIRED IMPORTED_TARGET GLOBAL libcbor)
pkg_check_modules(PUGIXML REQUIRED IMPORTED_TARGET pugixml)
pkg_check_modules(ICU REQUIRED IMPORTED_TARGET icu-uc)
find_package(absl REQUIRED)
find_package(Snappy REQUIRED)
find_package(CURL 7.87 REQUIRED)
set(RIPARIUM_ENGINE_LIBRARIES "Boost|${Boost_VERSION}|BSL-1.0" "OpenSSL|${OPENSSL_VERSION}|Apache-2.0" "spdlog|${spdlog_VERSION}|MIT"
    "fmt|${fmt_VERSION}|MIT" "librdkafka|${RDKAFKA_VERSION}|BSD-2-Clause" "SQLite|${SQLITE_VERSION}|public domain"
    "ISA-L|${ISAL_VERSION}|BSD-3-Clause" "zlib|${ZLIB_VERSION_STRING}|Zlib" "LZ4|${LZ4_VERSION}|BSD-2-Clause"
    "Snappy|${Snappy_VERSION}|BSD-3-Clause" "Zstandard|${ZSTD_VERSION}|BSD-3-Clause" "yaml-cpp|${YAML_VERSION}|MIT"
    "RE2|${RE2_VERSION}|BSD-3-Clause" "libcurl|${CURL_VERSION_STRING}|curl" "libarchive|${ARCHIVE_VERSION}|BSD-2-Clause"
    "libcbor|${CBOR_VERSION}|MIT" "pugixml|${PUGIXML_VERSION}|MIT" "Abseil|${absl_VERSION}|Apache-2.0"
    "Protocol Buffers|${PROTOBUF_VERSION}|BSD-3-Clause" "GNU Readline|${READLINE_VERSION}|GPL-3.0-or-later"
    "ICU|${ICU_VERSION}|Unicode-3.0" PARENT_SCOPE)

# The target lazy_NAME has only the headers of a library that base::LazyLibrary loads. The programs do not name such a library
# as a dependency, so optional-libraries.txt lists it for packaging.
macro(riparium_lazy_library name soname)
    find_library(LAZY_${name} ${soname} REQUIRED)
    string(APPEND lazy_libraries "${LAZY_${name}}\n")
    add_library(lazy_${name} INTERFACE)
    target_include_directories(lazy_${name} SYSTEM INTERFACE ${ARGN})
    target_link_libraries(lazy_${name} INTERFACE ${CMAKE_DL_LIBS})
endmacro()
riparium_lazy_library(archive libarchive.so.13 ${ARCHIVE_INCLUDE_DIRS})
riparium_lazy_library(curl libcurl.so.4 ${CURL_INCLUDE_DIRS})
riparium_lazy_library(rdkafka librdkafka.so.1 ${RDKAFKA_INCLUDE_DIRS})
riparium_lazy_library(readline libreadline.so.8 ${READLINE_INCLUDE_DIRS})
string(REPLACE "${CMAKE_SYSROOT}/" "/" lazy_libraries "${lazy_libraries}")
file(WRITE "${CMAKE_BINARY_DIR}/optional-libraries.txt" "${lazy_libraries}")

add_library(riparium_asio INTERFACE)
target_compile_definitions(riparium_asio INTERFACE BOOST_ASIO_SEPARATE_COMPILATION BOOST_ASIO_NO_DEPRECATED)

set(asio_headers <boost/asio/as_tuple.hpp> <boost/asio/co_spawn.hpp> <boost/asio/io_context.hpp> <boost/asio/ip/tcp.hpp>
                 <boost/asio/post.hpp> <boost/asio/steady_timer.hpp> <boost/asio/use_awaitable.hpp>)
riparium_precompile(standard)
riparium_precompile(session LINKS riparium_asio HEADERS ${asio_headers}
                    OWN_HEADERS <api/rows/row_store.h> <api/session.h> <base/json/members.h> <base/log.h> <base/text.h>
                                <io/http/client.h> <io/net/loop.h>)

riparium_precompile(optimised_standard)
riparium_optimise(riparium_optimised_standard_headers)
riparium_precompile(optimised_asio LINKS riparium_asio HEADERS ${asio_headers} OWN_HEADERS <base/log.h> <io/net/loop.h>)
riparium_optimise(riparium_optimised_asio_headers)

foreach(folder base platform io/crypto io/net io/http serde profile api analysis planner metrics
               kafka/raft kafka/wire kafka/records kafka/storage kafka/metadata kafka/replica kafka/groups kafka/transactions
               kafka/tiering kafka/remote_storage kafka/shares kafka/security kafka/iam kafka/capture kafka/client kafka/node
               kafka/controller kafka/broker
               services/aws_sdk services/s3 services/load_generators services/monitoring services/copy services/components
               session/ipc session/router session/admin session/contexts session/external session/local
               features aws/types aws/msk aws/gateway)
    add_subdirectory(${folder})
endforeach()
