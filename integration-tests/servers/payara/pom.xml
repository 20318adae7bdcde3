<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.eeoutbox</groupId>
    <artifactId>eeoutbox-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>outbox-tests-payara</artifactId>
  <name>EE Outbox on Payara</name>
  <description>Arquillian tests on Payara Micro.</description>

  <properties>
    <automatic.module.name>org.eeoutbox.tests.payara</automatic.module.name>
    <arquillian-payara.version>3.1</arquillian-payara.version>
    <!-- The WARs run on Payara 6 too, whose API is this old. -->
    <opentelemetry.version>${opentelemetry.oldest.version}</opentelemetry.version>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <it.server>payara</it.server>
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
      <groupId>org.eeoutbox</groupId>
      <artifactId>outbox-smallrye</artifactId>
    </dependency>

    <!-- Provided scope: the server has it. -->
    <dependency>
      <groupId>jakarta.platform</groupId>
      <artifactId>jakarta.jakartaee-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eclipse.microprofile.config</groupId>
      <artifactId>microprofile-config-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eclipse.microprofile.fault-tolerance</groupId>
      <artifactId>microprofile-fault-tolerance-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-api</artifactId>
    </dependency>

    <!-- Test scope: stays in the client JVM, but for what TestWar adds to every WAR. -->
    <dependency>
      <groupId>org.eeoutbox</groupId>
      <artifactId>outbox-tests-suite</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.eeoutbox</groupId>
      <artifactId>outbox-server-testing</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>fish.payara.arquillian</groupId>
      <artifactId>arquillian-payara-micro-managed</artifactId>
      <version>${arquillian-payara.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry.proto</groupId>
      <artifactId>opentelemetry-proto</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.eclipse.parsson</groupId>
      <artifactId>parsson</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
      <version>2.7</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit6</artifactId>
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
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <dependenciesToScan>org.eeoutbox:outbox-tests-suite</dependenciesToScan>
          <!-- The container adapter leaves a directory per deployment: let it be one that we delete. -->
          <argLine>@{argLine} -Djava.io.tmpdir=${project.build.directory}/tmp</argLine>
          <systemPropertyVariables>
            <outbox.tests.war-libraries>${project.build.directory}/war-libraries</outbox.tests.war-libraries>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- A short suite on Payara Micro 6 (Jakarta EE 10), and the tests of connections with other databases and drivers. -->
      <id>full</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>other-drivers</id>
                <phase>pre-integration-test</phase>
                <goals><goal>copy</goal></goals>
                <configuration>
                  <outputDirectory>${project.build.directory}/older-drivers</outputDirectory>
                  <!-- Old on purpose: users bring their own driver, and drivers differ in what a call can do to a transaction. -->
                  <artifactItems>
                    <artifactItem>
                      <groupId>org.postgresql</groupId>
                      <artifactId>postgresql</artifactId>
                      <version>42.7.8</version>
                      <destFileName>postgresql.jar</destFileName>
                    </artifactItem>
                    <artifactItem>
                      <groupId>org.mariadb.jdbc</groupId>
                      <artifactId>mariadb-java-client</artifactId>
                      <version>3.5.6</version>
                      <destFileName>mariadb.jar</destFileName>
                    </artifactItem>
                    <artifactItem>
                      <groupId>com.mysql</groupId>
                      <artifactId>mysql-connector-j</artifactId>
                      <version>9.7.0</version>
                      <destFileName>mysql.jar</destFileName>
                    </artifactItem>
                    <!-- The latest, which the other tests do not use. -->
                    <artifactItem>
                      <groupId>org.mariadb.jdbc</groupId>
                      <artifactId>mariadb-java-client</artifactId>
                      <version>4.0.0</version>
                      <outputDirectory>${project.build.directory}/newer-drivers</outputDirectory>
                      <destFileName>mariadb.jar</destFileName>
                    </artifactItem>
                  </artifactItems>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <id>payara-6</id>
                <goals>
                  <goal>integration-test</goal>
                </goals>
                <configuration>
                  <includes combine.self="override">
                    <include>CaptureIT, DeliveryIT, InboxIT, ConnectionIT, XaConnectionIT, PayaraCommitIT, HealthIT, WatchIT</include>
                  </includes>
                  <reportNameSuffix>6</reportNameSuffix>
                  <systemPropertyVariables>
                    <outbox.tests.payara>6</outbox.tests.payara>
                  </systemPropertyVariables>
                </configuration>
              </execution>
              <!-- What a call can do to its connection depends on the database and its driver. -->
              <execution>
                <id>mysql</id>
                <goals><goal>integration-test</goal></goals>
                <configuration>
                  <includes combine.self="override"><include>ConnectionIT, XaConnectionIT</include></includes>
                  <reportNameSuffix>mysql</reportNameSuffix>
                  <systemPropertyVariables>
                    <outbox.tests.db>mysql</outbox.tests.db>
                  </systemPropertyVariables>
                </configuration>
              </execution>
              <execution>
                <id>mariadb</id>
                <goals><goal>integration-test</goal></goals>
                <configuration>
                  <includes combine.self="override"><include>ConnectionIT, XaConnectionIT</include></includes>
                  <reportNameSuffix>mariadb</reportNameSuffix>
                  <systemPropertyVariables>
                    <outbox.tests.db>mariadb</outbox.tests.db>
                  </systemPropertyVariables>
                </configuration>
              </execution>
              <execution>
                <id>postgresql-older-driver</id>
                <goals><goal>integration-test</goal></goals>
                <configuration>
                  <includes combine.self="override"><include>ConnectionIT, XaConnectionIT</include></includes>
                  <reportNameSuffix>postgresql-older-driver</reportNameSuffix>
                  <systemPropertyVariables>
                    <outbox.tests.db>postgresql</outbox.tests.db>
                    <outbox.tests.drivers>${project.build.directory}/older-drivers</outbox.tests.drivers>
                  </systemPropertyVariables>
                </configuration>
              </execution>
              <execution>
                <id>mysql-older-driver</id>
                <goals><goal>integration-test</goal></goals>
                <configuration>
                  <includes combine.self="override"><include>ConnectionIT, XaConnectionIT</include></includes>
                  <reportNameSuffix>mysql-older-driver</reportNameSuffix>
                  <systemPropertyVariables>
                    <outbox.tests.db>mysql</outbox.tests.db>
                    <outbox.tests.drivers>${project.build.directory}/older-drivers</outbox.tests.drivers>
                  </systemPropertyVariables>
                </configuration>
              </execution>
              <execution>
                <id>mariadb-older-driver</id>
                <goals><goal>integration-test</goal></goals>
                <configuration>
                  <includes combine.self="override"><include>ConnectionIT, XaConnectionIT</include></includes>
                  <reportNameSuffix>mariadb-older-driver</reportNameSuffix>
                  <systemPropertyVariables>
                    <outbox.tests.db>mariadb</outbox.tests.db>
                    <outbox.tests.drivers>${project.build.directory}/older-drivers</outbox.tests.drivers>
                  </systemPropertyVariables>
                </configuration>
              </execution>
              <execution>
                <id>mariadb-newer-driver</id>
                <goals><goal>integration-test</goal></goals>
                <configuration>
                  <includes combine.self="override"><include>ConnectionIT, XaConnectionIT</include></includes>
                  <reportNameSuffix>mariadb-newer-driver</reportNameSuffix>
                  <systemPropertyVariables>
                    <outbox.tests.db>mariadb</outbox.tests.db>
                    <outbox.tests.drivers>${project.build.directory}/newer-drivers</outbox.tests.drivers>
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
