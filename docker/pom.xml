<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.ordeal</groupId>
    <artifactId>ordeal</artifactId>
    <version>2.0.0</version>
    <relativePath>../pom.xml</relativePath>
  </parent>
  <artifactId>ordeal-images</artifactId>
  <name>Ordeal: what images are made of</name>

  <properties>
    <!-- Laid out as in a checkout, so that the same scripts work in both. -->
    <installation>dev/ordeal/installation</installation>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <maven.source.skip>true</maven.source.skip>
    <agent>${project.build.outputDirectory}/${installation}/reference-agent/target</agent>
  </properties>

  <dependencies>
    <!-- Provided: they are copied into this artifact, and are not transitive dependencies. -->
    <dependency><groupId>dev.ordeal</groupId><artifactId>ordeal-reference-agent</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>jul-to-slf4j</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.kiwiproject</groupId><artifactId>consul-client</artifactId><scope>provided</scope></dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>${project.basedir}</directory>
        <targetPath>${installation}/docker</targetPath>
        <excludes>
          <exclude>pom.xml</exclude>
          <exclude>target/**</exclude>
          <exclude>.cache/**</exclude>
          <exclude>.secrets</exclude>
        </excludes>
      </resource>
      <!-- For an image of Ordeal (docker/ordeal), which runs scenarios if a build cannot reach the containers. -->
      <resource>
        <directory>${project.basedir}/..</directory>
        <targetPath>${installation}</targetPath>
        <includes>
          <include>ordeal</include>
          <include>scenarios/library/**</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>reference-agent</id>
            <phase>prepare-package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <outputDirectory>${agent}</outputDirectory>
              <includeArtifactIds>ordeal-reference-agent</includeArtifactIds>
            </configuration>
          </execution>
          <execution>
            <id>libraries-of-the-reference-agent</id>
            <phase>prepare-package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <outputDirectory>${agent}/lib</outputDirectory>
              <includeScope>compile</includeScope>
              <excludeArtifactIds>ordeal-reference-agent,${unused.libraries}</excludeArtifactIds>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
