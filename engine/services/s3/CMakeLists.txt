riparium_library(s3 ASIO LINKS riparium_aws_sdk riparium_remote_storage)
riparium_cold(riparium_s3 -Og)
