# A member of a ZooKeeper ensemble, from Debian's packages. docker/store-image builds it on first use.
FROM ordeal/base:local
RUN mkdir -p /usr/share/man/man1 \
    && apt-get -q update \
    && DEBIAN_FRONTEND=noninteractive apt-get -qy install default-jre-headless libzookeeper-java \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt/* \
    && useradd --system --user-group --no-create-home --shell /usr/sbin/nologin zookeeper \
    && install -d -o zookeeper -g zookeeper /var/lib/zookeeper /var/lib/ordeal \
    && dpkg-query -W -f 'zookeeper=${Version}\n' libzookeeper-java >>/etc/ordeal/versions
COPY --from=ordeal/etcd:local /usr/local/bin/fsync-gate /usr/local/bin/run-store /usr/local/bin/
COPY zookeeper/entrypoint zookeeper/zookeeper-server zookeeper/rehearse /usr/local/bin/
RUN rehearse && rm /usr/local/bin/rehearse
USER zookeeper
EXPOSE 2181 2888 3888
ENTRYPOINT ["tini", "--", "/usr/local/bin/entrypoint"]
