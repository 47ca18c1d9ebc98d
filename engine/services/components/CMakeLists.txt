riparium_library(components LINKS riparium_platform riparium_base PRIVATE_LINKS riparium_crypto lazy_archive)

riparium_embed(riparium_components components aws_emulator_files engine/python
               requirements.txt "riparium_aws/*.py" "riparium_aws/*.js")

# The lock files and the Java sources of all services.
riparium_embed(riparium_components components java_files engine/java "locks/*.lock" "*/src/main/*")
