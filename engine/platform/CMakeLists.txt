riparium_library(platform LINKS riparium_base PRIVATE_LINKS ${CMAKE_DL_LIBS})
