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
  <artifactId>heddle-cli</artifactId>
  <name>Heddle: command line and distribution</name>

  <properties>
    <!-- The folder with the jars that are nested in heddle.jar; see BundledJars. -->
    <bundled>${project.build.directory}/bundled</bundled>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-aspects</artifactId>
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
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-runner</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-minimizer</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-report</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-debugger</artifactId>
    </dependency>
    <dependency>
      <groupId>com.typesafe</groupId>
      <artifactId>config</artifactId>
      <version>1.4.2</version>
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
      <artifactId>akka-cluster-typed_${scala.binary.version}</artifactId>
      <version>${akka.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-example-philosophers</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-example-failure-detector</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-example-failure-models</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-example-raft</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-example-pingpong</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-example-failover</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-example-two-phase-commit</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-example-reliable-broadcast</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- Built before this module, which packs its classes into a folder of the one jar. -->
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-pekko</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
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
  </dependencies>

  <build>
    <plugins>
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
        <version>3.9.0</version>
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
              <skip>${heddle.jar.upToDate}</skip>
              <outputFile>${project.build.directory}/shaded.jar</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <extraJars>
                <extraJar>${bundled}.jar</extraJar>
              </extraJars>
              <artifactSet>
                <excludes>
                  <!-- aspectjweaver contains it. -->
                  <exclude>org.aspectj:aspectjrt</exclude>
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
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>dev.heddle.cli.Main</mainClass>
                  <manifestEntries>
                    <Launcher-Agent-Class>dev.heddle.jvm.Agent</Launcher-Agent-Class>
                    <Premain-Class>dev.heddle.jvm.Agent</Premain-Class>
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
        <version>3.1.0</version>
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
                <!-- The adapter for Pekko, which dev.heddle.loading finds there. -->
                <sync todir="${project.build.outputDirectory}/META-INF/heddle/pekko">
                  <fileset dir="${project.basedir}/../aspects-pekko/target/classes" includes="dev/heddle/**"/>
                </sync>
                <mkdir dir="${bundled}/examples"/>
                <zip destfile="${bundled}/examples/heddle-examples.jar" duplicate="preserve"
                    modificationtime="${project.build.outputTimestamp}">
                  <fileset dir="${project.basedir}/../raft-target/target/classes"/>
                  <fileset dir="${project.basedir}/../examples/raft/target/classes"/>
                  <fileset dir="${project.basedir}/../examples/dining-philosophers/target/classes"/>
                  <fileset dir="${project.basedir}/../examples/failover/target/classes"/>
                  <fileset dir="${project.basedir}/../examples/failure-detector/target/classes"/>
                  <fileset dir="${project.basedir}/../examples/failure-models/target/classes"/>
                  <fileset dir="${project.basedir}/../examples/pingpong/target/classes"/>
                  <fileset dir="${project.basedir}/../examples/reliable-broadcast/target/classes"/>
                  <fileset dir="${project.basedir}/../examples/two-phase-commit/target/classes"/>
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
                <resources id="neutral">
                  <fileset dir="${project.basedir}/../harness/target/classes" includes="dev/**"/>
                  <fileset dir="${project.basedir}/../invariants/target/classes" includes="dev/**"/>
                  <fileset dir="${project.basedir}/../raft-invariants/target/classes" includes="dev/**"/>
                  <fileset dir="${project.basedir}/../runner/target/classes" includes="dev/**"/>
                  <fileset dir="${project.basedir}/../junit/target/classes" includes="dev/**"/>
                  <fileset dir="${project.basedir}/../jvm/target/classes" includes="**/net/Connection.class"/>
                </resources>
                <jar destfile="${project.build.directory}/heddle-api-akka.jar"
                    modificationtime="${project.build.outputTimestamp}">
                  <resources refid="neutral"/>
                  <fileset dir="${project.basedir}/../aspects/target/classes" includes="dev/heddle/api/**"/>
                </jar>
                <jar destfile="${project.build.directory}/heddle-api-pekko.jar"
                    modificationtime="${project.build.outputTimestamp}">
                  <resources refid="neutral"/>
                  <fileset dir="${project.basedir}/../aspects-pekko/target/classes" includes="dev/heddle/api/**"/>
                </jar>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>is-jar-up-to-date</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <exportAntProperties>true</exportAntProperties>
              <target>
                <uptodate property="heddle.jar.upToDate" targetfile="${project.build.directory}/heddle.jar">
                  <srcresources>
                    <fileset dir="${project.basedir}/.." includes="pom.xml cli/pom.xml */target/classes/** examples/*/target/classes/**"/>
                    <dirset dir="${project.basedir}/.." includes="*/target/classes/** examples/*/target/classes/**"/>
                  </srcresources>
                </uptodate>
                <property name="heddle.jar.upToDate" value="false"/>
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
              <skip>${heddle.jar.upToDate}</skip>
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
