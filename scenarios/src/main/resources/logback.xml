<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} - %msg%n</pattern>
    </encoder>
  </appender>
  <!-- Libraries that announce each container, or each failed connection that a fault intends. -->
  <logger name="org.testcontainers" level="${ordeal.log.libraries:-ERROR}"/>
  <logger name="tc" level="${ordeal.log.libraries:-ERROR}"/>
  <logger name="io.etcd" level="${ordeal.log.libraries:-ERROR}"/>
  <logger name="io.fabric8" level="${ordeal.log.libraries:-OFF}"/>
  <logger name="io.grpc" level="${ordeal.log.libraries:-ERROR}"/>
  <logger name="io.vertx" level="${ordeal.log.libraries:-ERROR}"/>
  <logger name="org.postgresql" level="${ordeal.log.libraries:-ERROR}"/>
  <root level="${ordeal.log:-WARN}">
    <appender-ref ref="STDERR"/>
  </root>
  <!-- The agents of a simulated world keep logs of their own. -->
  <logger name="dev.ordeal.agent" level="OFF"/>
</configuration>
