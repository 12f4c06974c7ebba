# shellcheck shell=bash
# Cuts the pod in whose network it runs. The kernel ends the cut after SECONDS, whatever happens to this container.
#     cut.sh TABLE SECONDS cut-api "ADDRESS,PORT ..."
#     cut.sh TABLE SECONDS isolate OBSERVER CLIENT_PORTS "NODE_ADDRESS ..." "PROBE_PORT ..."
set -euo pipefail
table=$1 seconds=$2 incoming='' outgoing=''

# both ADDRESS RULE_FOR_INCOMING RULE_FOR_OUTGOING
both() {
  local family=ip
  [[ $1 != *:* ]] || family=ip6
  incoming+="$family saddr $1 $2; "
  outgoing+="$family daddr $1 $3; "
}

if [ "$3" = cut-api ]; then
  # A network plugin may translate the address of the Service before these rules see it.
  for endpoint in "$KUBERNETES_SERVICE_HOST,$KUBERNETES_SERVICE_PORT" $4; do
    both "${endpoint%,*}" "tcp sport ${endpoint#*,} drop" "tcp dport ${endpoint#*,} counter name dropped drop"
  done
else
  both "$4" "tcp sport != $5 accept" "tcp dport != $5 accept"
  # The kubelet's probes do not leave the node. They come from its address, or from the pod's gateway.
  for node in $6 $({ ip -4 route show default; ip -6 route show default; } | sed -n 's/.* via \([^ ]*\).*/\1/p'); do
    for port in $7; do both "$node" "tcp dport $port accept" "tcp sport $port accept"; done
  done
  neighbors='icmpv6 type { nd-neighbor-solicit, nd-neighbor-advert } accept;'
  incoming+="iifname lo accept; $neighbors drop;"
  outgoing+="oifname lo accept; $neighbors counter name dropped drop;"
fi

nft -f - <<END
table inet $table {
  set in_force { type nf_proto; flags timeout; elements = { ipv4 timeout ${seconds}s, ipv6 timeout ${seconds}s }; }
  counter dropped { }
  chain incoming { $incoming }
  chain outgoing { $outgoing }
  chain first { type filter hook prerouting priority raw; meta nfproto @in_force jump incoming; }
  chain last { type filter hook postrouting priority raw; meta nfproto @in_force jump outgoing; }
}
END

# Shows the effect, also in a pod that sends nothing by itself.
timeout 5 bash -c ': <>"/dev/tcp/$KUBERNETES_SERVICE_HOST/$KUBERNETES_SERVICE_PORT"' &>/dev/null &
while [ $SECONDS -lt 10 ]; do
  if [[ $(nft list counter inet "$table" dropped) =~ packets\ [1-9] ]]; then exit; fi
  sleep 0.02
done
echo "the rules drop no packet"
exit 1
