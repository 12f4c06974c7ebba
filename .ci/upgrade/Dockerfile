# A node that runs an earlier build of the reference agent until /var/lib/ordeal/upgraded exists. Built by
# .ci/upgrade-test. Both builds are started under the name `agent`, by which agent-pid recognizes them.
FROM ordeal/reference:local
USER root
COPY lib /opt/earlier/lib
COPY ordeal-agent /opt/earlier/bin/agent
RUN chmod -R a+rX /opt/earlier && chmod a+x /opt/earlier/bin/agent \
    && ln -s /usr/lib/ordeal-agent/java /opt/earlier/java \
    && mkdir /opt/current && ln -s /usr/bin/ordeal-agent /opt/current/agent \
    && rm /usr/local/bin/reference-agent \
    && printf '%s\n' '#!/bin/sh' \
        '[ -e /var/lib/ordeal/upgraded ] || exec /opt/earlier/bin/agent "$@"' \
        'exec /opt/current/agent "$@"' >/usr/local/bin/reference-agent \
    && chmod a+x /usr/local/bin/reference-agent
USER postgres
