# The etcd image PARENT with another server.
ARG PARENT
ARG DOWNLOAD
FROM ${DOWNLOAD} AS download

FROM ${PARENT}
USER root
COPY --from=download /out/etcd /usr/bin/etcd
RUN etcd --version | sed -n 's/^etcd Version: /etcd=/p' >>/etc/ordeal/versions
USER etcd
