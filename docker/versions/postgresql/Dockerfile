# The node image PARENT with the PostgreSQL and the template of the image DOWNLOAD.
ARG PARENT
ARG DOWNLOAD
FROM ${DOWNLOAD} AS download

FROM ${PARENT}
USER root
RUN rm -r /opt/ordeal/template
COPY --from=download /opt/postgresql /opt/postgresql
COPY --from=download --chown=postgres:postgres /opt/ordeal /opt/ordeal
RUN ln -sfn /opt/postgresql/bin /usr/lib/postgresql/bin \
    && postgres --version | sed 's/.* /postgresql=/' >>/etc/ordeal/versions
USER postgres
