# The image of Ordeal's Job on Kubernetes, and of the ephemeral container that cuts a pod off.
# docker/kubernetes/job-image builds it.
ARG BASE=debian:trixie-slim

FROM ${BASE} AS java
RUN apt-get -q update \
    && DEBIAN_FRONTEND=noninteractive apt-get -qy --no-install-recommends install openjdk-25-jdk-headless
COPY small-java /
RUN /small-java /usr/lib/jvm/java-25-openjdk-"$(dpkg --print-architecture)" /opt/java

FROM ${BASE}
RUN apt-get -q update \
    && DEBIAN_FRONTEND=noninteractive apt-get -qy --no-install-recommends install iproute2 nftables \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt/*
COPY --from=java /opt/java /opt/java
COPY lib /opt/ordeal/lib
# For simulated shards of a certification.
COPY library /opt/ordeal/scenarios/library
COPY own /opt/ordeal/own
ENV LC_ALL=C.UTF-8
USER 65532
# As in the launcher, the quick compiler and more carrier threads than CPUs keep the sensors' gaps short.
ENTRYPOINT ["/opt/java/bin/java", "-XX:+UseSerialGC", "-Xmn64m", "-XX:MaxRAMPercentage=60", "-XX:+ExitOnOutOfMemoryError", \
    "-XX:TieredStopAtLevel=1", "-XX:CompileThresholdScaling=4", "-XX:MetaspaceSize=96m", "-Xlog:disable", \
    "-Djdk.virtualThreadScheduler.parallelism=8", "-Djdk.trackAllThreads=false", \
    "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow", \
    "-cp", "/opt/ordeal/own/*:/opt/ordeal/lib/*", "dev.ordeal.cli.JobMain"]
