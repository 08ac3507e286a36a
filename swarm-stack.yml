# Three nodes, each with its own PostgreSQL and volumes, one Redis, a gateway. See docs/run/swarm.md.
#
#   ballot keys init keys --origin vote.example.org
#   docker node update --label-add ballot=1 HOST        (2 and 3 on the others; ballot_gateway=1 where clients arrive)
#   BALLOT_SMTP_URL=smtp://user@mail.example.org:587 docker stack deploy --compose-file swarm-stack.yml ballot
#
# A change of this file, of the image or of a secret goes to a running stack by deploy/roll.sh, one node after the other:
# `docker stack deploy` would stop all three at once. The numbers at the end of the secrets' names come from
# keys/stack.env, which `ballot keys rotate` writes.
#
# Every service answers by its name to one address (dnsrr): connections between nodes live for months, and a virtual
# address in front of one task would only add a table that forgets them.
version: "3.9"

x-tmp: &tmp {type: tmpfs, target: /tmp, tmpfs: {size: 67108864}}
x-postgres-run: &postgres_run {type: tmpfs, target: /var/run/postgresql, tmpfs: {size: 1048576}}
x-owned: &owned {uid: "10001", gid: "10001", mode: 0400}
x-postgres-owned: &postgres_owned {uid: "999", gid: "999", mode: 0400}

x-hardened: &hardened
  init: true
  read_only: true
  cap_drop: [ALL]
  logging: &logging {driver: json-file, options: {max-size: 50m, max-file: "5"}}

