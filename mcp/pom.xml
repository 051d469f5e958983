<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.synod</groupId>
    <artifactId>synod</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>synod-mcp</artifactId>
  <name>Synod: mcp</name>
  <description>The MCP server for AI assistants, and its installer.</description>

  <properties>
    <java.module>dev.synod.mcp</java.module>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.synod</groupId>
      <artifactId>synod-design</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>io.modelcontextprotocol.sdk</groupId>
      <artifactId>mcp-json-jackson3</artifactId>
    </dependency>
    <!-- A test compares the agent's instructions with a design. -->
    <dependency>
      <groupId>dev.synod</groupId>
      <artifactId>synod-advisor</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.synod</groupId>
      <artifactId>synod-testing</artifactId>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <!-- What assistants read. -->
      <resource>
        <directory>../assistants/agents</directory>
        <targetPath>dev/synod/mcp/agents</targetPath>
      </resource>
      <resource>
        <directory>../assistants/skills</directory>
        <targetPath>dev/synod/mcp/skills</targetPath>
      </resource>
      <resource>
        <directory>../docs</directory>
        <targetPath>dev/synod/mcp/manual</targetPath>
        <includes>
          <include>*.md</include>
          <include>*/*.md</include>
        </includes>
        <excludes>
          <exclude>internals/**</exclude>
        </excludes>
      </resource>
    </resources>
  </build>
</project>
