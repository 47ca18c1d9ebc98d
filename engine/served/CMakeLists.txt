riparium_library(served ASIO LINKS riparium_view riparium_formats riparium_net)
riparium_cold(riparium_served -Og)
