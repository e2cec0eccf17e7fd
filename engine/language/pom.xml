<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.rappel</groupId>
    <artifactId>rappel-engine-parent</artifactId>
    <version>0.1.0</version>
  </parent>
  <artifactId>rappel-language</artifactId>
  <name>Rappel :: engine :: language</name>
  <description>Reads and checks playbooks and inventories.</description>

  <properties>
    <fuzz.phase>${full.phase}</fuzz.phase>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.rappel</groupId>
      <artifactId>rappel-api</artifactId>
    </dependency>
    <dependency>
      <groupId>com.github.spullara.mustache.java</groupId>
      <artifactId>compiler</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.cel</groupId>
      <artifactId>compiler</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.cel</groupId>
      <artifactId>runtime</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.rappel</groupId>
      <artifactId>rappel-api</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.code-intelligence</groupId>
      <artifactId>jazzer-junit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
