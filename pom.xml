<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.heddle</groupId>
  <artifactId>heddle-parent</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Heddle</name>
  <description>Deterministic simulation testing of Akka and Pekko actor systems.</description>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>harness</module>
    <module>invariants/general</module>
    <module>invariants/raft</module>
    <module>minimizer</module>
    <module>report</module>
    <module>tools/resolver</module>
    <module>jvm</module>
    <module>api</module>
    <module>system</module>
    <module>aspects/common</module>
    <module>runner</module>
    <module>tools/junit</module>
    <module>aspects/akka</module>
    <module>aspects/pekko</module>
    <module>checks/story-files</module>
    <module>services/kafka</module>
    <module>services/postgres</module>
    <module>raft-target</module>
    <module>examples/protocols</module>
    <module>tools/cli</module>
    <module>tools/maven-plugin</module>
    <module>tools/join</module>
    <module>examples/orders</module>
    <module>examples/typed-bank</module>
    <module>examples/shopping-cart</module>
    <module>examples/cluster</module>
    <module>examples/web-shop</module>
    <module>examples/order-service</module>
    <module>examples/existing-tests</module>
  </modules>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-22T00:00:00Z</project.build.outputTimestamp>

    <akka.version>2.6.21</akka.version>
    <pekko.version>1.7.1</pekko.version>
    <scala.binary.version>2.13</scala.binary.version>
    <aspectj.version>1.9.25.1</aspectj.version>
    <junit.version>5.13.4</junit.version>
    <slf4j.version>2.0.17</slf4j.version>
    <logback.version>1.5.21</logback.version>
    <picocli.version>4.7.7</picocli.version>
    <jline.version>3.26.3</jline.version>
    <jackson.version>2.21.2</jackson.version>
    <asm.version>9.9.1</asm.version>
    <resolver.version>1.9.24</resolver.version>
    <resolver.maven.version>3.9.10</resolver.maven.version>
    <archunit.version>1.4.1</archunit.version>
    <!-- The JUnit tags of the tests that run. The profile "checks" runs the others. -->
    <test.tier>!long</test.tier>
    <!-- The profile "coverage" sets it. -->
    <test.agent/>
    <!-- Most tests run many classes for a short time, so the optimizing compiler costs more than it gains. A module
         that runs the same code for a minute takes the second value. -->
    <test.compiler>-XX:TieredStopAtLevel=1</test.compiler>
    <test.compiler.optimizing>-XX:MaxInlineLevel=4 -XX:FreqInlineSize=80 -XX:InlineSmallCode=600 -XX:LoopOptsCount=5 -XX:-OmitStackTraceInFastThrow</test.compiler.optimizing>
    <!-- Flags that a JDK does not know are ignored: 17 has no Unsafe warnings to silence. Classes and their code need
         much room. -->
    <heddle.test.jvm>-XX:+IgnoreUnrecognizedVMOptions --sun-misc-unsafe-memory-access=allow -XX:+EnableDynamicAgentLoading -Xshare:auto -XX:+UseSerialGC ${test.compiler} -XX:CompileThresholdScaling=3 -XX:ReservedCodeCacheSize=512m -XX:MetaspaceSize=1g -Xms1200m -Xmn400m</heddle.test.jvm>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.jacoco</groupId>
        <artifactId>org.jacoco.core</artifactId>
        <version>0.8.14</version>
      </dependency>
      <dependency>
        <groupId>org.ow2.asm</groupId>
        <artifactId>asm</artifactId>
        <version>${asm.version}</version>
      </dependency>
      <dependency>
        <groupId>org.ow2.asm</groupId>
        <artifactId>asm-commons</artifactId>
        <version>${asm.version}</version>
      </dependency>
      <dependency>
        <groupId>org.ow2.asm</groupId>
        <artifactId>asm-tree</artifactId>
        <version>${asm.version}</version>
      </dependency>
      <dependency>
        <groupId>com.typesafe.akka</groupId>
        <artifactId>akka-actor_${scala.binary.version}</artifactId>
        <version>${akka.version}</version>
      </dependency>
      <dependency>
        <groupId>com.typesafe.akka</groupId>
        <artifactId>akka-actor-typed_${scala.binary.version}</artifactId>
        <version>${akka.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-actor_${scala.binary.version}</artifactId>
        <version>${pekko.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-actor-typed_${scala.binary.version}</artifactId>
        <version>${pekko.version}</version>
      </dependency>
      <dependency>
        <groupId>org.aspectj</groupId>
        <artifactId>aspectjrt</artifactId>
        <version>${aspectj.version}</version>
      </dependency>
      <dependency>
        <groupId>org.aspectj</groupId>
        <artifactId>aspectjweaver</artifactId>
        <version>${aspectj.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>com.grack</groupId>
        <artifactId>nanojson</artifactId>
        <version>1.10</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jline</groupId>
        <artifactId>jline-reader</artifactId>
        <version>${jline.version}</version>
        <exclusions>
          <!-- Libraries of machine code, for which newer JDKs warn; the terminal is driven by stty instead. -->
          <exclusion>
            <groupId>org.jline</groupId>
            <artifactId>jline-native</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson.core</groupId>
        <artifactId>jackson-core</artifactId>
        <version>${jackson.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>org.junit-pioneer</groupId>
        <artifactId>junit-pioneer</artifactId>
        <version>2.3.0</version>
      </dependency>
      <dependency>
        <groupId>org.ow2.asm</groupId>
        <artifactId>asm-analysis</artifactId>
        <version>${asm.version}</version>
      </dependency>
      <dependency>
        <groupId>junit</groupId>
        <artifactId>junit</artifactId>
        <version>4.13.2</version>
      </dependency>
      <dependency>
        <groupId>org.testng</groupId>
        <artifactId>testng</artifactId>
        <version>7.10.2</version>
      </dependency>
      <dependency>
        <groupId>org.scala-sbt</groupId>
        <artifactId>test-interface</artifactId>
        <version>1.0</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-story-files</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-harness</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-jvm</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-invariants</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-raft-invariants</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-minimizer</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-report</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-aspects</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-akka</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-kafka</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-postgres</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-pekko</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-runner</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-cli</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-junit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-raft-target</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-api</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-system</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-example-protocols</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>net.bytebuddy</groupId>
        <artifactId>byte-buddy-agent</artifactId>
        <version>1.18.17</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <version>1.0.0</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.3.1</version>
        </plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.14.1</version>
          <configuration>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <!-- classfile: Scala's annotations are not on the class path; processing: none is used. -->
              <arg>-Xlint:all,-classfile,-processing,-serial</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.5.4</version>
          <configuration>
            <argLine>@{test.agent} ${heddle.test.jvm}</argLine>
            <groups>${test.tier}</groups>
            <!-- Only failures are printed. All other output is in target/surefire-reports. -->
            <printSummary>false</printSummary>
            <redirectTestOutputToFile>true</redirectTestOutputToFile>
            <trimStackTrace>false</trimStackTrace>
            <environmentVariables>
              <!-- Akka is woven once for the tests of all modules, and again when the aspects change. -->
              <HEDDLE_CACHE>${maven.multiModuleProjectDirectory}/.heddle/woven</HEDDLE_CACHE>
            </environmentVariables>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.4.2</version>
        </plugin>
        <plugin>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.1</version>
        </plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.5.4</version>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.21.0</version>
        </plugin>
        <plugin>
          <groupId>dev.aspectj</groupId>
          <artifactId>aspectj-maven-plugin</artifactId>
          <version>1.14.1</version>
          <dependencies>
            <dependency>
              <groupId>org.aspectj</groupId>
              <artifactId>aspectjtools</artifactId>
              <version>${aspectj.version}</version>
            </dependency>
          </dependencies>
          <!-- javac compiles src/main/java; ajc then compiles src/main/aspect against it. So no Java names an aspect:
               it reaches what aspects add to an object through an interface that they make the object implement. -->
          <configuration>
            <forceAjcCompile>true</forceAjcCompile>
            <complianceLevel>${maven.compiler.release}</complianceLevel>
            <sources><source><basedir>${project.basedir}/src/main/aspect</basedir></source></sources>
            <!-- Nothing is woven here, so no advice matches. -->
            <Xlint>ignore</Xlint>
            <argumentFileDirectory>${project.build.directory}</argumentFileDirectory>
          </configuration>
          <executions>
            <execution>
              <phase>process-classes</phase>
              <goals><goal>compile</goal></goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <!-- mvn -N spotless:apply formats the Java files of all modules. -->
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.11.0</version>
          <configuration>
            <java>
              <includes>
                <include>**/src/**/*.java</include>
              </includes>
              <excludes>
                <exclude>**/target/**</exclude>
                <!-- Tests that other people have written, in their own style. -->
                <exclude>**/existing/ordinary/**</exclude>
              </excludes>
              <eclipse>
                <file>${maven.multiModuleProjectDirectory}/.mvn/format.properties</file>
              </eclipse>
              <importOrder><order>\#,</order></importOrder>
              <trimTrailingWhitespace/>
              <endWithNewline/>
            </java>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.1.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.9.0</version>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>

  <profiles>
    <!-- The long checks: searches, conformance, real systems and nested builds. -->
    <profile>
      <id>checks</id>
      <properties>
        <test.tier>long &amp; !story</test.tier>
      </properties>
      <modules>
        <module>checks/libraries</module>
        <module>checks/databases</module>
        <module>checks/network</module>
        <module>checks/containers</module>
        <module>checks/known-bugs</module>
        <module>checks/stories</module>
        <module>checks/opendaylight</module>
        <module>checks/opendaylight-ownership</module>
        <module>checks/conformance</module>
        <module>checks/benchmarks</module>
        <module>checks/scoreboard</module>
        <module>checks/cluster-defects</module>
      </modules>
    </profile>
    <!-- The quick and the long tests in one build, as in CI. It follows "checks" in order to override its tier. -->
    <profile>
      <id>both-tiers</id>
      <properties>
        <test.tier>!(long &amp; story)</test.tier>
      </properties>
    </profile>
    <!-- The Gradle plugin, which needs a large download. -->
    <profile>
      <id>gradle</id>
      <modules>
        <module>tools/gradle-plugin</module>
        <module>tools/gradle-marker</module>
      </modules>
    </profile>
    <!-- Static analysis of the main code: mvn clean package -Plint -Dmaven.test.skip -->
    <profile>
      <id>lint</id>
      <properties>
        <!-- Only here, because the new warnings of a later JDK must not break a user's build. -->
        <maven.compiler.failOnWarning>true</maven.compiler.failOnWarning>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>-XDcompilePolicy=simple</arg>
                    <arg>--should-stop=ifError=FLOW</arg>
                    <arg>-Xplugin:ErrorProne -XepDisableAllWarnings -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked</arg>
                  </compilerArgs>
                  <annotationProcessorPaths>
                    <path>
                      <!-- The last version that runs on Java 17. -->
                      <groupId>com.google.errorprone</groupId>
                      <artifactId>error_prone_core</artifactId>
                      <version>2.42.0</version>
                    </path>
                    <path>
                      <groupId>com.uber.nullaway</groupId>
                      <artifactId>nullaway</artifactId>
                      <version>0.12.10</version>
                    </path>
                  </annotationProcessorPaths>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Line coverage; see CONTRIBUTING.md. All modules write one file, because tests also run the modules below. -->
    <profile>
      <id>coverage</id>
      <properties>
        <jacoco.destFile>${maven.multiModuleProjectDirectory}/target/jacoco.exec</jacoco.destFile>
        <jacoco.dataFile>${jacoco.destFile}</jacoco.dataFile>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>0.8.16</version>
            <configuration>
              <!-- The weaver is a nested jar there. -->
              <excludes><exclude>META-INF/**</exclude></excludes>
            </configuration>
            <executions>
              <execution>
                <goals><goal>prepare-agent</goal></goals>
                <configuration>
                  <propertyName>test.agent</propertyName>
                  <includes><include>dev.heddle.*</include></includes>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- For tools/release/run: adds licences, sources, Javadoc and the archive. -->
    <profile>
      <id>release</id>
      <modules>
        <module>tools/release</module>
      </modules>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>release</id>
                <phase>prepare-package</phase>
                <goals><goal>run</goal></goals>
                <configuration>
                  <target>
                    <property name="classes" value="${project.build.outputDirectory}"/>
                    <copy file="${maven.multiModuleProjectDirectory}/LICENSE" todir="${classes}/META-INF"/>
                    <!-- AspectJ writes the folder into its classes, and lists them in the file system's order. -->
                    <fail unless="neutralFolder" message="this profile needs a copy of the sources; use tools/release/run"/>
                    <replace dir="${classes}" includes="**/aspects/*.class" encoding="ISO-8859-1"
                             token="${maven.multiModuleProjectDirectory}" value="${neutralFolder}"/>
                    <move todir="${classes}" overwrite="true">
                      <fileset dir="${classes}" includes="META-INF/heddle/*.xml"/>
                      <globmapper from="*" to="*.unsorted"/>
                    </move>
                    <move todir="${classes}">
                      <fileset dir="${classes}" includes="META-INF/heddle/*.unsorted"/>
                      <globmapper from="*.unsorted" to="*"/>
                      <filterchain>
                        <linecontains><contains value="&lt;aspect "/></linecontains>
                        <sortfilter/>
                        <replaceregex byline="false" flags="s" pattern=".+"
                                      replace="&lt;aspectj>&lt;aspects>&#10;\0&lt;/aspects>&lt;/aspectj>"/>
                      </filterchain>
                    </move>
                    <!-- Javadoc's pages depend on the order in which it reads the sources. -->
                    <pathconvert property="sortedSources" pathsep=" ">
                      <sort>
                        <fileset dir="${project.build.sourceDirectory}" erroronmissingdir="false"
                                 includes="**/*.java" excludes="**/internal/**"/>
                      </sort>
                    </pathconvert>
                  </target>
                  <exportAntProperties>true</exportAntProperties>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.3.1</version>
            <executions>
              <execution>
                <goals><goal>jar-no-fork</goal></goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <configuration>
              <skip>${maven.deploy.skip}</skip>
              <doclint>none</doclint>
              <quiet>true</quiet>
              <use>false</use>
              <!-- The index follows the order of the file system even if the sources are sorted. -->
              <noindex>true</noindex>
              <detectOfflineLinks>false</detectOfflineLinks>
              <excludePackageNames>*.internal:*.internal.*</excludePackageNames>
              <additionalOptions>${sortedSources}</additionalOptions>
              <bottom>Heddle ${project.version}</bottom>
              <additionalJOptions>-J-XX:TieredStopAtLevel=1,-J-XX:+UseSerialGC</additionalJOptions>
            </configuration>
            <executions>
              <execution>
                <goals><goal>jar</goal></goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
