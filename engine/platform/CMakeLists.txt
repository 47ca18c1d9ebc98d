riparium_library(platform OPTIMISE LINKS riparium_base PRIVATE_LINKS ${CMAKE_DL_LIBS})
