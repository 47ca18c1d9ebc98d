riparium_library(aws_sdk ASIO LINKS riparium_iam riparium_http riparium_api PRIVATE_LINKS PkgConfig::PUGIXML)
riparium_cold(riparium_aws_sdk -Og)
