<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.eeoutbox</groupId>
    <artifactId>eeoutbox-all</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../../pom-all.xml</relativePath>
  </parent>

  <artifactId>outbox-tests-quickstart-local</artifactId>
  <packaging>war</packaging>
  <name>EE Outbox quickstart WAR</name>
  <description>The quickstart with outbox-starter-local, built against the working tree, and its baseline for bin/bench.</description>

  <properties>
    <quickstart>${project.basedir}/../../../examples/quickstart</quickstart>
    <lint.sources>${quickstart}/src/main/java,${project.build.sourceDirectory}</lint.sources>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.eeoutbox</groupId>
      <artifactId>outbox-starter-local</artifactId>
    </dependency>
    <dependency>
      <!-- The starter brings it to applications; here the parent would manage it as provided. -->
      <groupId>org.eclipse.microprofile.reactive.messaging</groupId>
      <artifactId>microprofile-reactive-messaging-api</artifactId>
      <scope>compile</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>jakarta.platform</groupId>
      <artifactId>jakarta.jakartaee-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eeoutbox</groupId>
      <artifactId>outbox-testing</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>shop</finalName>
    <testSourceDirectory>${quickstart}/src/test/java</testSourceDirectory>
    <resources>
      <resource>
        <directory>${quickstart}/src/main/resources</directory>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <compileSourceRoots>
                <root>${quickstart}/src/main/java</root>
                <root>${project.build.sourceDirectory}</root>
              </compileSourceRoots>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <workingDirectory>${quickstart}</workingDirectory>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-war-plugin</artifactId>
        <executions>
          <execution>
            <id>default-war</id>
            <configuration>
              <packagingExcludes>WEB-INF/classes/shop/Plain*</packagingExcludes>
            </configuration>
          </execution>
          <execution>
            <id>plain</id>
            <phase>package</phase>
            <goals>
              <goal>war</goal>
            </goals>
            <configuration>
              <classifier>plain</classifier>
              <!-- The plugin deletes excluded jars from its directory, and tests read them from the default one. -->
              <webappDirectory>${project.build.directory}/shop-plain</webappDirectory>
              <packagingExcludes>WEB-INF/lib/**,WEB-INF/classes/shop/Orders.class,WEB-INF/classes/shop/Billing.class,WEB-INF/classes/META-INF/microprofile-config.properties</packagingExcludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
