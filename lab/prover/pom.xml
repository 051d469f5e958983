<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.synod</groupId>
    <artifactId>synod</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>synod-prover</artifactId>
  <name>Synod: prover</name>
  <description>Runs simulation campaigns, and minimizes and replays violations.</description>

  <properties>
    <java.module>dev.synod.prover</java.module>
    <synod.tests.parallel>true</synod.tests.parallel>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.synod</groupId>
      <artifactId>synod-core</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.synod</groupId>
      <artifactId>synod-protocols</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.synod</groupId>
      <artifactId>synod-simulator</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.synod</groupId>
      <artifactId>synod-checker</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.synod</groupId>
      <artifactId>synod-patterns</artifactId>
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
      <!-- Mutants are compiled from the protocols' sources, changed. -->
      <resource>
        <directory>../protocols/src/main/java</directory>
        <targetPath>mutants-sources</targetPath>
        <includes>
          <include>dev/synod/protocols/*/*.java</include>
        </includes>
      </resource>
      <resource>
        <directory>../../library/patterns/src/main/java</directory>
        <targetPath>mutants-sources</targetPath>
      </resource>
      <resource>
        <directory>src/main/java</directory>
        <targetPath>mutants-sources</targetPath>
        <includes>
          <include>**/coordination/*.java</include>
          <include>**/pattern/**/*.java</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <!-- Results say which program they are of: a hash of the sources that decide what a seed comes to. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>build-identity</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <arguments combine.self="override">
                <argument>${project.basedir}/src/build/SourceHash.java</argument>
                <argument>${project.build.outputDirectory}/dev/synod/prover/campaign/build.txt</argument>
                <argument>${project.basedir}/../..</argument>
                <argument>core</argument>
                <argument>designer/design</argument>
                <argument>designer/proof</argument>
                <argument>lab/checker</argument>
                <argument>lab/protocols</argument>
                <argument>lab/simulator</argument>
                <argument>library/patterns</argument>
                <argument>lab/prover</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
