<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.eeoutbox</groupId>
    <artifactId>eeoutbox-all</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../../pom-all.xml</relativePath>
  </parent>
  <artifactId>outbox-tests-existing-application-events</artifactId>
  <name>EE Outbox in an existing application: shared jar</name>
  <description>The event classes of several services, in a jar without a beans.xml.</description>

  <properties>
    <automatic.module.name>org.eeoutbox.tests.existing.events</automatic.module.name>
    <maven.compiler.parameters>false</maven.compiler.parameters>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.eeoutbox</groupId>
      <artifactId>outbox-api</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <version>${jackson.version}</version>
    </dependency>
    <dependency>
      <groupId>jakarta.platform</groupId>
      <artifactId>jakarta.jakartaee-api</artifactId>
    </dependency>
  </dependencies>
</project>
