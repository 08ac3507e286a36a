# One server, with all its data in one volume. docs/run/compose.md is the guide.
#
#   docker compose up --detach --build
#   docker compose exec server ballot host install
name: ballot

services:
  server:
    build:
      context: .
      dockerfile: deploy/compose/Dockerfile
    image: ballot-ledger-host
    restart: unless-stopped
    ports:
      # Behind a proxy, set these two in .env to addresses that only the proxy reaches.
      - "${BALLOT_PUBLISH_HTTP:-80}:80"
      - "${BALLOT_PUBLISH_HTTPS:-443}:443"
    volumes:
      - data:/var/lib/ballot-host
    init: true
    stop_grace_period: 90s
    read_only: true
    tmpfs:
      - /tmp:mode=1777
    shm_size: 256m
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    sysctls:
      net.ipv4.ip_unprivileged_port_start: 0
    ulimits:
      core: 0
    logging:
      driver: json-file
      options: { max-size: 10m, max-file: "3" }

volumes:
  data:
