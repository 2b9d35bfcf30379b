<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.heddle</groupId>
    <artifactId>heddle-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>heddle-cli</artifactId>
  <name>Heddle: command line and distribution</name>
  <description>Heddle's command line, which the Maven plugin also runs.</description>

  <properties>
    <!-- The directory with the jars that are nested in heddle.jar; see BundledJars. -->
    <bundled>${project.build.directory}/bundled</bundled>
    <root>${project.basedir}/../..</root>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-akka</artifactId>
      <exclusions>
        <exclusion>
          <groupId>dev.heddle</groupId>
          <artifactId>heddle-junit</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-pekko</artifactId>
      <exclusions>
        <exclusion>
          <groupId>dev.heddle</groupId>
          <artifactId>heddle-junit</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-common</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-init</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-postgres</artifactId>
    </dependency>
    <!-- Mockito finds the instrumentation through this copy, which is not relocated; see Agent. -->
    <dependency>
      <groupId>net.bytebuddy</groupId>
      <artifactId>byte-buddy-agent</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jline</groupId>
      <artifactId>jline-reader</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
    </dependency>
    <!-- The following are parts of heddle.jar that users of this artifact, such as the Maven plugin, do not get.
         The unwoven classes of Akka let people compile a scenario with "javac -cp heddle.jar"; they never run. -->
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-actor_${scala.binary.version}</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-raft-invariants</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-persistence_${scala.binary.version}</artifactId>
      <version>${akka.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-cluster-typed_${scala.binary.version}</artifactId>
      <version>${akka.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-raft-target</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-example-protocols</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit-pioneer</groupId>
      <artifactId>junit-pioneer</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-explanation-files</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <!-- The command line compiles the Scala API together with a scenario; see ScenarioFile. -->
      <resource>
        <directory>../scala/src/main/scala</directory>
        <targetPath>META-INF/heddle/scala</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <!-- The one class that an older JDK must be able to load. -->
          <execution>
            <id>java-version-check</id>
            <goals><goal>compile</goal></goals>
            <configuration>
              <release>11</release>
              <compileSourceRoots><root>${project.basedir}/src/main/java11</root></compileSourceRoots>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Most of these tests use one core, and no other module is left to be built beside them. -->
          <forkCount>2</forkCount>
          <additionalClasspathElements>
            <additionalClasspathElement>${bundled}.jar</additionalClasspathElement>
          </additionalClasspathElements>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>akka</id>
            <phase>process-classes</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <outputDirectory>${bundled}/akka</outputDirectory>
              <includeArtifactIds>akka-actor_${scala.binary.version},config,scala-java8-compat_${scala.binary.version},scala-library</includeArtifactIds>
            </configuration>
          </execution>
          <execution>
            <id>cluster</id>
            <phase>process-classes</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <outputDirectory>${bundled}/cluster</outputDirectory>
              <includeArtifactIds>agrona,akka-actor-typed_${scala.binary.version},akka-cluster_${scala.binary.version},akka-cluster-tools_${scala.binary.version},akka-cluster-typed_${scala.binary.version},akka-coordination_${scala.binary.version},akka-distributed-data_${scala.binary.version},akka-protobuf-v3_${scala.binary.version},akka-remote_${scala.binary.version},akka-slf4j_${scala.binary.version},akka-stream_${scala.binary.version},reactive-streams,ssl-config-core_${scala.binary.version}</includeArtifactIds>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>heddle-jar</id>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <outputFile>${project.build.directory}/shaded.jar</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <extraJars>
                <extraJar>${bundled}.jar</extraJar>
              </extraJars>
              <artifactSet>
                <excludes>
                  <!-- Heddle's own jars contain relocated copies. -->
                  <exclude>org.ow2.asm</exclude>
                  <exclude>com.google.code.gson</exclude>
                </excludes>
              </artifactSet>
              <filters>
                <filter>
                  <artifact>org.scala-lang:scala-library</artifact>
                  <excludes>
                    <exclude>LICENSE</exclude>
                    <exclude>NOTICE</exclude>
                    <exclude>rootdoc.txt</exclude>
                  </excludes>
                </filter>
                <filter>
                  <artifact>dev.heddle:heddle-jvm</artifact>
                  <excludes><exclude>META-INF/NOTICE</exclude></excludes>
                </filter>
                <filter>
                  <!-- heddle-api has the same file. -->
                  <artifact>dev.heddle:heddle-report</artifact>
                  <excludes><exclude>META-INF/licenses/gson.txt</exclude></excludes>
                </filter>
                <filter>
                  <artifact>org.slf4j:slf4j-api</artifact>
                  <excludes>
                    <exclude>META-INF/LICENSE.txt</exclude>
                  </excludes>
                </filter>
                <filter>
                  <!-- META-INF/NOTICE has its notice. The libraries for Windows serve only JVMs that lack jdk.attach. -->
                  <artifact>net.bytebuddy:byte-buddy-agent</artifact>
                  <excludes>
                    <exclude>META-INF/LICENSE</exclude>
                    <exclude>META-INF/NOTICE</exclude>
                    <exclude>win32-*/**</exclude>
                  </excludes>
                </filter>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <exclude>META-INF/maven/**</exclude>
                    <exclude>META-INF/versions/*/module-info.class</exclude>
                    <exclude>module-info.class</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                  <resource>META-INF/heddle/extension.xml</resource>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>dev.heddle.cli.Main</mainClass>
                  <manifestEntries>
                    <Launcher-Agent-Class>dev.heddle.cli.JavaVersionCheck</Launcher-Agent-Class>
                    <Premain-Class>dev.heddle.jvm.agent.Agent</Premain-Class>
                    <Can-Retransform-Classes>true</Can-Retransform-Classes>
                    <Implementation-Title>Heddle</Implementation-Title>
                    <Implementation-Version>${project.version}</Implementation-Version>
                  </manifestEntries>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- After the plugins above, with which it shares the phases "process-classes" and "package". -->
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>remove-old-jars</id>
            <phase>compile</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="${bundled}" quiet="true"/>
                <delete>
                  <fileset dir="${project.build.directory}" includes="bundled.jar heddle-api*.jar"/>
                </delete>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>bundle</id>
            <phase>process-classes</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <mkdir dir="${bundled}/examples"/>
                <zip destfile="${bundled}/examples/heddle-examples.jar" duplicate="preserve"
                    modificationtime="${project.build.outputTimestamp}">
                  <fileset dir="${root}/raft-target/target/classes"/>
                  <fileset dir="${root}/examples/protocols/target/classes"/>
                  <!-- Reports show these sources. -->
                  <fileset dir="${root}/raft-target/src/main/java"/>
                  <fileset dir="${root}/examples/protocols/src/main/java"/>
                </zip>
                <zip destfile="${bundled}.jar" compress="false" modificationtime="${project.build.outputTimestamp}">
                  <zipfileset dir="${bundled}" prefix="META-INF/heddle/jars"/>
                </zip>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- To compile scenarios and tests against, in any version of Scala: without Scala, Akka and Pekko. -->
            <id>api-jars</id>
            <phase>process-classes</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <macrodef name="api">
                  <attribute name="name"/>
                  <element name="classes" implicit="true"/>
                  <sequential>
                    <jar destfile="${project.build.directory}/@{name}.jar"
                         modificationtime="${project.build.outputTimestamp}"><classes/></jar>
                  </sequential>
                </macrodef>
                <api name="heddle-api">
                  <fileset dir="${root}/simulator/api/target/classes" includes="dev/**"/>
                  <fileset dir="${root}/extensions/services/http/target/classes" includes="dev/heddle/api/**"/>
                  <fileset dir="${root}/extensions/services/jdbc/target/classes" includes="dev/heddle/api/**"/>
                  <fileset dir="${root}/tools/common/target/classes" includes="dev/heddle/Heddle.class"/>
                  <fileset dir="${root}/tools/junit/target/classes" includes="dev/**"/>
                  <!-- For those who write an Invariant. -->
                  <fileset dir="${root}/simulator/scenarios/target/classes" includes="**/Invariants.class"/>
                  <fileset dir="${root}/harness/target/classes" includes="dev/**"/>
                  <fileset dir="${root}/invariants/general/target/classes" includes="dev/**"/>
                  <fileset dir="${root}/invariants/raft/target/classes" includes="dev/**"/>
                </api>
                <api name="heddle-api-akka">
                  <fileset dir="${root}/aspects/akka/target/classes" includes="dev/heddle/api/**"/>
                </api>
                <api name="heddle-api-pekko">
                  <fileset dir="${root}/aspects/pekko/target/classes" includes="dev/heddle/api/**"/>
                </api>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>publish-jar</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <!-- Renamed into place, so that heddle.jar is whole whenever it exists. -->
                <move file="${project.build.directory}/shaded.jar" tofile="${project.build.directory}/heddle.jar" overwrite="true"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
