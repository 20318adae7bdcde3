<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.eeoutbox</groupId>
    <artifactId>eeoutbox-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>outbox-starter-ear</artifactId>
  <name>EE Outbox starter for EARs</name>
  <description>The outbox for an EAR whose persistence unit is in an EJB jar.</description>

  <properties>
    <automatic.module.name>org.eeoutbox.starter.ear</automatic.module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.eeoutbox</groupId>
      <artifactId>outbox-starter-local</artifactId>
      <exclusions>
        <exclusion>
          <groupId>org.eeoutbox</groupId>
          <artifactId>outbox-jpa</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.eeoutbox</groupId>
          <artifactId>outbox-ejb-relay</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.eeoutbox</groupId>
      <artifactId>outbox-jpa</artifactId>
      <version>${project.version}</version>
      <classifier>ear</classifier>
    </dependency>
    <dependency>
      <groupId>org.eeoutbox</groupId>
      <artifactId>outbox-ejb-relay</artifactId>
      <version>${project.version}</version>
      <classifier>ear</classifier>
    </dependency>
    <dependency>
      <!-- While it runs a processor, javac resolves the annotations of the generated classes' superclasses. -->
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>compile</scope>
    </dependency>
    <dependency>
      <groupId>jakarta.platform</groupId>
      <artifactId>jakarta.jakartaee-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
    </dependency>
  </dependencies>
</project>
