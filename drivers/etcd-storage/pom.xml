<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.jangada</groupId>
    <artifactId>jangada</artifactId>
    <version>2.0.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>etcd-storage</artifactId>
  <description>etcd's files: read, verified, hashed, built, restored.</description>

  <dependencies>
    <dependency>
      <groupId>dev.jangada</groupId>
      <artifactId>protobuf</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.jangada</groupId>
      <artifactId>files</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.jangada</groupId>
      <artifactId>problem</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
    </dependency>
    <dependency>
      <groupId>com.github.luben</groupId>
      <artifactId>zstd-jni</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-compress</artifactId>
    </dependency>
    <dependency>
      <groupId>commons-io</groupId>
      <artifactId>commons-io</artifactId>
    </dependency>
    <dependency>
      <groupId>org.xerial</groupId>
      <artifactId>sqlite-jdbc</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.jangada</groupId>
      <artifactId>lab</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
