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

  <artifactId>acceptance</artifactId>
  <name>Superblock :: acceptance</name>
  <description>Tests of whole networks.</description>

  <dependencies>
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>devnet</artifactId>
      <classifier>plain</classifier>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>market</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The architecture rules cover every module. -->
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>bench</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.seleniumhq.selenium</groupId>
      <artifactId>selenium-chrome-driver</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- OTLP's messages, to read the spans that services send. -->
    <dependency>
      <groupId>io.opentelemetry.proto</groupId>
      <artifactId>opentelemetry-proto</artifactId>
      <version>${opentelemetry-proto.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- Maven builds these first, so that their tests do not compete with the networks for the processors. -->
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>sdk</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>model</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>network.superblock</groupId>
      <artifactId>deploy</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- A test that counts late blocks has the machine to itself. The others mostly wait, so two run at a time. -->
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <!-- A test that runs Maven needs the mirrors of this build. -->
            <superblock.test.maven-settings>${session.request.userSettingsFile.path}</superblock.test.maven-settings>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <execution>
            <id>default</id>
            <configuration>
              <groups>!untimed &amp; !concurrent</groups>
            </configuration>
          </execution>
          <execution>
            <id>concurrent</id>
            <goals>
              <goal>integration-test</goal>
            </goals>
            <configuration>
              <groups>concurrent</groups>
              <properties>
                <configurationParameters>
                  ${junit.parameters}
                  junit.jupiter.execution.parallel.enabled = true
                  junit.jupiter.execution.parallel.mode.classes.default = concurrent
                  junit.jupiter.execution.parallel.config.executor-service = worker_thread_pool
                  junit.jupiter.execution.parallel.config.strategy = fixed
                  junit.jupiter.execution.parallel.config.fixed.parallelism = ${concurrent.classes}
                </configurationParameters>
              </properties>
            </configuration>
          </execution>
          <execution>
            <id>untimed</id>
            <goals>
              <goal>integration-test</goal>
            </goals>
            <configuration>
              <groups>untimed</groups>
              <forkCount>2</forkCount>
              <!-- The wallets take longest, so they start first. -->
              <runOrder>reversealphabetical</runOrder>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>wallet-libraries</id>
            <phase>${acceptance.phase}</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>npm</executable>
              <commandlineArgs>ci --ignore-scripts --no-audit --no-fund --loglevel=error</commandlineArgs>
              <workingDirectory>${project.basedir}/src/test/wallets</workingDirectory>
              <skip>${skipTests}</skip>
            </configuration>
          </execution>
          <!-- The module sdk skips its build if -Dtest names a test. -->
          <execution>
            <id>sdk-build</id>
            <phase>${acceptance.phase}</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>sh</executable>
              <commandlineArgs>-ec "[ -d node_modules ] || npm ci --loglevel=error; npm run --silent build"</commandlineArgs>
              <workingDirectory>${project.basedir}/../../sdk/typescript</workingDirectory>
              <skip>${skipTests}</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
