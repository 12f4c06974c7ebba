security: on
proxy: { configuration-file: ../../../../../../topology/model/src/test/resources/configuration/percona/haproxy.cfg }
