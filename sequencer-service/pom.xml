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

  <artifactId>sequencer-service</artifactId>
  <name>Superblock :: sequencer-service</name>
  <description>Builds one rollup's blocks beside its execution node, and votes on xTs.</description>

  <properties>
    <it.forks>${long.module.forks}</it.forks>
    <start-class>network.superblock.sequencer.SequencerServiceApplication</start-class>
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
      <artifactId>ethereum-clients</artifactId>
    </dependency>
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>messages</artifactId>
    </dependency>
    <!-- The form of preconfirmations and their signatures; the network is the gateway's. -->
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>preconfirmation</artifactId>
    </dependency>

    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>testkit</artifactId>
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
      <artifactId>ethereum-clients</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-webflux-test</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>protocol</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>ethereum-types</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <!-- The tests check blocks and simulations with the real validator and planner instead of imitating them. -->
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>block-store-service</artifactId>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>xt-queue-service</artifactId>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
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
