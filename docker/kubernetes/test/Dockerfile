# The images of the test cluster. The programs of Kubernetes are mounted into the nodes.
FROM ordeal/base:local AS node
# The root of a node is user 100000 outside of it.
RUN apt-get -q update \
    && DEBIAN_FRONTEND=noninteractive apt-get -qy install catatonit containerd containernetworking-plugins \
        etcd-server iproute2 nftables procps runc \
    && rm -rf /var/* \
    && mkdir /var/lib /var/log /var/tmp \
    && ln -s /run /var/run \
    && chown -hR 100000:100000 /var
ENV PATH=/kubernetes:/usr/sbin:/usr/bin

FROM scratch AS pause
COPY --from=node /usr/bin/catatonit /pause
USER 65535
ENTRYPOINT ["/pause", "-P"]
