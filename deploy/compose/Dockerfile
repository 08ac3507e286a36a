# The image of compose.yaml: `ballot host`, with Debian's PostgreSQL, Redis, Caddy and rclone.
#
# The release of Debian decides the version of PostgreSQL, and a database opens only with the version that made it.
# When it changes, the changelog must send operators to "A newer PostgreSQL" in docs/run/compose.md.
FROM python:3.15-slim-trixie AS system
# The user comes first, so that the packages' users do not take its number. The server makes its own database.
RUN groupadd --gid 10001 ballot \
    && useradd --uid 10001 --gid ballot --create-home --shell /usr/sbin/nologin ballot \
    && mkdir -p /etc/postgresql-common/createcluster.d \
    && echo "create_main_cluster = false" > /etc/postgresql-common/createcluster.d/none.conf \
    && apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends \
        ca-certificates caddy postgresql-17 rclone redis-server \
    && apt-get clean \
    && rm -rf /var/lib/apt/lists/*

FROM system AS build
# To build without PyPI, put the packages into wheels/, and set this to 1.
ARG PIP_NO_INDEX
ENV PIP_DISABLE_PIP_VERSION_CHECK=1 PIP_NO_CACHE_DIR=1 PIP_ROOT_USER_ACTION=ignore
WORKDIR /src
COPY deploy/host-requirements.txt wheel[s] wheels/
RUN python3 -m venv /opt/ballot \
    && /opt/ballot/bin/pip install --find-links=wheels --require-hashes --requirement=wheels/host-requirements.txt
COPY . .
RUN /opt/ballot/bin/pip install --no-deps --no-index --no-build-isolation .

FROM system
# The link makes the volume the default of --data.
RUN install --directory --owner=ballot --group=ballot --mode=0711 /var/lib/ballot-host \
    && install --directory /home/ballot/.local/share \
    && ln -s /var/lib/ballot-host /home/ballot/.local/share/ballot-host
COPY deploy/compose/serve.sh /usr/local/bin/serve
COPY --from=build /opt/ballot /opt/ballot
ENV PATH=/opt/ballot/bin:$PATH \
    LANG=C.UTF-8 \
    PYTHONUNBUFFERED=1 \
    TMPDIR=/tmp \
    RCLONE_CONFIG=/tmp/rclone.conf \
    HOST_PID_FILE=/tmp/ballot-host.pid
USER ballot
WORKDIR /var/lib/ballot-host
EXPOSE 80 443
# The server rewrites its status every ten seconds.
HEALTHCHECK --interval=30s --start-period=5m \
    CMD find status.json -mmin -2 | xargs -r cat | grep -q '"ready": *true'
CMD ["serve"]
