riparium_library(metrics LINKS riparium_view)
riparium_cold(riparium_metrics)
