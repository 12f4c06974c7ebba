# shellcheck shell=sh disable=SC2154
# Causes or undoes one fault on a host with systemd, as root. Ordeal sends it to `sh -s` between its variables and a
# call of `apply` or `undo`; the arguments are those of SSH_CONNECTION.
# Creates, until the undo: a file in /run, a timer, and nftables tables, all named after ORDEAL_ID.
set -eu
PATH=/usr/sbin:/usr/bin:/sbin:/bin
name=ordeal_$ORDEAL_ID client=$1 own=$3 ssh_port=$4
file=/run/$name.undo raw_rules=''

fail() {
    echo "$1" >&2
    exit 1
}

family() { case $1 in *:*) echo ip6 ;; *) echo ip ;; esac }

# The PIDs of PostgreSQL in the agent's service.
servers() {
    grep -slF "/$unit" /proc/[0-9]*/cgroup | sed 's/cgroup$/comm/' | xargs grep -slxE 'postgres|postmaster' | cut -d/ -f3
}

# Sets server_user. The system identifier is the first field of pg_control.
check_host() {
    systemctl --quiet is-active "$unit" || fail "$unit is not active; check \`unit\` in the environment file"
    for pid in $(servers); do
        if found=$(od -An -tu8 -N8 "/proc/$pid/cwd/global/pg_control") && server_user=$(stat -c %u "/proc/$pid"); then
            [ "${found##* }" = "$identifier" ] || fail "this host runs another cluster"
            return
        fi
    done
    fail "PostgreSQL does not run in $unit"
}

# Only the agent may start PostgreSQL: it knows whether the node is still the primary.
undo_script() {
    echo "set -e"
    [ -z "$raw_rules" ] || echo "nft 'table netdev $name {}; delete table netdev $name'"
    case $fault in isolate | power-off) echo "nft 'table arp $name {}; delete table arp $name'" ;; esac
    case $fault in isolate | power-off | cut-replication) echo "nft 'table inet $name {}; delete table inet $name'" ;; esac
    case $fault in
        freeze | freeze-agent) echo "! systemctl --quiet is-active $unit || systemctl kill --signal=CONT $unit" ;;
        power-off | kill | stop) echo "systemctl reset-failed $unit || true; systemctl start --no-block $unit" ;;
    esac
    echo "rm -f $file"
}

