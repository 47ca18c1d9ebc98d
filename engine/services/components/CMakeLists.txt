riparium_library(components LINKS riparium_platform riparium_base PRIVATE_LINKS riparium_crypto lazy_archive)

set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS aws_emulator/requirements.txt aws_emulator/launcher.py
             aws_emulator/security_groups.py)
file(READ aws_emulator/requirements.txt requirements)
file(READ aws_emulator/launcher.py launcher)
file(READ aws_emulator/security_groups.py security_groups)
configure_file(embedded_files.cpp.in embedded_files.cpp @ONLY)
target_sources(riparium_components PRIVATE "${CMAKE_CURRENT_BINARY_DIR}/embedded_files.cpp")

# The lock files and the Java sources of all services.
riparium_embed(riparium_components components java_files engine/java "locks/*.lock" "*/src/main/*")
