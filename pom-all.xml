<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.eeoutbox</groupId>
    <artifactId>eeoutbox-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>pom.xml</relativePath>
  </parent>

  <artifactId>eeoutbox-all</artifactId>
  <packaging>pom</packaging>
  <name>EE Outbox: modules beyond the default tier</name>
  <description>The profiles all, smoke, full, lint and demo add these to the build, and so does -Dit.test.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <modules>
    <module>integration-tests/brokers/backlog</module>
    <module>integration-tests/brokers/tracing</module>
    <module>integration-tests/brokers/channels</module>
    <module>integration-tests/brokers/debezium</module>
    <module>integration-tests/brokers/formats</module>
    <module>integration-tests/brokers/production</module>
    <module>integration-tests/faults/app</module>
    <module>integration-tests/faults/rig</module>
    <module>integration-tests/faults/stores-app</module>
    <module>integration-tests/in-process/delivery</module>
    <module>integration-tests/in-process/event-classes</module>
    <module>integration-tests/in-process/kit</module>
    <module>integration-tests/in-process/configuration</module>
    <module>integration-tests/in-process/multi-node</module>
    <module>integration-tests/in-process/simulation</module>
    <module>integration-tests/manual</module>
    <module>integration-tests/mutate</module>
    <module>integration-tests/releases</module>
    <module>integration-tests/servers/enterprise</module>
    <module>integration-tests/servers/liberty</module>
    <module>integration-tests/servers/quarkus</module>
    <module>integration-tests/servers/quickstart</module>
    <module>integration-tests/servers/quickstart-local</module>
    <module>integration-tests/servers/tenants</module>
    <module>integration-tests/servers/existing-application</module>
    <module>integration-tests/servers/existing-application-events</module>
    <module>integration-tests/servers/wildfly</module>
    <module>examples</module>
    <module>benchmarks/app</module>
    <module>benchmarks/peers</module>
    <module>benchmarks/modulith</module>
    <module>benchmarks/namastack</module>
    <module>benchmarks</module>
  </modules>

  <profiles>
    <profile>
      <!-- The default tier does not build these modules, so their unit tests need no tag for the smoke tier. -->
      <id>smoke</id>
      <properties>
        <unit.tags>!full</unit.tags>
      </properties>
    </profile>
  </profiles>
</project>
