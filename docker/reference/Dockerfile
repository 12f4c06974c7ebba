# A node under the reference agent: the node of docker/Dockerfile with the agent and its Java runtime in
# /usr/lib/ordeal-agent. docker/reference-image builds it, from what the build left in reference-agent/target;
# the Debian package and the archive contain the same folder (reference-agent/packaging).
FROM ordeal/postgres:local AS agent
# Marks intermediate images, so that they can be pruned.
LABEL dev.ordeal.inputs=stage
USER root
COPY jre /usr/lib/ordeal-agent/java
COPY lib /usr/lib/ordeal-agent/lib
COPY ordeal-agent /usr/lib/ordeal-agent/bin/
COPY guardian-pid /usr/local/bin/
ARG AGENT
# Both agents are available under the same file name, so that one can replace the other. Derived images and
# tests use the names /opt/java, /opt/agent and reference-agent.
RUN ln -s "lib/ordeal-reference-agent-${AGENT}.jar" /usr/lib/ordeal-agent/ordeal-agent.jar \
    && ln -s /usr/lib/ordeal-agent/bin/ordeal-agent /usr/bin/ordeal-agent \
    && ln -s /usr/bin/ordeal-agent /usr/local/bin/reference-agent \
    && ln -sf reference-agent /usr/local/bin/agent \
    && ln -s /usr/lib/ordeal-agent /opt/agent \
    && ln -s /usr/lib/ordeal-agent/java /opt/java \
    && mkdir -p /opt/ordeal/agents/patroni /opt/ordeal/agents/reference \
    && ln -s /usr/local/bin/patroni /opt/ordeal/agents/patroni/agent \
    && ln -s /usr/local/bin/reference-agent /opt/ordeal/agents/reference/agent \
    && echo "reference-agent=${AGENT}" >>/etc/ordeal/versions
USER postgres

# Runs two agents and etcd through typical events, to record the start-up cache.
FROM agent AS rehearsal
COPY --from=ordeal/etcd:local /usr/bin/etcd /usr/bin/etcdctl /usr/local/bin/
COPY rehearse /usr/local/bin/
RUN /usr/local/bin/rehearse

# The cache is valid only for this Java runtime and these jars, with their modification times.
FROM agent
COPY --from=rehearsal --chown=root:root /var/lib/ordeal/startup.aot /usr/lib/ordeal-agent/startup.aot
