# Each folder is one static library; DESIGN of the dependencies: engine/README.md, enforced by tests/rules.
find_package(OpenSSL REQUIRED)
find_package(spdlog REQUIRED)
find_package(ZLIB REQUIRED)
pkg_check_modules(LZ4 REQUIRED IMPORTED_TARGET liblz4)
pkg_check_modules(ZSTD REQUIRED IMPORTED_TARGET libzstd)
pkg_check_modules(ISAL REQUIRED IMPORTED_TARGET libisal)
pkg_check_modules(RDKAFKA REQUIRED IMPORTED_TARGET rdkafka++)
find_package(Snappy REQUIRED)

add_library(riparium_asio INTERFACE)
target_compile_definitions(riparium_asio INTERFACE BOOST_ASIO_SEPARATE_COMPILATION BOOST_ASIO_NO_DEPRECATED)
riparium_precompile(standard)
riparium_precompile(asio LINKS riparium_asio HEADERS <boost/asio/as_tuple.hpp> <boost/asio/co_spawn.hpp> <boost/asio/io_context.hpp>
                    <boost/asio/ip/tcp.hpp> <boost/asio/post.hpp> <boost/asio/steady_timer.hpp> <boost/asio/use_awaitable.hpp>)

foreach(folder base raft wire formats records storage view metadata replica groups transactions shares security net client node controller broker workload cluster)
    add_subdirectory(${folder})
endforeach()
