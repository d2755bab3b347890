<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.jangada</groupId>
    <artifactId>jangada</artifactId>
    <version>2.0.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>file-tree</artifactId>
  <description>Copies directory trees from a host into a repository and back, with all metadata.</description>

  <dependencies>
    <dependency>
      <groupId>dev.jangada</groupId>
      <artifactId>concurrent</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.jangada</groupId>
      <artifactId>files</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.jangada</groupId>
      <artifactId>hosts</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.jangada</groupId>
      <artifactId>repository</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.jangada</groupId>
      <artifactId>lab</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.jangada</groupId>
      <artifactId>problem</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
