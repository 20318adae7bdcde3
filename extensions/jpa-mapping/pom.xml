<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.eeoutbox</groupId>
    <artifactId>eeoutbox-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>outbox-jpa-mapping</artifactId>
  <name>EE Outbox JPA mapping</name>
  <description>The mapping file META-INF/outbox-orm.xml, a runtime dependency of outbox-jpa.</description>

  <properties>
    <automatic.module.name>org.eeoutbox.jpa.mapping</automatic.module.name>
  </properties>
</project>
