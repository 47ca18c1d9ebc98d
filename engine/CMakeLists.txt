# Each folder is one static library. README.md lists the allowed dependencies, and tests/rules checks them.
find_package(OpenSSL REQUIRED)
find_package(spdlog REQUIRED)
find_package(ZLIB REQUIRED)
pkg_check_modules(LZ4 REQUIRED IMPORTED_TARGET liblz4)
pkg_check_modules(ZSTD REQUIRED IMPORTED_TARGET libzstd)
pkg_check_modules(ISAL REQUIRED IMPORTED_TARGET libisal)
pkg_check_modules(RDKAFKA REQUIRED IMPORTED_TARGET GLOBAL rdkafka)
pkg_check_modules(SQLITE REQUIRED IMPORTED_TARGET sqlite3)
pkg_check_modules(ARCHIVE REQUIRED IMPORTED_TARGET libarchive)
pkg_check_modules(READLINE REQUIRED IMPORTED_TARGET GLOBAL readline)
# Its feature macros would not match the precompiled headers.
set_property(TARGET PkgConfig::READLINE PROPERTY INTERFACE_COMPILE_OPTIONS "")
pkg_check_modules(YAML REQUIRED IMPORTED_TARGET yaml-cpp)
pkg_check_modules(RE2 REQUIRED IMPORTED_TARGET re2)
string(REPLACE "0.0.0" "" RE2_VERSION "${RE2_VERSION}") # older releases do not state their version
# Its -pthread changes nothing with a current C library, but it would not match the precompiled headers.
set_property(TARGET PkgConfig::RE2 PROPERTY INTERFACE_COMPILE_OPTIONS "")
pkg_check_modules(PROTOBUF REQUIRED IMPORTED_TARGET protobuf>=3.21)
set_property(TARGET PkgConfig::PROTOBUF PROPERTY INTERFACE_COMPILE_OPTIONS "")
pkg_check_modules(CBOR REQUIRED IMPORTED_TARGET GLOBAL libcbor)
pkg_check_modules(PUGIXML REQUIRED IMPORTED_TARGET pugixml)
find_library(CCTZ_LIBRARY cctz REQUIRED)
find_package(Snappy REQUIRED)
find_package(CURL 7.87 REQUIRED)
set(RIPARIUM_ENGINE_LIBRARIES "Boost|${Boost_VERSION}|BSL-1.0" "OpenSSL|${OPENSSL_VERSION}|Apache-2.0" "spdlog|${spdlog_VERSION}|MIT"
    "fmt|${fmt_VERSION}|MIT" "librdkafka|${RDKAFKA_VERSION}|BSD-2-Clause" "SQLite|${SQLITE_VERSION}|public domain"
    "ISA-L|${ISAL_VERSION}|BSD-3-Clause" "zlib|${ZLIB_VERSION_STRING}|Zlib" "LZ4|${LZ4_VERSION}|BSD-2-Clause"
    "Snappy|${Snappy_VERSION}|BSD-3-Clause" "Zstandard|${ZSTD_VERSION}|BSD-3-Clause" "yaml-cpp|${YAML_VERSION}|MIT"
    "RE2|${RE2_VERSION}|BSD-3-Clause" "libcurl|${CURL_VERSION_STRING}|curl" "libarchive|${ARCHIVE_VERSION}|BSD-2-Clause"
    "libcbor|${CBOR_VERSION}|MIT" "pugixml|${PUGIXML_VERSION}|MIT" "CCTZ||Apache-2.0"
    "Protocol Buffers|${PROTOBUF_VERSION}|BSD-3-Clause" "GNU Readline|${READLINE_VERSION}|GPL-3.0-or-later" PARENT_SCOPE)

add_library(riparium_asio INTERFACE)
target_compile_definitions(riparium_asio INTERFACE BOOST_ASIO_SEPARATE_COMPILATION BOOST_ASIO_NO_DEPRECATED)
riparium_precompile(standard)
riparium_precompile(asio LINKS riparium_asio HEADERS <boost/asio/as_tuple.hpp> <boost/asio/co_spawn.hpp> <boost/asio/io_context.hpp>
                    <boost/asio/ip/tcp.hpp> <boost/asio/post.hpp> <boost/asio/steady_timer.hpp> <boost/asio/use_awaitable.hpp>)

foreach(folder base io/crypto io/net io/http serde api metrics
               kafka/raft kafka/wire kafka/records kafka/storage kafka/metadata kafka/replica kafka/groups kafka/transactions
               kafka/tiering kafka/remote_storage kafka/shares kafka/security kafka/iam kafka/capture kafka/client kafka/node
               kafka/controller kafka/broker
               services/aws_sdk services/s3 services/workload services/monitoring services/replication services/components
               session/ipc session/router session/admin session/contexts session/external session/local
               features aws/types aws/msk aws/gateway)
    add_subdirectory(${folder})
endforeach()
