# What member.Dockerfile and node.Dockerfile add to other images. The programs are linked statically, because a
# user's image may have another C library.
FROM ordeal/base:local AS compiled
RUN apt-get -q update && DEBIAN_FRONTEND=noninteractive apt-get -qy install gcc libc6-dev
COPY fsync-gate/fsyncgate.c consul/relay.c /
RUN mkdir /tools \
    && gcc -O2 -Wall -Wextra -Werror -static -s -o /tools/fsync-gate /fsyncgate.c \
    && gcc -O2 -Wall -Wextra -Werror -static -s -pthread -o /tools/consul-relay /relay.c \
    && cp /usr/bin/tini-static /tools/

FROM ordeal/base:local
COPY --from=compiled /tools /tools
COPY fsync-gate/run-store consul/consul-member consul/consul-node /tools/
