<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.jangada</groupId>
    <artifactId>jangada</artifactId>
    <version>2.0.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>tls</artifactId>
  <description>TLS for clients: which servers are trusted, and which certificate is shown.</description>

  <dependencies>
    <dependency>
      <groupId>dev.jangada</groupId>
      <artifactId>problem</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.jangada</groupId>
      <artifactId>files</artifactId>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
    </dependency>
    <!-- For its check of host names. -->
    <dependency>
      <groupId>org.apache.httpcomponents.client5</groupId>
      <artifactId>httpclient5</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.jangada</groupId>
      <artifactId>lab</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
