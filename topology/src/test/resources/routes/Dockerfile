FROM ordeal/postgres:local
USER root
RUN apt-get -q update \
    && DEBIAN_FRONTEND=noninteractive apt-get -qy install pgbouncer pgpool2 \
    && rm -rf /var/lib/apt/lists/*
USER postgres
