<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.synod</groupId>
    <artifactId>synod-boot-libraries</artifactId>
    <version>1</version>
  </parent>

  <artifactId>synod-boot-libraries-oldest</artifactId>
  <packaging>pom</packaging>
  <name>Synod: libraries of the oldest Spring Boot</name>

  <properties>
    <boot.version>3.0.13</boot.version>
    <feign.version>12.4</feign.version>
    <testcontainers.artifact>jdbc</testcontainers.artifact>
  </properties>

  <!-- Spring Boot selects a version of Testcontainers only since 3.1. -->
  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.testcontainers</groupId>
        <artifactId>jdbc</artifactId>
        <version>1.17.6</version>
      </dependency>
    </dependencies>
  </dependencyManagement>
</project>
