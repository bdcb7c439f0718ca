<configuration>
  <!-- For the tests of every service: what went wrong, not what went on. -->
  <include resource="org/springframework/boot/logging/logback/defaults.xml"/>
  <include resource="org/springframework/boot/logging/logback/console-appender.xml"/>
  <logger name="io.yike" level="INFO"/>
  <logger name="com.networknt.schema" level="ERROR"/>
  <logger name="qpid.message" level="OFF"/>
  <logger name="org.apache.qpid" level="ERROR"/>
  <root level="WARN">
    <appender-ref ref="CONSOLE"/>
  </root>
</configuration>
