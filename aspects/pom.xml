<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.heddle</groupId>
    <artifactId>heddle-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>heddle-aspects</artifactId>
  <name>Heddle: aspects and adapter for Akka</name>

  <dependencies>
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-harness</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-invariants</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-loading</artifactId>
    </dependency>
    <dependency>
      <groupId>org.aspectj</groupId>
      <artifactId>aspectjrt</artifactId>
    </dependency>
    <!-- Provided: whoever uses this module brings the Akka under test, of either Scala version. -->
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-actor_${scala.binary.version}</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-actor-typed_${scala.binary.version}</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- Modules that applications have on their class path; they bring akka-stream. -->
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-http_${scala.binary.version}</artifactId>
      <!-- The last one under the Apache licence. -->
      <version>10.2.10</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-persistence-query_${scala.binary.version}</artifactId>
      <version>${akka.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-persistence-typed_${scala.binary.version}</artifactId>
      <version>${akka.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-cluster-sharding-typed_${scala.binary.version}</artifactId>
      <version>${akka.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit-pioneer</groupId>
      <artifactId>junit-pioneer</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- All remaining modules wait for this one, so its tests get both cores. -->
          <forkCount>2</forkCount>
        </configuration>
      </plugin>
      <plugin>
        <!-- The oldest supported Akka, on the older Scala, for the tests of loading: not on their class path. -->
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.9.0</version>
        <executions>
          <execution>
            <id>oldest-akka</id>
            <phase>generate-test-resources</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <skip>${maven.test.skip}</skip>
              <outputDirectory>${project.build.directory}/oldest-akka</outputDirectory>
              <artifactItems>
                <artifactItem>
                  <groupId>com.typesafe.akka</groupId>
                  <artifactId>akka-actor_2.12</artifactId>
                  <version>2.6.0</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.scala-lang</groupId>
                  <artifactId>scala-library</artifactId>
                  <version>2.12.10</version>
                </artifactItem>
                <artifactItem>
                  <groupId>com.typesafe</groupId>
                  <artifactId>config</artifactId>
                  <version>1.4.0</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.scala-lang.modules</groupId>
                  <artifactId>scala-java8-compat_2.12</artifactId>
                  <version>0.8.0</version>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <!-- For HookedModulesTest: the other modules that aspects advise. -->
          <execution>
            <id>oldest-modules</id>
            <phase>generate-test-resources</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <skip>${maven.test.skip}</skip>
              <outputDirectory>${project.build.directory}/oldest-modules</outputDirectory>
              <artifactItems>
                <artifactItem><groupId>com.typesafe.akka</groupId><artifactId>akka-actor-typed_2.12</artifactId><version>2.6.0</version></artifactItem>
                <artifactItem><groupId>com.typesafe.akka</groupId><artifactId>akka-remote_2.12</artifactId><version>2.6.0</version></artifactItem>
                <artifactItem><groupId>com.typesafe.akka</groupId><artifactId>akka-cluster_2.12</artifactId><version>2.6.0</version></artifactItem>
                <artifactItem><groupId>com.typesafe.akka</groupId><artifactId>akka-coordination_2.12</artifactId><version>2.6.0</version></artifactItem>
                <artifactItem><groupId>com.typesafe.akka</groupId><artifactId>akka-persistence_2.12</artifactId><version>2.6.0</version></artifactItem>
                <artifactItem><groupId>com.typesafe.akka</groupId><artifactId>akka-persistence-typed_2.12</artifactId><version>2.6.0</version></artifactItem>
                <artifactItem><groupId>com.typesafe.akka</groupId><artifactId>akka-stream_2.12</artifactId><version>2.6.0</version></artifactItem>
                <artifactItem><groupId>com.typesafe.akka</groupId><artifactId>akka-protobuf-v3_2.12</artifactId><version>2.6.0</version></artifactItem>
                <artifactItem><groupId>com.typesafe.akka</groupId><artifactId>akka-http-core_2.12</artifactId><version>10.1.11</version></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <!-- For HookedModulesTest: all modules of the newest. -->
          <execution>
            <id>newest-modules</id>
            <phase>generate-test-resources</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <skip>${maven.test.skip}</skip>
              <outputDirectory>${project.build.directory}/newest-modules</outputDirectory>
              <includeGroupIds>com.typesafe,org.scala-lang,org.reactivestreams</includeGroupIds>
            </configuration>
          </execution>
          <!-- The newest, with typed actors, for tests that run in a process of their own. -->
          <execution>
            <id>newest-akka</id>
            <phase>generate-test-resources</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <skip>${maven.test.skip}</skip>
              <outputDirectory>${project.build.directory}/newest-akka</outputDirectory>
              <includeArtifactIds>akka-actor_${scala.binary.version},akka-actor-typed_${scala.binary.version},akka-slf4j_${scala.binary.version},config,scala-java8-compat_${scala.binary.version},scala-library</includeArtifactIds>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Decides whether the aspects have to be compiled again: the AspectJ plugin looks only at
             their sources, and not at the Java which they call. -->
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.1.0</version>
        <executions>
          <execution>
            <id>are-aspects-up-to-date</id>
            <phase>compile</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <exportAntProperties>true</exportAntProperties>
              <target>
                <uptodate property="heddle.aspects.upToDate" targetfile="${project.build.directory}/aspects.stamp">
                  <srcresources>
                    <fileset dir="${project.basedir}" includes="pom.xml src/main/**"/>
                    <fileset dir="${project.basedir}/.." includes="pom.xml harness/target/classes/**"/>
                    <!-- A folder is newer when a file was removed from it. -->
                    <dirset dir="${project.basedir}" includes="src/main/**"/>
                  </srcresources>
                </uptodate>
                <property name="heddle.aspects.upToDate" value="false"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>remove-old-aspects</id>
            <phase>compile</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${heddle.aspects.upToDate}</skip>
              <target>
                <delete dir="${project.build.outputDirectory}/dev/heddle/aspects" quiet="true"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>stamp-aspects</id>
            <phase>process-test-classes</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${heddle.aspects.upToDate}</skip>
              <target>
                <touch file="${project.build.directory}/aspects.stamp"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- javac compiles src/main/java; ajc then compiles src/main/aspect against it, into the package
             dev.heddle.aspects, which holds nothing else. So no Java names an aspect: it reaches what
             aspects add to Akka's objects through interfaces that the aspects make them implement. -->
        <groupId>dev.aspectj</groupId>
        <artifactId>aspectj-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>compile-aspects</id>
            <phase>process-classes</phase>
            <goals>
              <goal>compile</goal>
            </goals>
            <configuration>
              <skip>${heddle.aspects.upToDate}</skip>
              <forceAjcCompile>true</forceAjcCompile>
              <complianceLevel>${maven.compiler.release}</complianceLevel>
              <sources>
                <source>
                  <basedir>${project.basedir}/src/main/aspect</basedir>
                  <includes>
                    <include>**/*.aj</include>
                  </includes>
                </source>
              </sources>
              <!-- Nothing is woven here, so no advice matches. -->
              <Xlint>ignore</Xlint>
              <!-- The list of aspects that dev.heddle.loading weaves with. -->
              <outxmlfile>META-INF/heddle/aspects.xml</outxmlfile>
              <argumentFileDirectory>${project.build.directory}</argumentFileDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
