# Consul as Debian 11 packaged it; later versions are not in Debian. docker/store-image builds it on first use.
FROM ordeal/base:local
ARG CONSUL
ARG CONSUL_SHA256
COPY consul/install /tmp/
RUN /tmp/install "$CONSUL" "$CONSUL_SHA256" \
    && rm /tmp/install \
    && useradd --system --user-group --no-create-home --shell /usr/sbin/nologin consul \
    && install -d -o consul -g consul /consul/data /consul/config \
    && echo "consul=${CONSUL}" >>/etc/ordeal/versions
COPY consul/entrypoint /usr/local/bin/
USER consul
EXPOSE 8300 8301 8301/udp 8500
ENTRYPOINT ["tini", "--", "/usr/local/bin/entrypoint"]
