# The route that excludes the one in every-word-copy.yaml.
compose: { file: adopt/patroni-demo/docker-compose.yml }
route: direct
