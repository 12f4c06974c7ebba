# keepalived for an environment with `virtual-address`. docker/store-image builds it on first use.
FROM ordeal/toxiproxy:local
RUN apt-get -q update \
    && DEBIAN_FRONTEND=noninteractive apt-get -qy install keepalived \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt/*
COPY keepalived/entrypoint keepalived/is-serving /usr/local/bin/
