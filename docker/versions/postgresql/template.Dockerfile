# Another PostgreSQL with a template made by it. The images of both agents copy it, so that their nodes share a
# system identifier.
ARG DOWNLOAD
FROM ${DOWNLOAD} AS download

FROM ordeal/postgres:local
USER root
COPY --from=download /out /opt/postgresql
RUN ln -sfn /opt/postgresql/bin /usr/lib/postgresql/bin
USER postgres
RUN rm -r /opt/ordeal/template && /usr/local/lib/ordeal/make-template
