<?xml version="1.0" encoding="UTF-8"?>
<!-- What docs/topics/servers.md tells users to write; the variables come from bootstrap.properties. -->
<server>
  <featureManager>
    <!-- Only for an application that uses OutboxOperations. -->
    <feature>appSecurity-5.0</feature>
    <feature>cdi-4.0</feature>
    <feature>concurrent-3.0</feature>
    <feature>enterpriseBeansLite-4.0</feature>
    <feature>jdbc-4.3</feature>
    <feature>jndi-1.0</feature>
    <feature>jsonb-3.0</feature>
    <feature>mpConfig-3.1</feature>
    <feature>mpReactiveMessaging-3.0</feature>
    <feature>persistence-3.1</feature>
    <feature>restfulWS-3.1</feature>
    <feature>servlet-6.0</feature>
    <!-- mpFaultTolerance-4.0, only for @Retry, or all of microProfile-7.1. -->
    <feature>${outbox.tests.features}</feature>
    <!-- Only for an application that follows the database's log. -->
    <feature>connectors-2.1</feature>
    <feature>mdb-4.0</feature>
    <!-- Arquillian's adapter asks for it. -->
    <feature>localConnector-1.0</feature>
  </featureManager>

  <httpEndpoint id="defaultHttpEndpoint" host="localhost" httpPort="${outbox.tests.http}" httpsPort="-1"/>
  <applicationManager autoExpand="true"/>

  <!-- The one application that follows the database's log; LibertyLogIT puts it there. -->
  <resourceAdapter id="outbox-ra" location="${outbox.tests.adapter}"/>
  <activationSpec id="log/LogListener">
    <properties.outbox-ra/>
  </activationSpec>
  <webApplication id="log" name="log" location="log.war">
    <classloader classProviderRef="outbox-ra"/>
  </webApplication>

  <library id="postgresql">
    <file name="${outbox.tests.postgresql}"/>
  </library>
  <library id="mariadb">
    <file name="${outbox.tests.mariadb}"/>
  </library>
  <library id="h2">
    <file name="${outbox.tests.h2}"/>
  </library>

  <dataSource id="outbox-test" jndiName="jdbc/outbox-test">
    <jdbcDriver libraryRef="postgresql"/>
    <connectionManager maxPoolSize="32" connectionTimeout="2s"/>
    <properties.postgresql URL="${outbox.tests.jdbc}" user="${outbox.tests.user}" password="${outbox.tests.password}"/>
  </dataSource>
  <dataSource id="outbox-single" jndiName="jdbc/outbox-single" validationTimeout="5s">
    <jdbcDriver libraryRef="postgresql"/>
    <connectionManager maxPoolSize="1" connectionTimeout="2s"/>
    <properties.postgresql URL="${outbox.tests.jdbc}" user="${outbox.tests.user}" password="${outbox.tests.password}"/>
  </dataSource>
  <dataSource id="outbox-xa" jndiName="jdbc/outbox-xa" type="javax.sql.XADataSource">
    <jdbcDriver libraryRef="postgresql"/>
    <connectionManager maxPoolSize="16" connectionTimeout="20s"/>
    <properties.postgresql URL="${outbox.tests.jdbc}" user="${outbox.tests.user}" password="${outbox.tests.password}"/>
  </dataSource>
  <dataSource id="outbox-mariadb" jndiName="jdbc/outbox-mariadb" type="javax.sql.DataSource">
    <jdbcDriver libraryRef="mariadb" javax.sql.DataSource="org.mariadb.jdbc.MariaDbDataSource"/>
    <connectionManager maxPoolSize="32" connectionTimeout="20s"/>
    <properties url="${outbox.tests.mariadb.url}" user="${outbox.tests.mariadb.user}" password="${outbox.tests.mariadb.password}"/>
  </dataSource>
  <dataSource id="DefaultDataSource">
    <jdbcDriver libraryRef="h2"/>
    <properties URL="jdbc:h2:mem:test;DB_CLOSE_DELAY=-1" user="sa" password=""/>
  </dataSource>
</server>
