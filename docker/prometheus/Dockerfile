# Prometheus for a scenario with `alerts`. docker/store-image builds it on first use.
FROM ordeal/base:local
RUN apt-get -q update \
    && DEBIAN_FRONTEND=noninteractive apt-get -qy install prometheus promtool \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt/* \
    && dpkg-query -W -f '${Package}=${Version}\n' prometheus >>/etc/ordeal/versions
COPY prometheus/entrypoint /usr/local/bin/
USER prometheus
ENTRYPOINT ["tini", "--", "/usr/local/bin/entrypoint"]
