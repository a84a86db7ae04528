<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>MariaDB under Mainstay</short>
  <description>The server's port, and the port on which a primary sends a copy of its data to another node.</description>
  <port protocol="tcp" port="3306"/>
  <port protocol="tcp" port="4444"/>
</service>
