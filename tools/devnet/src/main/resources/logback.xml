<?xml version="1.0" encoding="UTF-8"?>
<!-- All components log to one file in the data directory, so the terminal shows only progress. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="FILE" class="ch.qos.logback.core.rolling.RollingFileAppender">
    <file>${superblock.logs:-.devnet/logs}/devnet.log</file>
    <rollingPolicy class="ch.qos.logback.core.rolling.SizeAndTimeBasedRollingPolicy">
      <fileNamePattern>${superblock.logs:-.devnet/logs}/devnet.%d{yyyy-MM-dd}.%i.log</fileNamePattern>
      <maxFileSize>50MB</maxFileSize>
      <maxHistory>7</maxHistory>
      <totalSizeCap>500MB</totalSizeCap>
    </rollingPolicy>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{30} - %msg%n</pattern>
    </encoder>
  </appender>
  <!-- As in the services' defaults: an unreachable broker is reported once. -->
  <logger name="org.apache.kafka" level="WARN"/>
  <logger name="org.apache.kafka.clients.NetworkClient" level="ERROR"/>
  <logger name="org.apache.kafka.clients.consumer" level="ERROR"/>
  <logger name="org.springframework.kafka" level="WARN"/>
  <logger name="org.flywaydb" level="WARN"/>
  <logger name="org.springdoc" level="ERROR"/>
  <logger name="kafka" level="WARN"/>
  <logger name="state.change.logger" level="WARN"/>
  <!-- This logger would warn at every start. -->
  <logger name="org.apache.kafka.controller.QuorumController" level="ERROR"/>
  <logger name="io.zonky" level="WARN"/>
  <root level="INFO">
    <appender-ref ref="FILE"/>
  </root>
</configuration>
