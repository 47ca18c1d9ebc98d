riparium_library(local ASIO LINKS riparium_broker riparium_controller riparium_workload riparium_monitoring riparium_ipc riparium_admin
                 riparium_contexts riparium_s3)
riparium_cold(riparium_local)
