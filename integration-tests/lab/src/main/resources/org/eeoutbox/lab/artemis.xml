<configuration xmlns="urn:activemq">
  <core xmlns="urn:activemq:core">
    <journal-type>NIO</journal-type>
    <max-disk-usage>-1</max-disk-usage>
    <jmx-management-enabled>false</jmx-management-enabled>
    <acceptors>
      <acceptor name="all">@acceptor@</acceptor>
    </acceptors>
    <broker-plugins>@plugins@</broker-plugins>
    <security-settings>
      <security-setting match="#">
        <permission type="send" roles="clients"/>
        <permission type="consume" roles="clients"/>
        <permission type="browse" roles="clients"/>
        <permission type="manage" roles="clients"/>
        <permission type="createAddress" roles="clients"/>
        <permission type="createDurableQueue" roles="clients"/>
        <permission type="deleteDurableQueue" roles="clients"/>
        <permission type="createNonDurableQueue" roles="clients"/>
        <permission type="deleteNonDurableQueue" roles="clients"/>
      </security-setting>
    </security-settings>
    <address-settings>
      <address-setting match="#">
        <auto-create-queues>false</auto-create-queues>
        <auto-create-addresses>false</auto-create-addresses>
        <auto-delete-addresses>false</auto-delete-addresses>
      </address-setting>
      <address-setting match="small">
        <max-size-bytes>20000</max-size-bytes>
        <address-full-policy>FAIL</address-full-policy>
      </address-setting>
    </address-settings>
    <addresses>
      <address name="topic">
        <multicast/>
      </address>
    </addresses>
  </core>
</configuration>
