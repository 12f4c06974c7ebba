# Ordeal's images, one stage each. The reference agent's image needs the Maven build and has its own
# file (reference/Dockerfile), as have ZooKeeper and Consul, which are built on first use. docker/setup
# builds these after it has prepared the base image, the Go binaries (.cache/bin), Patroni's wheel
# (.cache/wheels) and the passwords (.secrets).
#
# Nothing here uses HTTPS, because a container lacks the additional CA certificates that its host may
# trust. Packages are downloaded over HTTP and verified by their signatures; everything else is copied
# in. To work with the legacy builder, this file uses no heredocs and no COPY --chmod: docker/setup
# sends the files with their final modes.

ARG DEBIAN=trixie

# ---- base: Debian without documentation, and tini -------------------------------------------------
# tini is PID 1 everywhere, so that orphans are reaped immediately. An agent would consider a zombie
# postmaster alive, which slows down every failover.
FROM ordeal/debian:${DEBIAN} AS base
RUN printf '%s\n' force-unsafe-io 'path-exclude=/usr/share/doc/*' 'path-exclude=/usr/share/man/*' \
        'path-exclude=/usr/share/locale/*' >/etc/dpkg/dpkg.cfg.d/ordeal \
    && printf '%s\n' 'APT::Install-Recommends "false";' 'Acquire::Languages "none";' \
        >/etc/apt/apt.conf.d/90ordeal \
    && apt-get -q update \
    && DEBIAN_FRONTEND=noninteractive apt-get -qy install tini \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt/* \
    && mkdir -p /etc/ordeal \
    && echo "debian=$(cat /etc/debian_version)" >/etc/ordeal/versions

# ---- toxiproxy: every link of an environment ------------------------------------------------------
# The only image that starts as root: its network namespace gets a route and a packet filter.
FROM base AS toxiproxy
ARG TOXIPROXY
RUN apt-get -q update \
    && DEBIAN_FRONTEND=noninteractive apt-get -qy install iproute2 nftables \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt/* \
    && useradd --system --user-group --no-create-home --shell /usr/sbin/nologin toxiproxy \
    && echo "toxiproxy=${TOXIPROXY}" >>/etc/ordeal/versions \
    && dpkg-query -W -f '${Package}=${Version}\n' nftables >>/etc/ordeal/versions
COPY .cache/bin/toxiproxy-server /usr/local/bin/toxiproxy-server
COPY toxiproxy/links.nft /etc/ordeal/links.nft
COPY toxiproxy/entrypoint toxiproxy/restart-toxiproxy /usr/local/bin/
EXPOSE 8474
ENTRYPOINT ["tini", "--", "/usr/local/bin/entrypoint"]

# ---- compiler: for the two small programs that slow disks -----------------------------------------
FROM base AS compiler
RUN apt-get -q update \
    && DEBIAN_FRONTEND=noninteractive apt-get -qy install gcc libc6-dev \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt/*

# ---- fsync-gate: the program that slows a store member's disk -------------------------------------
FROM compiler AS fsync-gate
COPY fsync-gate/fsyncgate.c /
RUN gcc -O2 -Wall -Wextra -Werror -o /fsync-gate /fsyncgate.c

# ---- etcd: one member of the store ----------------------------------------------------------------
FROM base AS etcd
RUN apt-get -q update \
    && DEBIAN_FRONTEND=noninteractive apt-get -qy install etcd-server etcd-client \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt/* \
    && install -d -o etcd -g etcd -m 0700 /var/lib/etcd /var/lib/etcd/data \
    && install -d -o etcd -g etcd /var/lib/ordeal \
    && dpkg-query -W -f 'etcd=${Version}\n' etcd-server >>/etc/ordeal/versions
COPY --from=fsync-gate /fsync-gate /usr/local/bin/fsync-gate
COPY fsync-gate/run-store etcd/entrypoint /usr/local/bin/
USER etcd
EXPOSE 2379 2380
ENTRYPOINT ["tini", "--", "/usr/local/bin/entrypoint"]

# ---- haproxy: the proxy in front of the nodes -----------------------------------------------------
# Its configuration is rendered from haproxy.cfg.template and copied in before the container starts.
FROM base AS haproxy
RUN apt-get -q update \
    && DEBIAN_FRONTEND=noninteractive apt-get -qy install haproxy \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt/* \
    && rm -f /etc/haproxy/haproxy.cfg \
    && dpkg-query -W -f 'haproxy=${Version}\n' haproxy >>/etc/ordeal/versions
COPY haproxy/entrypoint /usr/local/bin/entrypoint
USER haproxy
EXPOSE 5000 5001 7000 9999
ENTRYPOINT ["tini", "--", "/usr/local/bin/entrypoint"]

# ---- reaper: removes what a killed test run left behind -------------------------------------------
FROM base AS reaper
RUN useradd --system --user-group --no-create-home --shell /usr/sbin/nologin reaper
COPY .cache/bin/reaper /usr/local/bin/reaper
COPY reaper/entrypoint /usr/local/bin/entrypoint
EXPOSE 8080
ENTRYPOINT ["tini", "--", "/usr/local/bin/entrypoint"]

# ---- node-programs: compiles the library that slows a node's disk, and skip-stale-pid -------------
FROM compiler AS node-programs
COPY slow-fsync/slowfsync.c postgres/skip-stale-pid.c /
RUN gcc -O2 -Wall -Wextra -Werror -shared -fPIC -o /libslowfsync.so /slowfsync.c -ldl \
    && gcc -std=c23 -O2 -Wall -Wextra -Werror -o /skip-stale-pid /skip-stale-pid.c

# ---- postgres-packages: the slowest step, which waits for no other --------------------------------
FROM base AS postgres-packages
ARG POSTGRESQL
# Create the user first, with a fixed UID, so that volumes can be assigned to it from outside. No main
# cluster is created: nodes start from the template below. Patroni's ZooKeeper client, kazoo, is only
# unpacked: its package depends on two large event libraries that Patroni does not use.
RUN groupadd --gid 999 postgres \
    && useradd --uid 999 --gid 999 --home-dir /var/lib/postgresql --shell /bin/bash postgres \
    && mkdir -p /etc/postgresql-common \
    && echo 'create_main_cluster = false' >/etc/postgresql-common/createcluster.conf \
    && apt-get -q update \
    && DEBIAN_FRONTEND=noninteractive apt-get -qy -o Dpkg::Options::=--force-confold install \
        "postgresql-${POSTGRESQL}" pgbouncer pgbackrest libfaketime \
        python3 python3-psycopg2 python3-etcd python3-dnspython python3-urllib3 python3-yaml \
        python3-click python3-prettytable python3-dateutil python3-psutil python3-ydiff \
        python3-consul python3-six \
    && apt-get -q -o APT::Sandbox::User=root download python3-kazoo \
    && dpkg-deb --extract python3-kazoo_*.deb / \
    && rm python3-kazoo_*.deb \
    && python3 -m compileall -q /usr/lib/python3/dist-packages/kazoo \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt/* \
    && ln -s "/usr/lib/postgresql/${POSTGRESQL}/bin" /usr/lib/postgresql/bin \
    && install -d /usr/lib/ordeal \
    && ln -s "$(dpkg -L libfaketime | grep '/libfaketime.so.1$')" /usr/lib/ordeal/libfaketime.so \
    && install -d -o postgres -g postgres -m 0700 /var/lib/postgresql /var/lib/postgresql/data \
    && install -d -o postgres -g postgres /var/lib/ordeal /run/ordeal \
    && dpkg-query -W -f 'postgresql=${Version}\n' "postgresql-${POSTGRESQL}" >>/etc/ordeal/versions \
    && dpkg-query -W -f '${Package}=${Version}\n' pgbouncer pgbackrest >>/etc/ordeal/versions
# Only the program, without the service and the user of its package.
RUN apt-get -q update \
    && apt-get -q -o APT::Sandbox::User=root download prometheus-postgres-exporter \
    && dpkg-deb --fsys-tarfile prometheus-postgres-exporter_*.deb | tar -x -C / ./usr/bin/prometheus-postgres-exporter \
    && rm -rf prometheus-postgres-exporter_*.deb /var/lib/apt/lists/* /var/cache/apt/*

# ---- postgres: a node, PostgreSQL under Patroni ---------------------------------------------------
# Steps are ordered by how often they change: agent, template, scripts.
FROM postgres-packages AS postgres
ENV PATH=/usr/lib/postgresql/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin \
    PGDATA=/var/lib/postgresql/data/pgdata \
    PATRONICTL_CONFIG_FILE=/run/ordeal/patroni

# Unpack Patroni's wheel into Debian's Python path; its dependencies are the packages above. Precompile
# it, or every container start would compile it again. The commands need the __main__ guard, because
# Patroni starts the postmaster from a child process that imports the command's file again.
ARG PATRONI
COPY .cache/wheels/patroni-${PATRONI}-py3-none-any.whl /tmp/
RUN python3 -m zipfile -e "/tmp/patroni-${PATRONI}-py3-none-any.whl" /usr/lib/python3/dist-packages \
    && rm /tmp/*.whl \
    && python3 -m compileall -q /usr/lib/python3/dist-packages/patroni \
    && for command in 'patroni patroni.__main__ main' 'patronictl patroni.ctl ctl'; do \
        set -- $command; \
        printf '#!/usr/bin/python3\nimport sys\nfrom %s import %s\nif __name__ == "__main__":\n    sys.exit(%s())\n' \
            "$2" "$3" "$3" >"/usr/local/bin/$1"; \
        chmod 0755 "/usr/local/bin/$1"; \
    done \
    && echo "patroni=${PATRONI}" >>/etc/ordeal/versions

# All nodes start from one data directory, with the system identifier of their environment: one is
# elected, and the others stream from it immediately, without a base backup.
COPY postgres/make-template /usr/local/lib/ordeal/make-template
COPY .secrets /etc/ordeal/passwords
RUN chown postgres:postgres /etc/ordeal/passwords \
    && chmod 0400 /etc/ordeal/passwords \
    && install -d -o postgres -g postgres /opt/ordeal \
    && setpriv --reuid postgres --regid postgres --init-groups /usr/local/lib/ordeal/make-template

COPY --from=node-programs /libslowfsync.so /usr/lib/ordeal/libslowfsync.so
COPY --from=node-programs /skip-stale-pid /usr/local/bin/
COPY postgres/node postgres/start-agent postgres/start-pooler postgres/wal-archive postgres/agent-pid postgres/server-pid \
    postgres/wal-backup postgres/load-data postgres/background-work postgres/set-identifier \
    postgres/start-exporter /usr/local/bin/
COPY postgres/pgbackrest.conf /etc/pgbackrest.conf

# /usr/local/bin/agent is the agent to run. An image with another agent starts with `FROM postgres AS
# …`, copies the agent in and changes this link.
RUN ln -s patroni /usr/local/bin/agent
USER postgres
WORKDIR /var/lib/postgresql
EXPOSE 5432 8008
ENTRYPOINT ["tini", "--", "/usr/local/bin/node"]
