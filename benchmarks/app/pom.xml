<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.eeoutbox</groupId>
    <artifactId>eeoutbox-all</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom-all.xml</relativePath>
  </parent>

  <artifactId>outbox-benchmarks-app</artifactId>
  <packaging>war</packaging>
  <name>EE Outbox benchmarks: the application</name>
  <description>What bin/bench measures inside a server.</description>

  <properties>
    <maven.install.skip>true</maven.install.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.eeoutbox</groupId>
      <artifactId>outbox-benchmarks</artifactId>
      <version>${project.version}</version>
      <classifier>kit</classifier>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.eeoutbox</groupId>
      <artifactId>outbox-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eeoutbox</groupId>
      <artifactId>outbox-jpa</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eeoutbox</groupId>
      <artifactId>outbox-ejb-relay</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eeoutbox</groupId>
      <artifactId>outbox-kafka</artifactId>
    </dependency>
    <!-- Payara ships no Reactive Messaging. -->
    <dependency>
      <groupId>org.eeoutbox</groupId>
      <artifactId>outbox-smallrye</artifactId>
    </dependency>
    <dependency>
      <groupId>jakarta.platform</groupId>
      <artifactId>jakarta.jakartaee-api</artifactId>
    </dependency>
  </dependencies>

  <build>
    <finalName>bench</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-war-plugin</artifactId>
        <executions>
          <execution>
            <id>default-war</id>
            <configuration>
              <packagingExcludes>WEB-INF/classes/org/eeoutbox/bench/consumers/**,WEB-INF/classes/org/eeoutbox/bench/isolation/**,**/bench/export/**</packagingExcludes>
            </configuration>
          </execution>
          <execution>
            <!-- for bin/bench consumers; without a connector, the default channel is local -->
            <id>consumers</id>
            <phase>package</phase>
            <goals>
              <goal>war</goal>
            </goals>
            <configuration>
              <classifier>consumers</classifier>
              <packagingExcludes>WEB-INF/classes/org/eeoutbox/bench/app/**,WEB-INF/classes/org/eeoutbox/bench/isolation/**,**/bench/export/**,WEB-INF/classes/META-INF/microprofile-config.properties</packagingExcludes>
            </configuration>
          </execution>
          <execution>
            <!-- for bin/bench consumers, table export -->
            <id>export</id>
            <phase>package</phase>
            <goals>
              <goal>war</goal>
            </goals>
            <configuration>
              <classifier>export</classifier>
              <packagingExcludes>**/bench/app/**,**/bench/consumers/**,**/bench/isolation/**,WEB-INF/classes/META-INF/microprofile-config.properties</packagingExcludes>
            </configuration>
          </execution>
          <execution>
            <!-- for bin/bench isolation, which adds one version's libraries -->
            <id>isolation</id>
            <phase>package</phase>
            <goals>
              <goal>war</goal>
            </goals>
            <configuration>
              <classifier>isolation</classifier>
              <packagingIncludes>index.html,**/bench/isolation/**</packagingIncludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
