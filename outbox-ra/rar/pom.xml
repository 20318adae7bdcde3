<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.eeoutbox</groupId>
    <artifactId>outbox-ra-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>outbox-ra-rar</artifactId>
  <packaging>rar</packaging>
  <name>EE Outbox resource adapter archive</name>
  <description>The resource adapter with PostgreSQL's driver, to be deployed beside the application.</description>

  <properties>
    <!-- For the manifests of the jars that stand in for sources and Javadoc. -->
    <automatic.module.name>org.eeoutbox.ra.rar</automatic.module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.eeoutbox</groupId>
      <artifactId>outbox-ra</artifactId>
    </dependency>
  </dependencies>

  <build>
    <finalName>outbox-ra</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-rar-plugin</artifactId>
        <version>3.1.0</version>
      </plugin>
    </plugins>
  </build>
</project>
