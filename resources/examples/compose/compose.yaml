# A cluster in three AZs and an application that bills orders. Load the Riparium image, and run:  docker compose up
# Then take an AZ away, and watch the invoices continue:  docker compose exec kafka ripariumctl fault az cut a
services:
  kafka:
    image: localhost/riparium
    command: /etc/kafka/docker/run /etc/riparium/cluster.yaml
    ports:
      # Clients on the host use localhost:10201.
      - 127.0.0.1:10201-10203:10201-10203
    volumes:
      - ./cluster.yaml:/etc/riparium/cluster.yaml:ro
      - data:/var/lib/kafka/data

  # Replace this service with your application. It borrows the image for its shell and its Kafka client.
  shop:
    image: localhost/riparium
    command: bash /shop.sh
    healthcheck:
      disable: true
    environment:
      KAFKA_BOOTSTRAP_SERVERS: kafka:20201,kafka:20202,kafka:20203
    volumes:
      - ./shop.sh:/shop.sh:ro
    depends_on:
      kafka:
        condition: service_healthy

volumes:
  data:
