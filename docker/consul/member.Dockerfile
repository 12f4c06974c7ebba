# A Consul server of an environment: the image SERVER, Ordeal's or a user's, with the relay and fsync-gate.
ARG SERVER
FROM ${SERVER}
USER root
COPY --from=ordeal/consul-tools:local /tools /usr/local/bin
RUN { command -v consul || { echo "the image has no consul in its PATH" >&2; exit 1; }; } \
    && { id consul || echo 'consul:x:8500:0::/:/bin/sh' >>/etc/passwd; } \
    && install -d -o consul /var/lib/ordeal
USER consul
ENTRYPOINT ["tini-static", "--", "consul-member"]
