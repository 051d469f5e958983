<!-- The checks make every client fail, and the clients would log each failure. -->
<configuration>
  <root level="OFF" />
</configuration>
