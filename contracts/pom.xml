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

  <artifactId>contracts</artifactId>
  <packaging>pom</packaging>
  <name>Superblock :: contracts</name>
  <description>Runs npm and forge while Maven builds the first Java modules.</description>

  <properties>
    <!-- .ci/run sets this to none, and runs Slither while the networks wait. -->
    <slither.phase>${checks.phase}</slither.phase>
  </properties>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>npm-packages</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>node</executable>
              <commandlineArgs>scripts/install.mjs</commandlineArgs>
            </configuration>
          </execution>
          <execution>
            <id>slither</id>
            <phase>${slither.phase}</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>npm</executable>
              <commandlineArgs>run --silent slither</commandlineArgs>
            </configuration>
          </execution>
          <execution>
            <id>artifacts-match-sources</id>
            <phase>compile</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>npm</executable>
              <commandlineArgs>run --silent check</commandlineArgs>
              <skip>${quick}</skip>
            </configuration>
          </execution>
          <execution>
            <id>forge-test</id>
            <phase>test</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>npm</executable>
              <commandlineArgs>test --silent</commandlineArgs>
              <skip>${skip.scripts}</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
