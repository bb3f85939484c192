<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>network.superblock</groupId>
    <artifactId>superblock</artifactId>
    <version>0.2.0</version>
  </parent>

  <artifactId>xt-queue-service</artifactId>
  <name>Superblock :: xt-queue-service</name>
  <description>Admits cross-rollup transactions, ranks them and offers them to the publisher.</description>

  <properties>
    <it.forks>${long.module.forks}</it.forks>
    <start-class>network.superblock.xtqueue.XtQueueApplication</start-class>
  </properties>

  <dependencies>
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>service-core</artifactId>
    </dependency>
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>service-kafka</artifactId>
    </dependency>
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>service-postgres</artifactId>
    </dependency>
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>ethereum-clients</artifactId>
    </dependency>
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>messages</artifactId>
    </dependency>

    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.projectreactor</groupId>
      <artifactId>reactor-test</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>service-core</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>service-kafka</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>service-postgres</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>ethereum-clients</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-webflux-test</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The tests take the slot topic's records from the real state machine instead of imitating it. -->
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>slot-service</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>slot-service</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-maven-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
