<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.ordeal</groupId>
  <artifactId>ordeal</artifactId>
  <version>2.0.0</version>
  <packaging>pom</packaging>
  <name>Ordeal</name>
  <description>Proves with numbers what a PostgreSQL high-availability environment survives</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>topology/world</module>
    <module>reference-agent</module>
    <module>docker</module>
    <module>reports</module>
    <module>topology/model</module>
    <module>topology/live</module>
    <module>topology/containers</module>
    <module>topology/simulation</module>
    <module>topology</module>
    <module>scenarios/bom</module>
    <module>scenarios</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-24T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>25</maven.compiler.release>

    <!-- Libraries -->
    <allure.version>2.35.5</allure.version>
    <archunit.version>1.5.1</archunit.version>
    <ascii-table.version>1.13.0</ascii-table.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.4.1</awaitility.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <common-protos.version>2.85.0</common-protos.version>
    <commons-compress.version>1.28.0</commons-compress.version>
    <commons-csv.version>1.14.1</commons-csv.version>
    <commons-lang3.version>3.22.0</commons-lang3.version>
    <commons-statistics.version>1.2</commons-statistics.version>
    <commons-text.version>1.15.0</commons-text.version>
    <curator.version>5.9.0</curator.version>
    <consul-client.version>1.12.2</consul-client.version>
    <d3.version>7.9.2</d3.version>
    <!-- The version that our libraries ask for, so that a project that depends on Ordeal resolves the same. -->
    <errorprone-annotations.version>2.52.0</errorprone-annotations.version>
    <fabric8.version>8.0.0</fabric8.version>
    <google-java-format.version>2.0.0</google-java-format.version>
    <grpc.version>1.86.0</grpc.version>
    <guava.version>33.8.0-jre</guava.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <ipaddress.version>5.6.2</ipaddress.version>
    <jackson.version>3.3.1</jackson.version>
    <jackson-annotations.version>2.23</jackson-annotations.version>
    <jackson2.version>2.23.1</jackson2.version>
    <java-diff-utils.version>4.18</java-diff-utils.version>
    <jetcd.version>0.8.7</jetcd.version>
    <jfreechart.version>1.5.6</jfreechart.version>
    <jfree-svg.version>5.0.7</jfree-svg.version>
    <jqwik.version>1.10.1</jqwik.version>
    <json-schema-validator.version>3.0.9</json-schema-validator.version>
    <jspecify.version>1.0.1</jspecify.version>
    <!-- Not JUnit 6: Ordeal's extension must run in projects that use JUnit 5. -->
    <junit.version>5.14.5</junit.version>
    <logback.version>1.6.10</logback.version>
    <metrics.version>4.2.40</metrics.version>
    <netty.version>4.2.22.Final</netty.version>
    <perfmark.version>0.27.0</perfmark.version>
    <picocli.version>4.7.7</picocli.version>
    <postgresql.version>42.7.15</postgresql.version>
    <protobuf.version>4.37.1</protobuf.version>
    <slf4j.version>2.0.20</slf4j.version>
    <snakeyaml-engine.version>3.2</snakeyaml-engine.version>
    <snappy.version>1.1.10.13</snappy.version>
    <testcontainers.version>2.0.5</testcontainers.version>
    <toxiproxy-java.version>2.1.11</toxiproxy-java.version>
    <zookeeper.version>3.10.0</zookeeper.version>

    <!-- Build -->
    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <clean-plugin.version>3.5.0</clean-plugin.version>
    <compiler-plugin.version>3.16.0</compiler-plugin.version>
    <cyclonedx-plugin.version>2.9.3</cyclonedx-plugin.version>
    <dependency-plugin.version>3.11.0</dependency-plugin.version>
    <deploy-plugin.version>3.2.0</deploy-plugin.version>
    <enforcer-plugin.version>3.8.0</enforcer-plugin.version>
    <extra-enforcer-rules.version>1.14.0</extra-enforcer-rules.version>
    <install-plugin.version>3.2.0</install-plugin.version>
    <jar-plugin.version>3.5.1</jar-plugin.version>
    <javadoc-plugin.version>3.12.0</javadoc-plugin.version>
    <license-plugin.version>2.11.0</license-plugin.version>
    <resources-plugin.version>3.5.0</resources-plugin.version>
    <source-plugin.version>3.5.0</source-plugin.version>
    <surefire-plugin.version>3.7.0</surefire-plugin.version>
    <toolchains-plugin.version>3.3.0</toolchains-plugin.version>

    <allure.results.directory>${maven.multiModuleProjectDirectory}/target/allure-results</allure.results.directory>
    <ordeal.jvm.arguments>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -Djava.awt.headless=true -Djdk.trackAllThreads=false</ordeal.jvm.arguments>
    <argLine/>
    <!-- A release appends +COMMIT. -->
    <ordeal.build>${project.version}</ordeal.build>
    <format.apply>false</format.apply>
    <!-- The number of test classes that run at once; more than two environments overload two CPUs. -->
    <test.processes>2</test.processes>
    <skipTests>false</skipTests>
    <!-- The tests that this tier omits; see the profile full. -->
    <test.omitted>full</test.omitted>
    <test.alone>alone</test.alone>
    <ordeal.library>gate</ordeal.library>
    <ordeal.whole-library>false</ordeal.whole-library>
    <!-- For the compiler and the tests, where the optimizing compiler would cost more CPU time than it saves. -->
    <quick.jit>-XX:TieredStopAtLevel=1</quick.jit>
    <!-- Only annotations. Left out of the agent's libraries, so that a checkout and the artifacts give the same image. -->
    <unused.libraries>error_prone_annotations,j2objc-annotations</unused.libraries>
  </properties>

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
      <dependency><groupId>dev.ordeal</groupId><artifactId>ordeal-reports</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.ordeal</groupId><artifactId>ordeal-model</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.ordeal</groupId><artifactId>ordeal-live</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.ordeal</groupId><artifactId>ordeal-simulation</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.ordeal</groupId><artifactId>ordeal-scenarios</artifactId><version>${project.version}</version></dependency>

      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.qameta.allure</groupId><artifactId>allure-bom</artifactId><version>${allure.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers-bom</artifactId><version>${testcontainers.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${netty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.grpc</groupId><artifactId>grpc-bom</artifactId><version>${grpc.version}</version><type>pom</type><scope>import</scope></dependency>

      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>${protobuf.version}</version></dependency>
      <dependency><groupId>com.google.api.grpc</groupId><artifactId>proto-google-common-protos</artifactId><version>${common-protos.version}</version></dependency>
      <dependency><groupId>io.perfmark</groupId><artifactId>perfmark-api</artifactId><version>${perfmark.version}</version></dependency>
      <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>${guava.version}</version></dependency>
      <dependency><groupId>com.github.seancfoley</groupId><artifactId>ipaddress</artifactId><version>${ipaddress.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><version>${errorprone-annotations.version}</version></dependency>
      <!-- Testcontainers asks for slf4j 1.7, under which a 2.x binding is silently ignored. -->
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>jul-to-slf4j</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId><version>${jackson-annotations.version}</version></dependency>
      <!-- Jackson 2, for the Consul client and jetcd. -->
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId><version>${jackson2.version}</version></dependency>
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${jackson2.version}</version></dependency>
      <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId><version>${jackson.version}</version></dependency>
      <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${jackson.version}</version></dependency>
      <dependency><groupId>tools.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId><version>${jackson.version}</version></dependency>
      <dependency><groupId>tools.jackson.jr</groupId><artifactId>jackson-jr-objects</artifactId><version>${jackson.version}</version></dependency>

      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><version>${snakeyaml-engine.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><version>${commons-compress.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-csv</artifactId><version>${commons-csv.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-lang3</artifactId><version>${commons-lang3.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-statistics-descriptive</artifactId><version>${commons-statistics.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-statistics-distribution</artifactId><version>${commons-statistics.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-text</artifactId><version>${commons-text.version}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${hdrhistogram.version}</version></dependency>
      <!-- A browser library, whole in one file; it names each of its parts as a dependency too. -->
      <dependency><groupId>org.webjars.npm</groupId><artifactId>d3</artifactId><version>${d3.version}</version><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>org.jfree</groupId><artifactId>jfreechart</artifactId><version>${jfreechart.version}</version></dependency>
      <dependency><groupId>org.jfree</groupId><artifactId>org.jfree.svg</artifactId><version>${jfree-svg.version}</version></dependency>
      <dependency><groupId>eu.rekawek.toxiproxy</groupId><artifactId>toxiproxy-java</artifactId><version>${toxiproxy-java.version}</version></dependency>
      <!-- With the JDK's HTTP client instead of another version of Vert.x than jetcd's. -->
      <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-client</artifactId><version>${fabric8.version}</version><exclusions><exclusion><groupId>io.fabric8</groupId><artifactId>kubernetes-httpclient-vertx-5</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-httpclient-jdk</artifactId><version>${fabric8.version}</version></dependency>
      <dependency><groupId>io.etcd</groupId><artifactId>jetcd-core</artifactId><version>${jetcd.version}</version></dependency>
      <!-- Retrofit asks for OkHttp 4, whose classes are also in the okhttp-jvm of the Consul client. -->
      <dependency><groupId>org.kiwiproject</groupId><artifactId>consul-client</artifactId><version>${consul-client.version}</version><exclusions><exclusion><groupId>com.squareup.okhttp3</groupId><artifactId>okhttp</artifactId></exclusion><exclusion><groupId>org.jetbrains</groupId><artifactId>annotations</artifactId></exclusion></exclusions></dependency>
      <!-- Without the native libraries, and without what only the server needs. -->
      <dependency>
        <groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>${zookeeper.version}</version>
        <exclusions>
          <exclusion><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId></exclusion>
          <exclusion><groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId></exclusion>
          <exclusion><groupId>commons-io</groupId><artifactId>commons-io</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>org.apache.curator</groupId><artifactId>curator-framework</artifactId><version>${curator.version}</version></dependency>
      <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-core</artifactId><version>${metrics.version}</version></dependency>
      <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>${snappy.version}</version></dependency>
      <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>${postgresql.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>io.github.java-diff-utils</groupId><artifactId>java-diff-utils</artifactId><version>${java-diff-utils.version}</version></dependency>
      <dependency><groupId>com.github.freva</groupId><artifactId>ascii-table</artifactId><version>${ascii-table.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>

      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version></dependency>
      <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>${json-schema-validator.version}</version></dependency>
      <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><version>${jqwik.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>com.google.googlejavaformat</groupId><artifactId>google-java-format</artifactId><version>${google-java-format.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-clean-plugin</artifactId><version>${clean-plugin.version}</version></plugin>
        <plugin><artifactId>maven-resources-plugin</artifactId><version>${resources-plugin.version}</version></plugin>
        <plugin><groupId>org.cyclonedx</groupId><artifactId>cyclonedx-maven-plugin</artifactId><version>${cyclonedx-plugin.version}</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>license-maven-plugin</artifactId><version>${license-plugin.version}</version></plugin>
        <plugin><artifactId>maven-deploy-plugin</artifactId><version>${deploy-plugin.version}</version></plugin>
        <plugin><artifactId>maven-install-plugin</artifactId><version>${install-plugin.version}</version></plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>${jar-plugin.version}</version>
          <!-- Maven resolves test jars even with maven.test.skip, so they must exist. -->
          <configuration><skip>false</skip></configuration>
        </plugin>
        <plugin><artifactId>maven-dependency-plugin</artifactId><version>${dependency-plugin.version}</version></plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>${compiler-plugin.version}</version>
          <configuration>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <!-- The compiler runs in Maven's JVM, with .mvn/jvm.config. The -J options apply if Maven runs on another JDK. -->
            <compilerArgs>
              <arg>-J${quick.jit}</arg>
              <arg>-J-XX:+UseSerialGC</arg>
              <arg>-J-Xms512m</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${surefire-plugin.version}</version>
          <configuration>
            <forkCount>${test.processes}</forkCount>
            <argLine>@{argLine} ${ordeal.jvm.arguments} ${quick.jit} -XX:+UseSerialGC -Djqwik.database=target/jqwik-database-${surefire.forkNumber}</argLine>
            <excludedGroups>container | packaged | ${test.omitted}</excludedGroups>
            <systemPropertyVariables>
              <allure.results.directory>${allure.results.directory}</allure.results.directory>
              <ordeal.home>${maven.multiModuleProjectDirectory}</ordeal.home>
              <format.apply>${format.apply}</format.apply>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>${surefire-plugin.version}</version>
          <configuration>
            <forkCount>${test.processes}</forkCount>
            <!-- The longest come first, so that both processes end at about the same time. -->
            <runOrder>reversealphabetical</runOrder>
            <!-- More carrier threads than CPUs and a small young generation keep logins from delaying the sensors. -->
            <argLine>@{argLine} ${ordeal.jvm.arguments} ${quick.jit} -Djdk.virtualThreadScheduler.parallelism=8 -XX:MaxNewSize=64m</argLine>
            <groups>container | packaged</groups>
            <excludedGroups>${test.omitted}</excludedGroups>
            <!-- Failsafe does not read this property by itself. -->
            <skipTests>${skipTests}</skipTests>
            <systemPropertyVariables>
              <allure.results.directory>${allure.results.directory}</allure.results.directory>
              <ordeal.home>${maven.multiModuleProjectDirectory}</ordeal.home>
            </systemPropertyVariables>
          </configuration>
          <executions>
            <execution>
              <goals>
                <goal>integration-test</goal>
                <goal>verify</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <!-- Runs before the toolchain search, whose own error message is hard to read. -->
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>${enforcer-plugin.version}</version>
        <executions>
          <execution>
            <id>tools</id>
            <inherited>false</inherited>
            <phase>validate</phase>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                  <message>The build needs Maven 3.10 or later. Run ./mvnw instead of mvn; it downloads that version.</message>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>[25,)</version>
                  <level>WARN</level>
                  <message>Maven runs under Java ${java.version}, and the build needs a JDK 25. One that is installed is found; where it stops now, install one, or name its folder in JAVA_HOME.</message>
                </requireJavaVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>outdated-files</id>
            <phase>prepare-package</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}</directory>
                  <includes>
                    <!-- The launcher and the images take every jar in these folders, so none may be of an earlier version. -->
                    <include>*.jar</include>
                    <include>lib/*.jar</include>
                    <include>classes/dev/ordeal/installation/**/*.jar</include>
                  </includes>
                  <excludes><exclude>*-${project.version}*.jar</exclude></excludes>
                </fileset>
              </filesets>
            </configuration>
          </execution>
          <execution>
            <!-- If Failsafe's first execution selects no test, the others add to an earlier build's failures.
                 The phase follows `package`, which the launcher may run while another build is testing. -->
            <id>outdated-test-summary</id>
            <phase>pre-integration-test</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}/failsafe-reports</directory>
                  <includes><include>failsafe-summary.xml</include></includes>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>${toolchains-plugin.version}</version>
        <executions>
          <execution>
            <goals><goal>select-jdk-toolchain</goal></goals>
            <configuration><version>[25,)</version></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The full tier: the tests tagged `full` too, the library in containers, and all of it in simulation. -->
    <profile>
      <id>full</id>
      <properties>
        <test.omitted>nothing</test.omitted>
        <ordeal.library>cover</ordeal.library>
        <ordeal.whole-library>true</ordeal.whole-library>
      </properties>
    </profile>
    <!-- For .ci/full-tier: the named classes run one at a time, each of them whole and in its own process. -->
    <profile>
      <id>shard</id>
      <properties>
        <test.processes>1</test.processes>
        <test.alone>nothing</test.alone>
        <reuseForks>false</reuseForks>
        <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
        <failsafe.failIfNoSpecifiedTests>false</failsafe.failIfNoSpecifiedTests>
      </properties>
    </profile>
    <!-- Error Prone with NullAway, and the rules on the dependency graph; `-Dfast` skips both. -->
    <profile>
      <id>strict</id>
      <activation><property><name>!fast</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs combine.children="append">
                <arg>-Xdoclint:reference/protected</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                <arg>-Xplugin:ErrorProne -XepOpt:NullAway:OnlyNullMarked=true -Xep:NullAway:ERROR -XepOpt:NullAway:ExcludedFieldAnnotations=picocli.CommandLine.Spec -XepDisableWarningsInGeneratedCode</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
              </annotationProcessorPaths>
            </configuration>
          </plugin>
          <plugin>
            <artifactId>maven-enforcer-plugin</artifactId>
            <version>${enforcer-plugin.version}</version>
            <dependencies>
              <dependency><groupId>org.codehaus.mojo</groupId><artifactId>extra-enforcer-rules</artifactId><version>${extra-enforcer-rules.version}</version></dependency>
            </dependencies>
            <executions>
              <execution>
                <id>rules</id>
                <goals><goal>enforce</goal></goals>
                <configuration>
                  <rules>
                    <dependencyConvergence/>
                    <requireUpperBoundDeps/>
                    <banDuplicateClasses><findAllDuplicates>true</findAllDuplicates><ignoreWhenIdentical>true</ignoreWhenIdentical></banDuplicateClasses>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Source and Javadoc jars, in their own folder because the launcher loads every jar in target. -->
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-source-plugin</artifactId>
            <version>${source-plugin.version}</version>
            <executions>
              <execution>
                <phase>verify</phase>
                <goals><goal>jar-no-fork</goal></goals>
                <configuration><outputDirectory>${project.build.directory}/documentation</outputDirectory></configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>${javadoc-plugin.version}</version>
            <executions>
              <execution>
                <phase>verify</phase>
                <goals><goal>jar</goal></goals>
                <configuration>
                  <jarOutputDirectory>${project.build.directory}/documentation</jarOutputDirectory>
                  <doclint>all,-missing</doclint>
                  <quiet>true</quiet>
                  <additionalJOptions>
                    <additionalJOption>-J${quick.jit}</additionalJOption>
                    <additionalJOption>-J-XX:+UseSerialGC</additionalJOption>
                  </additionalJOptions>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
