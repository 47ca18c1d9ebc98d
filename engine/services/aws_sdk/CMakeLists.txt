riparium_library(aws_sdk HEADERS asio LINKS riparium_platform riparium_iam riparium_http riparium_api PRIVATE_LINKS PkgConfig::PUGIXML)
