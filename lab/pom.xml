<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.jangada</groupId>
    <artifactId>jangada</artifactId>
    <version>2.0.0</version>
  </parent>

  <artifactId>lab</artifactId>
  <description>Real etcd, kube-apiserver and companions for tests and benchmarks; never shipped.</description>

  <properties>
    <!-- The tests that lab/prerequisites and lab/prefetch prepare for. -->
    <lab.tests>long</lab.tests>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.jangada</groupId>
      <artifactId>kube-model</artifactId>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>compile</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>compile</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- For the scripts lab/cluster and lab/test-summary. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <phase>process-classes</phase>
            <goals>
              <goal>build-classpath</goal>
            </goals>
            <configuration>
              <outputFile>${project.build.directory}/classpath</outputFile>
              <includeScope>runtime</includeScope>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <configuration>
          <skip>${jangada.parts.skip}</skip>
          <commandlineArgs>${lab.tests}</commandlineArgs>
          <environmentVariables>
            <JANGADA_LAB_KUBERNETES>${lab.kubernetes}</JANGADA_LAB_KUBERNETES>
          </environmentVariables>
        </configuration>
        <executions>
          <execution>
            <id>prerequisites</id>
            <phase>generate-test-resources</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${project.basedir}/prerequisites</executable>
            </configuration>
          </execution>
          <execution>
            <id>prefetch</id>
            <phase>generate-test-resources</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${project.basedir}/prefetch</executable>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>nightly</id>
      <properties>
        <lab.tests>full</lab.tests>
      </properties>
    </profile>
  </profiles>
</project>
