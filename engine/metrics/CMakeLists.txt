riparium_library(metrics LINKS riparium_api)
riparium_cold(riparium_metrics)
