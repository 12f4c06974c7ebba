<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.ordeal</groupId>
    <artifactId>ordeal</artifactId>
    <version>2.0.0</version>
    <relativePath>../pom.xml</relativePath>
  </parent>
  <artifactId>ordeal-scenarios</artifactId>
  <name>Ordeal: scenarios, engine, command line</name>

  <dependencies>
    <dependency><groupId>dev.ordeal</groupId><artifactId>ordeal-world</artifactId></dependency>
    <dependency><groupId>dev.ordeal</groupId><artifactId>ordeal-reports</artifactId></dependency>
    <dependency><groupId>dev.ordeal</groupId><artifactId>ordeal-topology</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>io.github.java-diff-utils</groupId><artifactId>java-diff-utils</artifactId></dependency>
    <dependency><groupId>com.github.freva</groupId><artifactId>ascii-table</artifactId></dependency>
    <dependency><groupId>com.github.seancfoley</groupId><artifactId>ipaddress</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-statistics-descriptive</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-statistics-distribution</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>compile</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>compile</scope></dependency>
    <!-- Only for the command line; users' builds choose their own logging. -->
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><optional>true</optional></dependency>
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <scope>test</scope>
      <exclusions>
        <!-- The tests read YAML with Ordeal's own reader. -->
        <exclusion><groupId>tools.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>dev.ordeal</groupId><artifactId>ordeal-reports</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.ordeal</groupId><artifactId>ordeal-simulation</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.google.googlejavaformat</groupId><artifactId>google-java-format</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.kiwiproject</groupId><artifactId>consul-client</artifactId><scope>test</scope></dependency>
    <!-- For src/it/connection-pool, which is built from this build's repository. -->
    <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId><version>7.1.0</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <!-- The jar has no logging configuration, so libraries would log at debug level. -->
          <classesDirectory>${project.build.outputDirectory}</classesDirectory>
          <systemPropertyVariables>
            <ordeal.library>${ordeal.library}</ordeal.library>
            <!-- For a build that depends on this one: OwnProjectIT. -->
            <maven.home>${maven.home}</maven.home>
            <maven.repository>${settings.localRepository}</maven.repository>
            <ordeal.version>${project.version}</ordeal.version>
            <compiler-plugin.version>${compiler-plugin.version}</compiler-plugin.version>
            <dependency-plugin.version>${dependency-plugin.version}</dependency-plugin.version>
            <resources-plugin.version>${resources-plugin.version}</resources-plugin.version>
            <surefire-plugin.version>${surefire-plugin.version}</surefire-plugin.version>
            <slf4j.version>${slf4j.version}</slf4j.version>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <execution>
            <id>default</id>
            <configuration><excludedGroups>${test.alone} | ${test.omitted}</excludedGroups></configuration>
          </execution>
          <execution>
            <!-- Here, in the last module, so that no compilation and no quick test waits for containers. -->
            <id>topology</id>
            <goals><goal>integration-test</goal></goals>
            <configuration>
              <workingDirectory>${project.basedir}/../topology</workingDirectory>
              <testClassesDirectory>${project.basedir}/../topology/target/test-classes</testClassesDirectory>
              <additionalClasspathElements>
                <element>${project.basedir}/../topology/model/target/test-classes</element>
                <element>${project.basedir}/../topology/live/target/test-classes</element>
                <element>${project.build.testOutputDirectory}</element>
              </additionalClasspathElements>
              <excludedGroups>${test.alone} | ${test.omitted}</excludedGroups>
            </configuration>
          </execution>
          <execution>
            <id>topology-alone</id>
            <goals><goal>integration-test</goal></goals>
            <configuration>
              <workingDirectory>${project.basedir}/../topology</workingDirectory>
              <testClassesDirectory>${project.basedir}/../topology/target/test-classes</testClassesDirectory>
              <additionalClasspathElements>
                <element>${project.basedir}/../topology/model/target/test-classes</element>
                <element>${project.basedir}/../topology/live/target/test-classes</element>
                <element>${project.build.testOutputDirectory}</element>
              </additionalClasspathElements>
              <groups>${test.alone}</groups>
              <forkCount>1</forkCount>
              <reportNameSuffix>alone</reportNameSuffix>
            </configuration>
          </execution>
          <execution>
            <!-- Tests that fail when another one takes the CPUs. The goal verify above covers their results too. -->
            <id>alone</id>
            <goals><goal>integration-test</goal></goals>
            <configuration>
              <groups>${test.alone}</groups>
              <forkCount>1</forkCount>
              <reportNameSuffix>alone</reportNameSuffix>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>default-jar</id>
            <configuration>
              <excludes><exclude>logback.xml</exclude></excludes>
              <archive><manifestEntries><Implementation-Version>${ordeal.build}</Implementation-Version></manifestEntries></archive>
            </configuration>
          </execution>
          <execution>
            <!-- The launcher loads every jar here; users' builds have their own logging configuration. -->
            <id>logging-of-the-launcher</id>
            <goals><goal>jar</goal></goals>
            <configuration>
              <classifier>launcher</classifier>
              <includes><include>logback.xml</include></includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Starts the longest tests, which simulate, early. -->
          <runOrder>reversealphabetical</runOrder>
          <systemPropertyVariables><ordeal.whole-library>${ordeal.whole-library}</ordeal.whole-library></systemPropertyVariables>
          <!-- A simulation is fastest on one carrier thread. The formatter needs javac's internal packages. -->
          <argLine>@{argLine} ${ordeal.jvm.arguments} ${quick.jit} -XX:ReservedCodeCacheSize=128m -XX:+UseSerialGC -Xmn256m -XX:+UseTransparentHugePages -Xlog:pagesize=off -Djdk.virtualThreadScheduler.parallelism=1 --add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</argLine>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>library-folder-for-the-launcher</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <includeScope>runtime</includeScope>
              <!-- The launcher comes with a checkout, which has all of that. -->
              <excludeArtifactIds>ordeal-images</excludeArtifactIds>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
