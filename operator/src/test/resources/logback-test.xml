<configuration>
  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg%n</pattern>
    </encoder>
  </appender>
  <root level="WARN">
    <appender-ref ref="CONSOLE"/>
  </root>
  <!-- That there is no Docker engine is said in the line that tells why a tier was skipped. -->
  <logger name="org.testcontainers" level="off"/>
  <!-- It says at each connection that it speaks RESP2. -->
  <logger name="redis.clients.jedis" level="error"/>
  <!-- They log each failure that they throw. -->
  <logger name="com.azure" level="off"/>
  <logger name="com.microsoft.aad" level="off"/>
  <!-- It warns of every v1alpha1. -->
  <logger name="io.fabric8.kubernetes.client.dsl.internal.VersionUsageUtils" level="error"/>
</configuration>
