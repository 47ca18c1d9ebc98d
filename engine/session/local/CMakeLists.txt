riparium_library(local HEADERS session
    LINKS riparium_platform riparium_broker riparium_controller riparium_load_generators riparium_monitoring riparium_ipc
          riparium_admin riparium_contexts riparium_s3 riparium_components)
