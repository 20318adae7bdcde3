<server>
  <featureManager>
    <feature>cdi-4.0</feature>
    <feature>concurrent-3.0</feature>
    <feature>enterpriseBeansLite-4.0</feature>
    <feature>jdbc-4.3</feature>
    <feature>jndi-1.0</feature>
    <feature>jsonb-3.0</feature>
    <feature>mpConfig-3.1</feature>
    <feature>persistence-3.1</feature>
    <feature>restfulWS-3.1</feature>
    <feature>servlet-6.0</feature>
  </featureManager>

  <variable name="http.port" defaultValue="8080"/>
  <httpEndpoint id="defaultHttpEndpoint" httpPort="${http.port}" httpsPort="-1"/>

  <library id="h2">
    <file name="${server.config.dir}/h2.jar"/>
  </library>
  <dataSource id="DefaultDataSource">
    <jdbcDriver libraryRef="h2"/>
    <properties URL="jdbc:h2:mem:shop;DB_CLOSE_DELAY=-1" user="sa" password=""/>
  </dataSource>
</server>
