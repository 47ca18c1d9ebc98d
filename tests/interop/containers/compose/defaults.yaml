# No settings at all.
services:
  kafka:
    image: apache/kafka:latest
    ports: ["9092:9092"]
