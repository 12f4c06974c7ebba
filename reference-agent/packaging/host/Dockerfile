# A database host for packaging/operations: systemd, PostgreSQL, pgBackRest, and Patroni under Debian's unit.
FROM ordeal/postgres:local
USER root
# The masked units would change the kernel, which the container shares with the engine's machine.
RUN apt-get -q update \
    && DEBIAN_FRONTEND=noninteractive apt-get -qy install systemd systemd-sysv dbus pgbackrest procps curl \
    && apt-get -q -o APT::Sandbox::User=root download patroni \
    && dpkg-deb --fsys-tarfile patroni_*.deb | tar -x -C / ./usr/lib/systemd/system/patroni.service \
    && ln -s /usr/local/bin/patroni /usr/bin/patroni \
    && rm -rf patroni_*.deb /var/lib/apt/lists/* /var/cache/apt/* /etc/systemd/system/*.wants/* \
    && systemctl mask systemd-sysctl systemd-binfmt systemd-modules-load systemd-pstore getty.target \
        proc-sys-fs-binfmt_misc.automount sys-kernel-debug.mount sys-kernel-tracing.mount sys-kernel-config.mount \
        sys-fs-fuse-connections.mount dev-hugepages.mount \
    && localedef -i en_US -f UTF-8 en_US.UTF-8 \
    && echo LANG=en_US.UTF-8 >/etc/locale.conf
COPY boot configure /usr/local/sbin/
ENV container=docker PATRONICTL_CONFIG_FILE=/etc/patroni/config.yml
WORKDIR /
STOPSIGNAL SIGRTMIN+3
ENTRYPOINT ["sh", "/usr/local/sbin/boot"]
