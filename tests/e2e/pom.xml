<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.rappel</groupId>
    <artifactId>rappel</artifactId>
    <version>0.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>rappel-e2e</artifactId>
  <name>Rappel :: e2e</name>
  <description>End-to-end tests of the built bin/rappel.</description>

  <dependencies>
    <!-- Only for the build order: the tests start dist's image, and load none of its classes. -->
    <dependency>
      <groupId>dev.rappel</groupId>
      <artifactId>rappel-dist</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>dev.rappel</groupId>
      <artifactId>rappel-ansible</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.rappel</groupId>
      <artifactId>rappel-report</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.rappel</groupId>
      <artifactId>rappel-lab</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.rappel</groupId>
      <artifactId>rappel-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <lab.fork>$${surefire.forkNumber}</lab.fork>
          </systemPropertyVariables>
          <!-- With it, ansible-core would be compiled again in each of its processes. -->
          <excludedEnvironmentVariables>PYTHONDONTWRITEBYTECODE</excludedEnvironmentVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
