# The keeper of the disks of an environment with `storage: block`. docker/store-image builds it on first use.
FROM ordeal/postgres:local
USER root
RUN apt-get -q update \
    && DEBIAN_FRONTEND=noninteractive apt-get -qy install e2fsprogs \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt/*
COPY disks/loop_disk.py disks/keeper.py /usr/local/lib/ordeal/
VOLUME /images
ENTRYPOINT ["tini", "--", "python3", "-B", "/usr/local/lib/ordeal/keeper.py"]
