<?xml version="1.0" encoding="UTF-8"?>
<!-- The libraries in an archive of Cassandra. -->
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.synod</groupId>
  <artifactId>cassandra-archive</artifactId>
  <version>1</version>
  <dependencies>
    <dependency>
      <groupId>org.apache.cassandra</groupId>
      <artifactId>cassandra-all</artifactId>
      <version>${cassandra.version}</version>
    </dependency>
  </dependencies>
</project>
