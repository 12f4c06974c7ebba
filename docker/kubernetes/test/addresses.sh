# shellcheck shell=bash disable=SC2034
# Nodes, pods and Services share the subnet of one internal network, since the engine drops all other addresses.
subnet=198.18.160.0/21 gateway=198.18.160.1 services=198.18.162.0/24 api_service=198.18.162.1 pods=198.18.164.0/22
nodes=(control worker1 worker2 worker3)
address_of() { echo "198.18.160.1$1"; }
pods_of() { echo "198.18.$((164 + $1)).0/24"; }
