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

  <artifactId>console</artifactId>
  <name>Superblock :: console</name>
  <description>The HTTP entry point of a network: the web page, all APIs and JSON-RPC.</description>

  <properties>
    <start-class>network.superblock.console.ConsoleApplication</start-class>
  </properties>

  <dependencies>
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>service-core</artifactId>
    </dependency>
    <!-- The starter would add service discovery and configuration refresh, which the console does not use. -->
    <dependency>
      <groupId>org.springframework.cloud</groupId>
      <artifactId>spring-cloud-gateway-server-webflux</artifactId>
      <version>${spring-cloud-gateway.version}</version>
      <exclusions>
        <exclusion>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-restclient</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>testkit</artifactId>
      <scope>test</scope>
      <!-- The tests need RawHttp, and none of the kit's servers. -->
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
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
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>page-library</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>node</executable>
              <commandlineArgs>scripts/bundle.mjs</commandlineArgs>
            </configuration>
          </execution>
          <!-- The page's pure logic, by the test runner that Node has built in. -->
          <execution>
            <id>page-logic</id>
            <phase>test</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${skip.scripts}</skip>
              <executable>node</executable>
              <workingDirectory>${project.basedir}</workingDirectory>
              <arguments>
                <argument>--test</argument>
                <!-- Select the files by name: Node versions treat a folder argument differently. -->
                <argument>src/test/js/explorer.test.mjs</argument>
                <argument>src/test/js/page.test.mjs</argument>
                <argument>src/test/js/state.test.mjs</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
