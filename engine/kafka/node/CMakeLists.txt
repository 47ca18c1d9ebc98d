riparium_library(node OPTIMISE HEADERS asio
    LINKS riparium_platform riparium_client riparium_storage riparium_raft riparium_metadata riparium_metrics
          riparium_capture riparium_iam)
