<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.quorumvip</groupId>
    <artifactId>quorum-vip</artifactId>
    <version>0.6.0</version>
  </parent>
  <artifactId>bench</artifactId>
  <name>quorum-vip benchmarks</name>
  <description>What bin/bench runs. Only the profiles "bench" and "thorough" build it</description>

  <dependencies>
    <dependency>
      <groupId>dev.quorumvip</groupId>
      <artifactId>e2e</artifactId>
      <version>${project.version}</version>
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
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <quorumvip.home>${project.basedir}/..</quorumvip.home>
            <junit.jupiter.execution.timeout.default>8 m</junit.jupiter.execution.timeout.default>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
