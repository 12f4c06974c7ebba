# A node for packaging/restore: the reference agent, PostgreSQL and pgBackRest. The packages are installed on the
# image below the agent, so that a new build of the agent does not repeat that.
FROM ordeal/postgres:local AS packages
USER root
RUN apt-get -q update \
    && DEBIAN_FRONTEND=noninteractive apt-get -qy install pgbackrest \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt/* \
    && install -d -o postgres -g postgres /shared

FROM packages
COPY --from=ordeal/reference:local /usr/lib/ordeal-agent /usr/lib/ordeal-agent
COPY node /usr/local/bin/node
USER postgres
ENTRYPOINT ["tini", "--", "bash", "/usr/local/bin/node"]
