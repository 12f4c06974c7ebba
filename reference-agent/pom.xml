<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.ordeal</groupId>
    <artifactId>ordeal</artifactId>
    <version>2.0.0</version>
    <relativePath>../pom.xml</relativePath>
  </parent>
  <artifactId>ordeal-reference-agent</artifactId>
  <name>Ordeal: reference agent</name>

  <dependencies>
    <dependency><groupId>dev.ordeal</groupId><artifactId>ordeal-world</artifactId></dependency>
    <dependency><groupId>io.etcd</groupId><artifactId>jetcd-core</artifactId></dependency>
    <dependency><groupId>org.apache.curator</groupId><artifactId>curator-framework</artifactId></dependency>
    <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId></dependency>
    <!-- ZooKeeper's client refers to these classes when it uses TLS. -->
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-classes-epoll</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId></dependency>
    <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId></dependency>
    <dependency><groupId>tools.jackson.jr</groupId><artifactId>jackson-jr-objects</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <!-- Only for the agent's own process; the simulation has its own logging. -->
    <dependency><groupId>org.slf4j</groupId><artifactId>jul-to-slf4j</artifactId><optional>true</optional></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><optional>true</optional></dependency>
    <!-- Only for a real Consul; the simulation stands in for it. -->
    <dependency><groupId>org.kiwiproject</groupId><artifactId>consul-client</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <!-- For the ZooKeeper server in the tests. -->
    <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest><mainClass>dev.ordeal.agent.main.ExecutableJar</mainClass></manifest>
            <manifestEntries><Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access></manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>library-folder-for-the-image</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <includeScope>runtime</includeScope>
              <excludeArtifactIds>${unused.libraries}</excludeArtifactIds>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The Debian package and the archive, in target/packages. Their start-up cache is recorded in a container. -->
    <profile>
      <id>packages</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <version>3.8.1</version>
            <executions>
              <execution>
                <id>packages</id>
                <phase>package</phase>
                <goals><goal>exec</goal></goals>
                <configuration><executable>${project.basedir}/packaging/build</executable></configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
