# The route that excludes the one in every-word-copy.yaml.
compose: { file: adopt/patroni-demo/docker-compose.yml }
route: direct
virtual-address: { address: 198.18.0.100 }
