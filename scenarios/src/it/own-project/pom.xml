<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.example</groupId>
  <artifactId>our-database</artifactId>
  <version>1</version>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- OwnProjectIT gives those of the build. -->
    <ordeal.version>2.0.0</ordeal.version>
    <compiler-plugin.version>3.16.0</compiler-plugin.version>
    <resources-plugin.version>3.5.0</resources-plugin.version>
    <surefire-plugin.version>3.7.0</surefire-plugin.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.ordeal</groupId>
      <artifactId>ordeal-scenarios</artifactId>
      <version>${ordeal.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><artifactId>maven-compiler-plugin</artifactId><version>${compiler-plugin.version}</version></plugin>
      <plugin><artifactId>maven-resources-plugin</artifactId><version>${resources-plugin.version}</version></plugin>
      <plugin><artifactId>maven-surefire-plugin</artifactId><version>${surefire-plugin.version}</version></plugin>
    </plugins>
  </build>
</project>
