security: on
proxy: { configuration-file: ../../../../../../topology/src/test/resources/configuration/percona/haproxy.cfg }
