riparium_library(sql_api LINKS riparium_api)
