# Ordeal with its own Java runtime and the docker client. docker/ordeal/run-on-engine-host uses this image if
# the engine's containers are unreachable from outside, or if there is no JDK.
#
#     docker build -t ordeal/ordeal:local -f docker/ordeal/Dockerfile .
#
# Run this in a clone, or replace the dot with the repository's URL. AUTHORITIES holds additional CA
# certificates in PEM format. Works with BuildKit and with the legacy builder.

ARG BASE=debian:trixie-slim

# ---- compose: a newer one than Debian's ------------------------------------------------------------
FROM ${BASE} AS compose
LABEL dev.ordeal.inputs=stage
ARG AUTHORITIES
ARG PIP_INDEX_URL
COPY docker/versions/download-compose /
RUN bash /download-compose

# ---- clients: docker, Buildx and Compose on a minimal system ---------------------------------------
FROM ${BASE} AS clients
LABEL dev.ordeal.inputs=stage
COPY docker/ordeal/shrink-system /tmp/
COPY --from=compose /docker-compose /usr/libexec/docker/cli-plugins/
RUN apt-get -q update \
    && DEBIAN_FRONTEND=noninteractive apt-get -qy --no-install-recommends install docker-cli docker-buildx \
    && /tmp/shrink-system

# ---- built: Ordeal installed in /usr/lib/ordeal ----------------------------------------------------
FROM ${BASE} AS built
# Marks intermediate images, so that they can be pruned.
LABEL dev.ordeal.inputs=stage
ARG AUTHORITIES
COPY . /source
RUN /source/docker/ordeal/lay-out /source /usr/lib/ordeal

# ---- ordeal ----------------------------------------------------------------------------------------
# Not based on BASE, whose layers would still contain the removed files.
FROM scratch
COPY --from=clients / /
COPY --from=built /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/ca-certificates.crt
COPY --from=built /usr/lib/ordeal /usr/lib/ordeal
# Always run locally inside this container. File names may contain any Unicode characters.
ENV ORDEAL_WHERE=here LC_ALL=C.UTF-8
# The startup cache is valid only for the JVM and the jars that recorded it.
RUN /usr/lib/ordeal/ordeal --rehearse
ENTRYPOINT ["/usr/lib/ordeal/ordeal"]
