riparium_library(sql_api LINKS riparium_api)
riparium_cold(riparium_sql_api)
