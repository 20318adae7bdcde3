<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>com.example.enterprise</groupId>
    <artifactId>parent</artifactId>
    <version>1.0</version>
  </parent>
  <artifactId>office</artifactId>
  <packaging>war</packaging>

  <dependencies>
    <dependency>
      <groupId>${project.groupId}</groupId>
      <artifactId>core</artifactId>
      <version>${project.version}</version>
      <type>ejb</type>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.eeoutbox</groupId>
      <artifactId>outbox-console</artifactId>
      <version>${outbox.version}</version>
      <exclusions>
        <exclusion>
          <!-- It is in the EAR's lib. -->
          <groupId>org.eeoutbox</groupId>
          <artifactId>outbox-api</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>
</project>
