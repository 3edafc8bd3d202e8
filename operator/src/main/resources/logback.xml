<?xml version="1.0" encoding="UTF-8"?>
<!-- One line an event, on standard output. RRS_LOG_LEVEL: info, or debug for everything that is ours. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX, UTC} %-5level %-18logger{0} %msg%n%ex{full}</pattern>
    </encoder>
  </appender>
  <root level="${rrs.library.log:-warn}">
    <appender-ref ref="console"/>
  </root>
  <logger name="set" level="info"/>
  <logger name="io.redisreplicaset" level="${RRS_LOG_LEVEL:-info}"/>
  <!-- A failed reconcile is reported as an Event; this logger would add a stack trace at every retry. -->
  <logger name="io.javaoperatorsdk.operator.processing.event" level="error"/>
  <!-- Azure's libraries log each failure that they throw, with responses that may repeat a signature. -->
  <logger name="com.azure" level="off"/>
  <logger name="com.microsoft.aad" level="off"/>
  <!-- It warns of every v1alpha1. -->
  <logger name="io.fabric8.kubernetes.client.dsl.internal.VersionUsageUtils" level="error"/>
</configuration>
