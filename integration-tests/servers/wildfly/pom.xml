<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.eeoutbox</groupId>
    <artifactId>eeoutbox-all</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../../pom-all.xml</relativePath>
  </parent>

  <artifactId>outbox-tests-wildfly</artifactId>
  <name>EE Outbox on WildFly</name>
  <description>Arquillian tests on WildFly.</description>

  <properties>
    <automatic.module.name>org.eeoutbox.tests.wildfly</automatic.module.name>
    <arquillian-wildfly.version>5.1.0.Final</arquillian-wildfly.version>
    <arquillian-servlet.version>10.0.0.Final</arquillian-servlet.version>
    <maven.install.skip>true</maven.install.skip>
    <it.server>wildfly</it.server>
  </properties>

  <dependencies>
    <!-- Compile scope: goes into the test's WAR, as in a user's own POM. -->
    <dependency>
      <groupId>org.eeoutbox</groupId>
      <artifactId>outbox-jpa</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eeoutbox</groupId>
      <artifactId>outbox-hibernate</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.eeoutbox</groupId>
      <artifactId>outbox-ejb-relay</artifactId>
    </dependency>

    <!-- Provided scope: the server has it. -->
    <dependency>
      <groupId>jakarta.platform</groupId>
      <artifactId>jakarta.jakartaee-api</artifactId>
    </dependency>

    <dependency>
      <groupId>org.jboss.ejb3</groupId>
      <artifactId>jboss-ejb3-ext-api</artifactId>
      <version>2.4.0.Final</version>
      <scope>provided</scope>
    </dependency>

    <!-- Test scope: stays in the client JVM, but for what TestWar adds to every WAR. -->
    <dependency>
      <groupId>org.eeoutbox</groupId>
      <artifactId>outbox-tests-suite</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.wildfly.arquillian</groupId>
      <artifactId>wildfly-arquillian-container-managed</artifactId>
      <version>${arquillian-wildfly.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jboss.arquillian.protocol</groupId>
      <artifactId>arquillian-protocol-servlet-jakarta</artifactId>
      <version>${arquillian-servlet.version}</version>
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
                  <groupId>org.wildfly</groupId>
                  <artifactId>wildfly-dist</artifactId>
                  <version>${wildfly.version}</version>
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
            <outbox.tests.server>${project.build.directory}/wildfly-${wildfly.version}</outbox.tests.server>
            <outbox.tests.adapter>${project.basedir}/../../../outbox-ra/rar/target/outbox-ra.rar</outbox.tests.adapter>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
