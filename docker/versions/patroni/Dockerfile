# The node image PARENT with another Patroni.
ARG PARENT
ARG DOWNLOAD
FROM ${DOWNLOAD} AS download

FROM ${PARENT}
USER root
RUN rm -r /usr/lib/python3/dist-packages/patroni /usr/lib/python3/dist-packages/patroni-*.dist-info
COPY --from=download /out /usr/lib/python3/dist-packages
RUN python3 -m compileall -q /usr/lib/python3/dist-packages/patroni \
    && python3 -c 'from patroni.version import __version__; print("patroni=" + __version__)' >>/etc/ordeal/versions
USER postgres
