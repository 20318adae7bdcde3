<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <!-- do_not_remove: published-with-gradle-metadata -->
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.eeoutbox</groupId>
    <artifactId>eeoutbox-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>outbox-lz4-alignment</artifactId>
  <packaging>pom</packaging>
  <name>EE Outbox lz4 alignment</name>
  <description>A dependency of the Kafka modules that gives Kafka's client a patched lz4.</description>

  <properties>
    <!-- Gradle reads its own metadata only if the published POM has the comment at the top. -->
    <flatten.dependency.keepComments>true</flatten.dependency.keepComments>
  </properties>

  <!--
    Kafka's client brings lz4-java 1.11.2, which has CVE-2026-106451. In Maven, only a dependency can replace it.

    Older clients, such as 3.9.1, bring the library under its former group, org.lz4, and Gradle fails a build that has
    both. So Gradle reads src/main/gradle/module.json instead of this list. That file lets the client bring its own
    lz4, and only constrains the version.
  -->
  <dependencies>
    <dependency>
      <groupId>at.yawk.lz4</groupId>
      <artifactId>lz4-java</artifactId>
      <scope>runtime</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <execution>
            <id>gradle-metadata</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <copy file="src/main/gradle/module.json" todir="${project.build.directory}" overwrite="true">
                  <filterset>
                    <filter token="project.version" value="${project.version}"/>
                    <filter token="kafka.version" value="${kafka.version}"/>
                    <filter token="lz4.version" value="${lz4.version}"/>
                  </filterset>
                </copy>
                <attachartifact file="${project.build.directory}/module.json" type="module"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
