riparium_library(pipelines ASIO LINKS riparium_http riparium_components riparium_serde
                 PRIVATE_LINKS riparium_iam riparium_aws_sdk riparium_records riparium_contexts PkgConfig::RDKAFKA)
riparium_cold(riparium_pipelines)
