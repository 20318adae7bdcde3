<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.eeoutbox</groupId>
    <artifactId>eeoutbox-all</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../pom-all.xml</relativePath>
  </parent>

  <artifactId>outbox-examples</artifactId>
  <packaging>pom</packaging>
  <name>EE Outbox examples</name>
  <description>EE Outbox examples.</description>

  <modules>
    <module>migrations</module>
    <module>orders</module>
    <module>billing</module>
    <module>recipes</module>
    <module>tenants</module>
    <module>demo</module>
  </modules>
</project>
