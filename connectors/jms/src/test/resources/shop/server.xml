<server>
  <featureManager>
    <feature>cdi-4.0</feature>
    <feature>concurrent-3.0</feature>
    <feature>enterpriseBeansLite-4.0</feature>
    <feature>jndi-1.0</feature>
    <feature>jsonb-3.0</feature>
    <feature>mpConfig-3.1</feature>
    <feature>mpReactiveMessaging-3.0</feature>
    <feature>persistence-3.1</feature>
    <feature>servlet-6.0</feature>
    <feature>mdb-4.0</feature>
    <feature>messaging-3.1</feature>
    <feature>messagingClient-3.0</feature>
    <feature>messagingServer-3.0</feature>
  </featureManager>
  <httpEndpoint id="defaultHttpEndpoint"/>
  <wasJmsEndpoint enabled="false"/>

  <messagingEngine>
    <fileStore minPermanentFileStoreSize="20" minTemporaryFileStoreSize="20"/>
    <queue id="orders"/>
    <queue id="stored"/>
    <queue id="parcels"/>
    <queue id="jobs"/>
  </messagingEngine>
  <jmsQueue id="orders" jndiName="jms/orders"><properties.wasJms queueName="orders"/></jmsQueue>
  <jmsQueue id="stored" jndiName="jms/stored"><properties.wasJms queueName="stored"/></jmsQueue>
  <jmsQueue id="parcels" jndiName="jms/parcels"><properties.wasJms queueName="parcels"/></jmsQueue>
  <jmsQueue id="jobs" jndiName="jms/jobs"><properties.wasJms queueName="jobs"/></jmsQueue>
  <jmsTopic jndiName="jms/news"><properties.wasJms topicName="news"/></jmsTopic>
  <jmsActivationSpec id="shop/Billing"><properties.wasJms destinationRef="orders"/></jmsActivationSpec>

  <dataSource id="DefaultDataSource">
    <jdbcDriver><library><file name="${server.config.dir}/h2.jar"/></library></jdbcDriver>
    <properties URL="jdbc:h2:mem:shop;DB_CLOSE_DELAY=-1" user="sa" password=""/>
  </dataSource>
</server>
