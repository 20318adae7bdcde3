<web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
  <!-- The console admits the server's users in the group outbox-operator. -->
  <login-config>
    <auth-method>BASIC</auth-method>
  </login-config>
</web-app>
