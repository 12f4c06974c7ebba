<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- No parent: its versions of other libraries would replace those of the importing build. -->
  <groupId>dev.ordeal</groupId>
  <artifactId>ordeal-bom</artifactId>
  <version>2.0.0</version>
  <packaging>pom</packaging>
  <name>Ordeal: bill of materials</name>
  <licenses>
    <license><name>Apache-2.0</name><url>https://www.apache.org/licenses/LICENSE-2.0.txt</url></license>
  </licenses>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>dev.ordeal</groupId><artifactId>ordeal-world</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.ordeal</groupId><artifactId>ordeal-reference-agent</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.ordeal</groupId><artifactId>ordeal-images</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.ordeal</groupId><artifactId>ordeal-reports</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.ordeal</groupId><artifactId>ordeal-model</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.ordeal</groupId><artifactId>ordeal-live</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.ordeal</groupId><artifactId>ordeal-containers</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.ordeal</groupId><artifactId>ordeal-simulation</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.ordeal</groupId><artifactId>ordeal-topology</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.ordeal</groupId><artifactId>ordeal-scenarios</artifactId><version>${project.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>
