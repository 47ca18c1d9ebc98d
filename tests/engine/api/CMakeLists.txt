riparium_tests(LABEL unit LINKS riparium_api riparium_planner)