# check_isolation ROOT: refuses a host that would lose its disks, or could still announce a virtual address. An
# isolated host needs neighbor discovery for SSH, so its announcements for IPv6 cannot be dropped.
check_isolation() {
    if grep -qsE '^[^ ]+ [^ ]+ (nfs4?|cifs|smb3|ceph|lustre|gfs2|ocfs2|fuse\.(glusterfs|ceph-fuse|sshfs)) ' "$1/proc/mounts" ||
        grep -qsxE 'tcp|rdma' "$1"/sys/class/nvme/*/transport; then
        fail "this host has network storage, which the fault would cut off; use a command of your own"
    fi
    for device in "$1"/sys/class/iscsi_session/* "$1"/sys/block/rbd* "$1"/sys/block/drbd* "$1"/sys/block/nbd*/pid; do
        [ ! -e "$device" ] || fail "this host has network storage, which the fault would cut off; use a command of your own"
    done
    grep -qsxE 'keepalived|vip-manager' "$1"/proc/[0-9]*/comm || return 0
    if find "$1/etc/keepalived" "$1"/etc/default/vip-manager* -type f -exec cat {} + 2>/dev/null | awk '
        { sub(/[#!].*/, "") }
        /virtual_ipaddress/ { inside = 1 }
        (inside || /^(ip:|VIP_IP=)/) && /:[0-9a-fA-F]*:/ { found = 1 }
        /}/ { inside = 0 }
        END { exit !found }'; then
        fail "this host could still announce its virtual IPv6 address; use a command of your own"
    fi
}

# Sets ip, spared and raw_rules. An isolated keepalived announces the virtual address through a raw socket, which
# only the egress hook can filter.
prepare_isolation() {
    ip=$(family "$own") spared=0.0.0.0 raw_rules="table netdev $name {"
    [ "$ip" = ip6 ] || spared=$own
    for device in $(grep -slx 1 /sys/class/net/*/type | cut -d/ -f5); do
        raw_rules="$raw_rules chain device_$(cat "/sys/class/net/$device/ifindex") {
            type filter hook egress device \"$device\" priority 0; arp saddr ip != $spared drop; };"
    done
    raw_rules="$raw_rules }"
    if ! nft --check "$raw_rules" 2>/dev/null; then
        raw_rules=''
        ! grep -qsxE 'keepalived|vip-manager' /proc/[0-9]*/comm ||
            fail "isolating a host with a virtual address needs Linux 5.16 and nftables 1.0.1"
    fi
}

# isolate PORTS: drops all but SSH, DHCP, neighbor discovery, and Ordeal's connections to these ports. A virtual
# address must not attract clients either.
isolate() {
    nft -f - <<RULES
$raw_rules
table inet $name {
    chain incoming {
        type filter hook input priority -10; policy drop;
        iif lo accept; tcp dport $ssh_port accept; udp dport { 68, 546 } accept; meta l4proto ipv6-icmp accept;
        $ip saddr $client $ip daddr $own tcp dport { $1 } accept
    }
    chain outgoing {
        type filter hook output priority -10; policy drop;
        oif lo accept; tcp sport $ssh_port accept; udp dport { 67, 547 } accept; meta l4proto ipv6-icmp accept;
        $ip daddr $client $ip saddr $own tcp sport { $1 } accept
    }
    chain forwarded { type filter hook forward priority -10; policy drop; }
}
table arp $name {
    chain outgoing { type filter hook output priority -10; arp saddr ip != $spared drop; }
}
RULES
}

# Only the connections of PostgreSQL's user, so that a proxy on this host still reaches the primary.
cut_replication() {
    incoming='' outgoing=''
    for peer in $ORDEAL_PEERS; do
        for address in $(getent ahosts "$(echo "${peer%:*}" | tr -d '[]')" | cut -d' ' -f1 | sort -u); do
            ip=$(family "$address")
            outgoing="$outgoing meta skuid $server_user $ip daddr $address tcp dport ${peer##*:} add @ports { tcp sport } drop;"
            incoming="$incoming $ip saddr $address tcp sport ${peer##*:} tcp dport @ports drop;"
        done
    done
    [ -n "$outgoing" ] || fail "could not resolve $ORDEAL_PEERS"
    nft "table inet $name {
        set ports { type inet_service; flags dynamic; size 65535; }
        chain incoming { type filter hook input priority -10; $incoming }
        chain outgoing { type filter hook output priority -10; $outgoing }
    }"
}

# The stop keeps systemd from restarting it. The kill reports an error if the service ends while it is at work.
kill_service() {
    systemctl kill --signal=KILL "$unit" || ! systemctl --quiet is-active "$unit"
    systemctl stop "$unit"
}

apply() {
    check_host
    case $fault in isolate | power-off | cut-replication) nft list tables >/dev/null ;; esac
    case $fault in isolate | power-off) check_isolation ''; prepare_isolation ;; esac
    undo_script >"$file"
    systemd-run --quiet --collect --unit="$name" --on-active="$ORDEAL_DEADLINE" --timer-property=AccuracySec=100ms \
        --property=Restart=on-failure --property=RestartSec=5 /bin/sh "$file"
    # An undo from another connection may overtake this script, and remove the timer.
    trap '[ -e "$file" ] || undo_script | sh' EXIT
    case $fault in
        power-off) isolate "$ssh_port"; kill_service ;;
        kill) kill_service ;;
        kill-server) servers | xargs sh -c 'kill -KILL "$@" || true' kill ;;
        stop) systemctl stop "$unit" ;;
        freeze) systemctl kill --signal=STOP "$unit" ;;
        freeze-agent) systemctl kill --kill-who=main --signal=STOP "$unit" ;;
        isolate) isolate "$sensor_ports" ;;
        cut-replication) cut_replication ;;
    esac
}

# Without the file, the fault never began, or the timer or a reboot has ended it.
undo() {
    if [ -e "$file" ]; then
        sh "$file"
        systemctl stop "$name.timer" || true
    elif systemctl cat "$unit" >/dev/null && ! systemctl --quiet is-active "$unit"; then
        fail "$unit is not active, although no fault is in force; start it"
    fi
}

trap '' HUP PIPE
