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

  <artifactId>docs</artifactId>
  <packaging>pom</packaging>
  <name>Superblock :: docs</name>
  <description>Checks the handbook's links and generated pages, and builds and tests its site.</description>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>docs-libraries</id>
            <phase>${acceptance.phase}</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>npm</executable>
              <commandlineArgs>ci --loglevel=error</commandlineArgs>
              <skip>${skip.scripts}</skip>
            </configuration>
          </execution>
          <execution>
            <id>docs-reference</id>
            <phase>${acceptance.phase}</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>npm</executable>
              <commandlineArgs>run --silent reference check</commandlineArgs>
              <skip>${skip.scripts}</skip>
            </configuration>
          </execution>
          <execution>
            <id>docs-site</id>
            <phase>${acceptance.phase}</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>npm</executable>
              <commandlineArgs>run --silent build</commandlineArgs>
              <skip>${skip.scripts}</skip>
            </configuration>
          </execution>
          <execution>
            <id>docs-layout</id>
            <phase>${acceptance.phase}</phase>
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
