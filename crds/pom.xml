<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.quorumvip</groupId>
    <artifactId>quorum-vip</artifactId>
    <version>0.6.0</version>
  </parent>
  <artifactId>crds</artifactId>
  <name>quorum-vip custom resource definitions</name>

  <dependencies>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-client-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>generator-annotations</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.quorumvip</groupId>
      <artifactId>agent-api</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.quorumvip</groupId>
      <artifactId>kube-testing</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <!-- Where those who look for the definitions of a jar's resources expect them. -->
        <directory>../charts/quorum-vip/crds</directory>
        <targetPath>META-INF/fabric8</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>io.fabric8</groupId>
        <artifactId>crd-generator-maven-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>generate</goal>
            </goals>
            <configuration>
              <customResourceClasses>
                <customResourceClass>dev.quorumvip.crd.VirtualIP</customResourceClass>
                <customResourceClass>dev.quorumvip.crd.VirtualIPPool</customResourceClass>
              </customResourceClasses>
              <outputDirectory>${project.build.directory}/crd-generated</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
