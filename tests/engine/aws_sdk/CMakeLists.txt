riparium_tests(LABEL unit LINKS riparium_aws_sdk)
