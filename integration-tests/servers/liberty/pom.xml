<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.eeoutbox</groupId>
    <artifactId>eeoutbox-all</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../../pom-all.xml</relativePath>
  </parent>

  <artifactId>outbox-tests-liberty</artifactId>
  <name>EE Outbox on Open Liberty</name>
  <description>Arquillian tests on Open Liberty.</description>

  <properties>
    <automatic.module.name>org.eeoutbox.tests.liberty</automatic.module.name>
    <arquillian-liberty.version>2.1.3</arquillian-liberty.version>
    <maven.install.skip>true</maven.install.skip>
    <it.server>liberty</it.server>
  </properties>

  <dependencies>
    <!-- Compile scope: goes into the test's WAR, as in a user's own POM. -->
    <dependency>
      <groupId>org.eeoutbox</groupId>
      <artifactId>outbox-jpa</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eeoutbox</groupId>
      <artifactId>outbox-ejb-relay</artifactId>
    </dependency>

    <dependency>
      <!-- The connector liberty-kafka takes it from the application. -->
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-jdk14</artifactId>
    </dependency>

    <!-- Provided scope: the server has it. -->
    <dependency>
      <groupId>jakarta.platform</groupId>
      <artifactId>jakarta.jakartaee-api</artifactId>
    </dependency>

    <!-- Test scope: stays in the client JVM, but for what TestWar adds to every WAR. -->
    <dependency>
      <groupId>org.eeoutbox</groupId>
      <artifactId>outbox-tests-suite</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- The server's default data source; other servers bring it. -->
      <groupId>com.h2database</groupId>
      <artifactId>h2</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry.proto</groupId>
      <artifactId>opentelemetry-proto</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.openliberty.arquillian</groupId>
      <artifactId>arquillian-liberty-managed-jakarta</artifactId>
      <version>${arquillian-liberty.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>war-libraries</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/war-libraries</outputDirectory>
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
          <execution>
            <!-- Once: the plugin leaves a marker in target. -->
            <id>server</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <skip>${it.servers.skip}</skip>
              <artifactItems>
                <artifactItem>
                  <groupId>io.openliberty</groupId>
                  <artifactId>openliberty-runtime</artifactId>
                  <version>${liberty.version}</version>
                  <type>zip</type>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <dependenciesToScan>org.eeoutbox:outbox-tests-suite</dependenciesToScan>
          <argLine>@{argLine} -Djava.io.tmpdir=${project.build.directory}/tmp</argLine>
          <systemPropertyVariables>
            <outbox.tests.war-libraries>${project.build.directory}/war-libraries</outbox.tests.war-libraries>
            <outbox.tests.server>${project.build.directory}/wlp</outbox.tests.server>
            <outbox.tests.adapter>${project.basedir}/../../../outbox-ra/rar/target/outbox-ra.rar</outbox.tests.adapter>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- A shorter suite with the features of MicroProfile 7. -->
      <id>full</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <id>microprofile-7</id>
                <goals>
                  <goal>integration-test</goal>
                </goals>
                <configuration>
                  <includes>
                    <include>CaptureIT, ConsumerIT, DeliveryIT, InboxIT, StandardGenerationIT, TelemetryIT, LogsIT</include>
                  </includes>
                  <reportNameSuffix>mp7</reportNameSuffix>
                  <systemPropertyVariables>
                    <outbox.tests.microprofile>7</outbox.tests.microprofile>
                  </systemPropertyVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
