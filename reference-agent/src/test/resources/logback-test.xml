<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} - %msg%n</pattern>
    </encoder>
  </appender>
  <!-- Client and server report each failure that a test intends. -->
  <logger name="org.apache.zookeeper" level="${ordeal.log.libraries:-OFF}"/>
  <logger name="org.apache.curator" level="${ordeal.log.libraries:-OFF}"/>
  <root level="${ordeal.log:-WARN}">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
