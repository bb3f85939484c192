<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>network.superblock</groupId>
    <artifactId>superblock</artifactId>
    <version>0.2.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>simulator</artifactId>
  <name>Superblock :: simulator</name>
  <description>The whole network in one thread under one seed, against a network that fails.</description>

  <properties>
    <!-- These tests only compute, so the optimizing compiler pays off. With its usual limits on inlining, it
         would take as much processor time as the tests themselves. -->
    <test.jit.flags>-XX:FreqInlineSize=50 -XX:InlineSmallCode=500 ${low.priority.flags}</test.jit.flags>
    <!-- They run beside the whole networks, so their threads get the lowest priority, as with nice. -->
    <low.priority.flags>
      -XX:-PrintWarnings -XX:ThreadPriorityPolicy=1 -XX:JavaPriority5_To_OSPriority=19 -XX:CompilerThreadPriority=19
    </low.priority.flags>
  </properties>

  <dependencies>
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>slot-service</artifactId>
    </dependency>
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>sequencer-service</artifactId>
    </dependency>
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>xt-queue-service</artifactId>
    </dependency>
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>block-store-service</artifactId>
    </dependency>
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>superblock-service</artifactId>
    </dependency>
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>testkit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
