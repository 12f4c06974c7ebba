# A host like a virtual machine, with Debian's packages. The base only saves the installation of PostgreSQL.
FROM ordeal/postgres:local
USER root
RUN rm -rf /usr/lib/python3/dist-packages/patroni* /usr/local/bin/* \
    && apt-get -q update \
    && DEBIAN_FRONTEND=noninteractive apt-get -qy install systemd dbus openssh-server sudo nftables iproute2 \
        patroni etcd-server haproxy keepalived \
    && rm -f /etc/systemd/system/*.wants/* \
    && systemctl enable ssh etcd patroni haproxy keepalived \
    && systemctl mask systemd-sysctl systemd-binfmt systemd-modules-load systemd-pstore getty.target \
        proc-sys-fs-binfmt_misc.automount sys-kernel-debug.mount sys-kernel-tracing.mount sys-kernel-config.mount \
        sys-fs-fuse-connections.mount dev-hugepages.mount \
    && useradd --create-home drill \
    && echo 'drill ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/drill
COPY boot backup /boot/
ENV container=docker
ENTRYPOINT ["bash", "/boot/boot"]
