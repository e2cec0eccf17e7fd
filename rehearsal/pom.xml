<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.rappel</groupId>
    <artifactId>rappel</artifactId>
    <version>0.1.0</version>
  </parent>
  <artifactId>rappel-rehearsal</artifactId>
  <name>Rappel :: rehearsal</name>
  <description>Builds the twin of a cluster on lab hosts, from a bundle.</description>

  <dependencies>
    <dependency>
      <groupId>dev.rappel</groupId>
      <artifactId>rappel-lab</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.rappel</groupId>
      <artifactId>rappel-testkit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