x-settings: &settings
  BALLOT_PEERS: 1=ledger1:7100,2=ledger2:7100,3=ledger3:7100
  BALLOT_REDIS_URL: redis://redis:6379/0
  BALLOT_SMTP_URL: ${BALLOT_SMTP_URL:?smtp://user@host:587 of a mail server}
  BALLOT_IMAP_URL: ${BALLOT_IMAP_URL:-}
  BALLOT_MAIL_FROM: ${BALLOT_MAIL_FROM:-ballot@localhost}
  BALLOT_MAIL_RATE: ${BALLOT_MAIL_RATE:-}
  BALLOT_MAIL_CONNECTIONS: ${BALLOT_MAIL_CONNECTIONS:-}
  BALLOT_MAIL_PER_DAY: ${BALLOT_MAIL_PER_DAY:-}
  BALLOT_MAIL_RESERVE: ${BALLOT_MAIL_RESERVE:-}
  BALLOT_WORKERS: ${BALLOT_WORKERS:-2}
  BALLOT_MEMBERS_ONLY: ${BALLOT_MEMBERS_ONLY:-1}
  # Write the hashes here that `ballot node recover` prints. Every later rollout needs them, or browsers cannot vote.
  BALLOT_ACCEPT_RECOVERY: ""
  BALLOT_SITE: ${BALLOT_SITE:-}
  # The organisation's own sign-in: docs/run/sign-in.md.
  BALLOT_OIDC_ISSUER: ${BALLOT_OIDC_ISSUER:-}
  BALLOT_OIDC_CLIENT: ${BALLOT_OIDC_CLIENT:-}
  BALLOT_OIDC_NAME: ${BALLOT_OIDC_NAME:-}
  BALLOT_OIDC_DOMAINS: ${BALLOT_OIDC_DOMAINS:-}
  BALLOT_OIDC_ONLY: ${BALLOT_OIDC_ONLY:-0}
  BALLOT_OIDC_MAX_AGE: ${BALLOT_OIDC_MAX_AGE:-0}
  BALLOT_AUTH_PER_CLIENT: ${BALLOT_AUTH_PER_CLIENT:-100}
  # The gateway is the only one who reaches a node, and it alone writes X-Forwarded-For.
  BALLOT_TRUST_FORWARDED: "1"
  # The migrate services do it: a node refuses to start on a schema that is older or newer than itself.
  BALLOT_MIGRATE: "0"
  BALLOT_LOG_LEVEL: ${BALLOT_LOG_LEVEL:-info}
  # 1 before an election, to run the drills; 0 while it is open.
  BALLOT_DRILLS: ${BALLOT_DRILLS:-0}
  BALLOT_API: 1=http://ledger1:8000,2=http://ledger2:8000,3=http://ledger3:8000

x-environment1: &environment1 {<<: *settings, BALLOT_NODE: "1", BALLOT_DSN: host=postgres1 user=ballot dbname=ballot}
x-environment2: &environment2 {<<: *settings, BALLOT_NODE: "2", BALLOT_DSN: host=postgres2 user=ballot dbname=ballot}
x-environment3: &environment3 {<<: *settings, BALLOT_NODE: "3", BALLOT_DSN: host=postgres3 user=ballot dbname=ballot}

# No two nodes on one host: a host has one label. All three are 1 only to try the stack on a single host.
x-host1: &host1 {constraints: ["node.labels.ballot == ${BALLOT_HOST_1:-1}"]}
x-host2: &host2 {constraints: ["node.labels.ballot == ${BALLOT_HOST_2:-2}"]}
x-host3: &host3 {constraints: ["node.labels.ballot == ${BALLOT_HOST_3:-3}"]}

x-ledger: &ledger
  <<: *hardened
  image: ${BALLOT_IMAGE:-ballot-ledger:0.10.0}
  # To drain HTTP (10 s), hand leadership over (1 s) and end both processes.
  stop_grace_period: 30s

x-rolling: &rolling {parallelism: 1, order: stop-first, delay: 10s, monitor: 30s, failure_action: rollback}

x-ledger-deploy: &ledger_deploy
  endpoint_mode: dnsrr
  restart_policy: {condition: any, delay: 2s}
  update_config: *rolling
  rollback_config: {parallelism: 1, order: stop-first}
  resources:
    limits: {cpus: "2", memory: 1G, pids: 256}
    reservations: {cpus: "0.25", memory: 384M}

x-job: &job
  mode: replicated-job
  replicas: 1
  # PostgreSQL may still be starting.
  restart_policy: {condition: on-failure, delay: 2s}
  resources:
    limits: {cpus: "1", memory: 256M}

x-postgres: &postgres
  <<: *hardened
  image: ${BALLOT_POSTGRES_IMAGE:-postgres:18-bookworm}
  user: "999:999"
  entrypoint: [sh, /ballot/postgres.sh]
  # The first four are what the ledger insists on.
  command: [-c, fsync=on, -c, synchronous_commit=on, -c, full_page_writes=on, -c, autovacuum=on, -c,
    listen_addresses=*, -c, "max_connections=${BALLOT_MAX_CONNECTIONS:-120}", -c,
    "shared_buffers=${BALLOT_SHARED_BUFFERS:-256MB}", -c, max_wal_size=2GB, -c, wal_recycle=off, -c, timezone=UTC]
  environment:
    POSTGRES_PASSWORD_FILE: /run/secrets/postgres_password
    POSTGRES_INITDB_ARGS: --data-checksums --encoding=UTF8 --locale=C
    PGDATA: /var/lib/postgresql/18/docker
  configs: [{source: postgres_sh, target: /ballot/postgres.sh}]
  stop_signal: SIGINT
  stop_grace_period: 60s
  healthcheck: {test: [CMD, pg_isready, -q, -h, 127.0.0.1], interval: 5s, timeout: 3s, retries: 6, start_period: 5m}

x-postgres-deploy: &postgres_deploy
  endpoint_mode: dnsrr
  restart_policy: {condition: any, delay: 1s}
  update_config: *rolling
  resources:
    limits: {cpus: "2", memory: 1G}
    reservations: {cpus: "0.25", memory: 256M}

services:
  postgres1:
    <<: *postgres
    networks: [db1]
    volumes:
      - postgres1:/var/lib/postgresql
      - *postgres_run
      - *tmp
    secrets:
      - {<<: *postgres_owned, source: node1_postgres_password, target: postgres_password}
    deploy:
      <<: *postgres_deploy
      placement: *host1

  migrate1:
    <<: *ledger
    command: [migrate]
    healthcheck: {disable: true}
    environment: *environment1
    networks: [db1]
    volumes: [*tmp]
    secrets:
      - {<<: *owned, source: node1_postgres_password, target: postgres_password}
    deploy:
      <<: *job
      placement: *host1

  ledger1:
    <<: *ledger
    environment: *environment1
    networks: [peers, db1, cache, front]
    volumes:
      - state1:/var/lib/ballot
      - *tmp
    secrets:
      - {<<: *owned, source: genesis, target: genesis}
      - {<<: *owned, source: data_key, target: data_key}
      - {<<: *owned, source: otp_key, target: otp_key}
      - {<<: *owned, source: jwt_private, target: jwt_private}
      - {<<: *owned, source: ca_certificate, target: ca_certificate}
      - {<<: *owned, source: redis_password, target: redis_password}
      - {<<: *owned, source: smtp_password, target: smtp_password}
      - {<<: *owned, source: imap_password, target: imap_password}
      - {<<: *owned, source: oidc_secret, target: oidc_secret}
      - {<<: *owned, source: node1_rsa_private, target: rsa_private}
      - {<<: *owned, source: node1_ed25519_private, target: ed25519_private}
      - {<<: *owned, source: node1_tls_certificate, target: tls_certificate}
      - {<<: *owned, source: node1_tls_key, target: tls_key}
      - {<<: *owned, source: node1_postgres_password, target: postgres_password}
    deploy:
      <<: *ledger_deploy
      placement: *host1

  postgres2:
    <<: *postgres
    networks: [db2]
    volumes:
      - postgres2:/var/lib/postgresql
      - *postgres_run
      - *tmp
    secrets:
      - {<<: *postgres_owned, source: node2_postgres_password, target: postgres_password}
    deploy:
      <<: *postgres_deploy
      placement: *host2

  migrate2:
    <<: *ledger
    command: [migrate]
    healthcheck: {disable: true}
    environment: *environment2
    networks: [db2]
    volumes: [*tmp]
    secrets:
      - {<<: *owned, source: node2_postgres_password, target: postgres_password}
    deploy:
      <<: *job
      placement: *host2

  ledger2:
    <<: *ledger
    environment: *environment2
    networks: [peers, db2, cache, front]
    volumes:
      - state2:/var/lib/ballot
      - *tmp
    secrets:
      - {<<: *owned, source: genesis, target: genesis}
      - {<<: *owned, source: data_key, target: data_key}
      - {<<: *owned, source: otp_key, target: otp_key}
      - {<<: *owned, source: jwt_private, target: jwt_private}
      - {<<: *owned, source: ca_certificate, target: ca_certificate}
      - {<<: *owned, source: redis_password, target: redis_password}
      - {<<: *owned, source: smtp_password, target: smtp_password}
      - {<<: *owned, source: imap_password, target: imap_password}
      - {<<: *owned, source: oidc_secret, target: oidc_secret}
      - {<<: *owned, source: node2_rsa_private, target: rsa_private}
      - {<<: *owned, source: node2_ed25519_private, target: ed25519_private}
      - {<<: *owned, source: node2_tls_certificate, target: tls_certificate}
      - {<<: *owned, source: node2_tls_key, target: tls_key}
      - {<<: *owned, source: node2_postgres_password, target: postgres_password}
    deploy:
      <<: *ledger_deploy
      placement: *host2

  postgres3:
    <<: *postgres
    networks: [db3]
    volumes:
      - postgres3:/var/lib/postgresql
      - *postgres_run
      - *tmp
    secrets:
      - {<<: *postgres_owned, source: node3_postgres_password, target: postgres_password}
    deploy:
      <<: *postgres_deploy
      placement: *host3

  migrate3:
    <<: *ledger
    command: [migrate]
    healthcheck: {disable: true}
    environment: *environment3
    networks: [db3]
    volumes: [*tmp]
    secrets:
      - {<<: *owned, source: node3_postgres_password, target: postgres_password}
    deploy:
      <<: *job
      placement: *host3

  ledger3:
    <<: *ledger
    environment: *environment3
    networks: [peers, db3, cache, front]
    volumes:
      - state3:/var/lib/ballot
      - *tmp
    secrets:
      - {<<: *owned, source: genesis, target: genesis}
      - {<<: *owned, source: data_key, target: data_key}
      - {<<: *owned, source: otp_key, target: otp_key}
      - {<<: *owned, source: jwt_private, target: jwt_private}
      - {<<: *owned, source: ca_certificate, target: ca_certificate}
      - {<<: *owned, source: redis_password, target: redis_password}
      - {<<: *owned, source: smtp_password, target: smtp_password}
      - {<<: *owned, source: imap_password, target: imap_password}
      - {<<: *owned, source: oidc_secret, target: oidc_secret}
      - {<<: *owned, source: node3_rsa_private, target: rsa_private}
      - {<<: *owned, source: node3_ed25519_private, target: ed25519_private}
      - {<<: *owned, source: node3_tls_certificate, target: tls_certificate}
      - {<<: *owned, source: node3_tls_key, target: tls_key}
      - {<<: *owned, source: node3_postgres_password, target: postgres_password}
    deploy:
      <<: *ledger_deploy
      placement: *host3

  redis:
    <<: *hardened
    image: ${BALLOT_REDIS_IMAGE:-redis:7.2-bookworm}
    user: "999:999"
    entrypoint: [sh, /ballot/redis.sh]
    configs: [{source: redis_sh, target: /ballot/redis.sh}]
    networks: [cache]
    # Nothing on disk on purpose: see deploy/redis.sh.
    volumes: [{type: tmpfs, target: /run/redis, tmpfs: {size: 1048576}}]
    secrets:
      - {<<: *postgres_owned, source: redis_password, target: redis_password}
    healthcheck:
      test: [CMD-SHELL, 'REDISCLI_AUTH=$$(cat /run/secrets/redis_password) redis-cli ping | grep -q PONG']
      interval: 5s
      timeout: 3s
      retries: 3
    deploy:
      endpoint_mode: dnsrr
      restart_policy: {condition: any, delay: 1s}
      update_config: {order: stop-first, failure_action: rollback}
      resources:
        limits: {cpus: "1", memory: 512M}
        reservations: {cpus: "0.1", memory: 64M}

  gateway:
    <<: *hardened
    image: ${BALLOT_GATEWAY_IMAGE:-haproxy:2.8-bookworm}
    user: "99:99"
    networks: [front]
    volumes: [*tmp]
    configs: [{source: haproxy_cfg, target: /usr/local/etc/haproxy/haproxy.cfg}]
    secrets:
      - {source: gateway_certificate, target: gateway.pem, uid: "99", gid: "99", mode: 0400}
      - {source: gateway_key, target: gateway.pem.key, uid: "99", gid: "99", mode: 0400}
    # On the host's own port: through the routing mesh every client would have the mesh's address.
    ports: [{target: 8443, published: "${BALLOT_PORT:-443}", protocol: tcp, mode: host}]
    healthcheck:
      test: [CMD, bash, -c, 'exec 3<>/dev/tcp/127.0.0.1/8443']
      interval: 10s
      timeout: 3s
      retries: 3
    # SIGUSR1 lets requests end; the configuration ends what has not after 20 s.
    stop_signal: SIGUSR1
    stop_grace_period: 25s
    deploy:
      mode: global
      endpoint_mode: dnsrr
      placement: {constraints: ["node.labels.ballot_gateway == 1"]}
      restart_policy: {condition: any, delay: 1s}
      update_config: {parallelism: 1, delay: 10s, order: stop-first, failure_action: rollback}
      resources:
        limits: {cpus: "1", memory: 512M}
        reservations: {cpus: "0.1", memory: 64M}

# All encrypted between hosts. Only `front` leads out: browsers come in by it, mail goes out.
networks:
  front: {driver: overlay, driver_opts: {encrypted: ""}}
  peers: {driver: overlay, driver_opts: {encrypted: ""}, internal: true}
  cache: {driver: overlay, driver_opts: {encrypted: ""}, internal: true}
  db1: {driver: overlay, driver_opts: {encrypted: ""}, internal: true}
  db2: {driver: overlay, driver_opts: {encrypted: ""}, internal: true}
  db3: {driver: overlay, driver_opts: {encrypted: ""}, internal: true}

# The state volumes hold what must not be restored together with a database: never back them up, never copy them.
volumes:
  postgres1:
  postgres2:
  postgres3:
  state1:
  state2:
  state3:

# Docker never changes a config, so each name ends with the start of its file's SHA-256. deploy/roll.sh works that out anew.
configs:
  postgres_sh: {name: "ballot_postgres_sh_${SUM_POSTGRES:-de6c387b64aa}", file: ./deploy/postgres.sh}
  redis_sh: {name: "ballot_redis_sh_${SUM_REDIS:-68859153a41a}", file: ./deploy/redis.sh}
  haproxy_cfg: {name: "ballot_haproxy_cfg_${SUM_HAPROXY:-201c0c910650}", file: ./deploy/haproxy.cfg}

secrets:
  genesis: {name: "ballot_genesis", file: "${BALLOT_KEYS:-./keys}/genesis"}
  data_key: {name: "ballot_data_key_${VERSION_DATA_KEY:-1}", file: "${BALLOT_KEYS:-./keys}/shared/data_key"}
  otp_key: {name: "ballot_otp_key_${VERSION_OTP:-1}", file: "${BALLOT_KEYS:-./keys}/shared/otp_key"}
  jwt_private: {name: "ballot_jwt_private_${VERSION_JWT:-1}", file: "${BALLOT_KEYS:-./keys}/shared/jwt_private"}
  ca_certificate: {name: "ballot_ca_certificate_${VERSION_CA:-1}", file: "${BALLOT_KEYS:-./keys}/shared/ca_certificate"}
  redis_password: {name: "ballot_redis_password_${VERSION_REDIS:-1}", file: "${BALLOT_KEYS:-./keys}/shared/redis_password"}
  smtp_password: {name: "ballot_smtp_password_${VERSION_SMTP:-1}", file: "${BALLOT_KEYS:-./keys}/shared/smtp_password"}
  # Docker has neither optional nor empty secrets, so these two are a file with a newline unless they are given.
  imap_password: {name: "ballot_imap_password_${VERSION_IMAP:-0}", file: "${BALLOT_IMAP_PASSWORD_FILE:-./deploy/no-secret}"}
  oidc_secret: {name: "ballot_oidc_secret_${VERSION_OIDC:-0}", file: "${BALLOT_OIDC_SECRET_FILE:-./deploy/no-secret}"}
  gateway_certificate: {name: "ballot_gateway_certificate_${VERSION_GATEWAY:-1}", file: "${BALLOT_KEYS:-./keys}/gateway/certificate"}
  gateway_key: {name: "ballot_gateway_key_${VERSION_GATEWAY:-1}", file: "${BALLOT_KEYS:-./keys}/gateway/key"}
  node1_rsa_private: {name: "ballot_node1_rsa_private_${VERSION_SIGNING_1:-1}", file: "${BALLOT_KEYS:-./keys}/node1/rsa_private"}
  node1_ed25519_private: {name: "ballot_node1_ed25519_private_${VERSION_SIGNING_1:-1}", file: "${BALLOT_KEYS:-./keys}/node1/ed25519_private"}
  node1_tls_certificate: {name: "ballot_node1_tls_certificate_${VERSION_TLS_1:-1}", file: "${BALLOT_KEYS:-./keys}/node1/tls_certificate"}
  node1_tls_key: {name: "ballot_node1_tls_key_${VERSION_TLS_1:-1}", file: "${BALLOT_KEYS:-./keys}/node1/tls_key"}
  node1_postgres_password: {name: "ballot_node1_postgres_password_${VERSION_POSTGRES_1:-1}", file: "${BALLOT_KEYS:-./keys}/node1/postgres_password"}
  node2_rsa_private: {name: "ballot_node2_rsa_private_${VERSION_SIGNING_2:-1}", file: "${BALLOT_KEYS:-./keys}/node2/rsa_private"}
  node2_ed25519_private: {name: "ballot_node2_ed25519_private_${VERSION_SIGNING_2:-1}", file: "${BALLOT_KEYS:-./keys}/node2/ed25519_private"}
  node2_tls_certificate: {name: "ballot_node2_tls_certificate_${VERSION_TLS_2:-1}", file: "${BALLOT_KEYS:-./keys}/node2/tls_certificate"}
  node2_tls_key: {name: "ballot_node2_tls_key_${VERSION_TLS_2:-1}", file: "${BALLOT_KEYS:-./keys}/node2/tls_key"}
  node2_postgres_password: {name: "ballot_node2_postgres_password_${VERSION_POSTGRES_2:-1}", file: "${BALLOT_KEYS:-./keys}/node2/postgres_password"}
  node3_rsa_private: {name: "ballot_node3_rsa_private_${VERSION_SIGNING_3:-1}", file: "${BALLOT_KEYS:-./keys}/node3/rsa_private"}
  node3_ed25519_private: {name: "ballot_node3_ed25519_private_${VERSION_SIGNING_3:-1}", file: "${BALLOT_KEYS:-./keys}/node3/ed25519_private"}
  node3_tls_certificate: {name: "ballot_node3_tls_certificate_${VERSION_TLS_3:-1}", file: "${BALLOT_KEYS:-./keys}/node3/tls_certificate"}
  node3_tls_key: {name: "ballot_node3_tls_key_${VERSION_TLS_3:-1}", file: "${BALLOT_KEYS:-./keys}/node3/tls_key"}
  node3_postgres_password: {name: "ballot_node3_postgres_password_${VERSION_POSTGRES_3:-1}", file: "${BALLOT_KEYS:-./keys}/node3/postgres_password"}
