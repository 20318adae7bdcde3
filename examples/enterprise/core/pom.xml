<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>com.example.enterprise</groupId>
    <artifactId>parent</artifactId>
    <version>1.0</version>
  </parent>
  <artifactId>core</artifactId>
  <packaging>ejb</packaging>

  <dependencies>
    <dependency>
      <groupId>org.eeoutbox</groupId>
      <artifactId>outbox-starter-ear</artifactId>
      <version>${outbox.version}</version>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>jms</id>
      <dependencies>
        <dependency>
          <groupId>org.eeoutbox</groupId>
          <artifactId>outbox-jms</artifactId>
          <version>${outbox.version}</version>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <id>kafka</id>
      <dependencies>
        <dependency>
          <groupId>org.eeoutbox</groupId>
          <artifactId>outbox-kafka</artifactId>
          <version>${outbox.version}</version>
          <exclusions>
            <exclusion>
              <!-- The starter brings its variant for EARs. -->
              <groupId>org.eeoutbox</groupId>
              <artifactId>outbox-ejb-relay</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- From JDK 23, javac runs the starter's annotation processor only on request. -->
      <id>annotation-processing</id>
      <activation>
        <jdk>[23,)</jdk>
      </activation>
      <properties>
        <maven.compiler.proc>full</maven.compiler.proc>
      </properties>
    </profile>
  </profiles>
</project>
