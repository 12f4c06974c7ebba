# Ordeal itself, with its own Java and the clients of the engine: docker/ordeal/run-beside-engine runs
# it where an engine's containers cannot be reached from outside, or where there is no JDK.
#
#     docker build -t ordeal/ordeal:local -f docker/ordeal/Dockerfile .
#
# in a clone, or with the address of the repository in place of the dot. AUTHORITIES, as PEM text, are
# trusted besides the distribution's. It works with BuildKit and with the legacy builder.

ARG BASE=debian:trixie-slim

# ---- clients: those of the engine, on a system that installs nothing more --------------------------
FROM ${BASE} AS clients
LABEL dev.ordeal.inputs=stage
COPY docker/ordeal/shrink-system /tmp/
RUN apt-get -q update \
    && DEBIAN_FRONTEND=noninteractive apt-get -qy --no-install-recommends install docker-cli docker-buildx docker-compose \
    && /tmp/shrink-system

# ---- built: Ordeal laid out in /usr/lib/ordeal ----------------------------------------------------
FROM ${BASE} AS built
# So that what a build leaves behind of its stages can be told and removed.
LABEL dev.ordeal.inputs=stage
ARG AUTHORITIES
COPY . /source
RUN /source/docker/ordeal/lay-out /source /usr/lib/ordeal

# ---- ordeal ----------------------------------------------------------------------------------------
# Not on the base, whose layers keep what was removed.
FROM scratch
COPY --from=clients / /
COPY --from=built /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/ca-certificates.crt
COPY --from=built /usr/lib/ordeal /usr/lib/ordeal
# A process in here is where the members can be reached. Names of files may have any letters.
ENV ORDEAL_WHERE=here LC_ALL=C.UTF-8
# The cache that makes starts fast is of use only to the very Java that made it, with the very jars.
RUN /usr/lib/ordeal/ordeal --rehearse
ENTRYPOINT ["/usr/lib/ordeal/ordeal"]
