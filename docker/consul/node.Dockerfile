# A node with a Consul client agent: the image NODE with the relay, and with the executable of the image SERVER.
ARG SERVER
ARG NODE
FROM ${SERVER} AS server
LABEL dev.ordeal.inputs=stage
USER root
RUN cp "$(command -v consul)" /consul-executable

FROM ${NODE}
COPY --from=server /consul-executable /usr/local/bin/consul
COPY --from=ordeal/consul-tools:local /tools/consul-relay /tools/consul-node /usr/local/bin/
ENTRYPOINT ["tini", "--", "consul-node"]
