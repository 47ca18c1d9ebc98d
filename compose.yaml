# `docker compose up --build` prints a link that opens Riparium's window in a browser. See resources/guide/browser.md.
name: riparium

services:
  riparium:
    image: localhost/riparium-desktop
    pull_policy: never
    build:
      context: .
      dockerfile: packaging/browser/Dockerfile
    user: ${RIPARIUM_USER:-1000}
    init: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    stop_grace_period: 1m
    environment:
      RIPARIUM_PORT: ${RIPARIUM_PORT:-10000}
      RIPARIUM_LAST_BROKER: ${RIPARIUM_LAST_BROKER:-09}
    volumes:
      - home:/var/lib/riparium
      - ${RIPARIUM_FILES:-./packaging/browser/files}:/files
    # A Kafka on this computer usually advertises localhost. Clients try the container first, and then the computer.
    extra_hosts:
      - host.docker.internal:host-gateway
      - localhost:host-gateway
    ports:
      - 127.0.0.1:${RIPARIUM_PORT:-10000}:8080
      # The first cluster: plaintext, TLS, SCRAM, IAM and its schema registry.
      - 127.0.0.1:10201-102${RIPARIUM_LAST_BROKER:-09}:10201-102${RIPARIUM_LAST_BROKER:-09}
      - 127.0.0.1:10401-104${RIPARIUM_LAST_BROKER:-09}:10401-104${RIPARIUM_LAST_BROKER:-09}
      - 127.0.0.1:10601-106${RIPARIUM_LAST_BROKER:-09}:10601-106${RIPARIUM_LAST_BROKER:-09}
      - 127.0.0.1:10801-108${RIPARIUM_LAST_BROKER:-09}:10801-108${RIPARIUM_LAST_BROKER:-09}
      - 127.0.0.1:10081:10081
      # The second cluster.
      - 127.0.0.1:11201-112${RIPARIUM_LAST_BROKER:-09}:11201-112${RIPARIUM_LAST_BROKER:-09}
      - 127.0.0.1:11401-114${RIPARIUM_LAST_BROKER:-09}:11401-114${RIPARIUM_LAST_BROKER:-09}
      - 127.0.0.1:11601-116${RIPARIUM_LAST_BROKER:-09}:11601-116${RIPARIUM_LAST_BROKER:-09}
      - 127.0.0.1:11801-118${RIPARIUM_LAST_BROKER:-09}:11801-118${RIPARIUM_LAST_BROKER:-09}
      - 127.0.0.1:11081:11081
      # The third cluster.
      - 127.0.0.1:12201-122${RIPARIUM_LAST_BROKER:-09}:12201-122${RIPARIUM_LAST_BROKER:-09}
      - 127.0.0.1:12401-124${RIPARIUM_LAST_BROKER:-09}:12401-124${RIPARIUM_LAST_BROKER:-09}
      - 127.0.0.1:12601-126${RIPARIUM_LAST_BROKER:-09}:12601-126${RIPARIUM_LAST_BROKER:-09}
      - 127.0.0.1:12801-128${RIPARIUM_LAST_BROKER:-09}:12801-128${RIPARIUM_LAST_BROKER:-09}
      - 127.0.0.1:12081:12081

volumes:
  home:
