<configuration>
  <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%level %msg%n</pattern></encoder>
  </appender>
  <appender name="CapturingAppender" class="akka.actor.testkit.typed.internal.CapturingAppender"/>
  <logger name="akka.actor.testkit.typed.internal.CapturingAppenderDelegate">
    <appender-ref ref="STDOUT"/>
  </logger>
  <root level="INFO">
    <appender-ref ref="CapturingAppender"/>
  </root>
</configuration>
