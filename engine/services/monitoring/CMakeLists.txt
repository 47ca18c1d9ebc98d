riparium_library(monitoring HEADERS session
    LINKS riparium_platform riparium_metrics riparium_capture riparium_http riparium_storage
    PRIVATE_LINKS PkgConfig::SQLITE)
