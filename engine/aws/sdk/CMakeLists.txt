riparium_library(sdk LINKS riparium_iam riparium_http riparium_api)
