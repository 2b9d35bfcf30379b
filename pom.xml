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
    <module>simulator/resolver</module>
    <module>simulator/jvm</module>
    <module>simulator/api</module>
    <module>simulator/scenarios</module>
    <module>aspects/libraries</module>
    <module>aspects/akka</module>
    <module>aspects/pekko</module>
    <module>raft-target</module>
    <module>pipeline/report</module>
    <module>pipeline/stages</module>
    <module>extensions/services/documents</module>
    <module>extensions/services/requests</module>
    <module>extensions/services/trials</module>
    <module>extensions/services/load</module>
    <module>extensions/services/http</module>
    <module>extensions/services/jdbc</module>
    <module>extensions/services/containers</module>
    <module>extensions/services/init</module>
    <module>extensions/existing-tests</module>
    <module>tools/common</module>
    <module>tools/junit</module>
    <module>tools/bundles/akka</module>
    <module>tools/bundles/pekko</module>
    <module>checks/explanation-files</module>
    <module>extensions/services/kafka</module>
    <module>extensions/services/postgres</module>
    <module>examples/protocols</module>
    <module>tools/cli</module>
    <module>tools/maven-plugin</module>
    <module>tools/join</module>
    <module>examples/orders</module>
    <module>examples/typed-bank</module>
    <module>examples/shopping-cart</module>
    <module>examples/cluster</module>
    <module>examples/web-shop</module>
    <module>examples/quotes</module>
    <module>examples/order-service</module>
    <module>examples/pekko-migration/akka-version</module>
    <module>examples/pekko-migration/pekko-version</module>
    <module>examples/existing-tests</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-22T00:00:00Z</project.build.outputTimestamp>

    <akka.version>2.6.21</akka.version>
    <pekko.version>1.7.1</pekko.version>
    <scala.binary.version>2.13</scala.binary.version>
    <aspectj.version>1.9.27</aspectj.version>
    <junit.version>6.1.3</junit.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <picocli.version>4.7.7</picocli.version>
    <jline.version>4.7.1</jline.version>
    <snakeyaml.engine.version>3.2</snakeyaml.engine.version>
    <swagger.parser.version>2.1.49</swagger.parser.version>
    <!-- The version that swagger-parser needs. -->
    <jackson.version>2.23.1</jackson.version>
    <asm.version>9.11.1</asm.version>
    <resolver.version>2.0.27</resolver.version>
    <maven.release>3.10.3</maven.release>
    <archunit.version>1.5.1</archunit.version>
    <!-- The JUnit tags of the tests that run. The profile "checks" runs the others. -->
    <test.tier>!long</test.tier>
    <!-- The profile "not-linux" sets it. -->
    <test.excluded/>
    <!-- The profile "coverage" sets it. -->
    <test.agent/>
    <!-- For the profile "lint". The systems under test disable the warnings: they have bugs on purpose, and saved
         schedules name their lines. -->
    <errorprone.options/>
    <!-- The profile "release" sets it. -->
    <scaladoc.phase>none</scaladoc.phase>
    <!-- Most tests run many classes for a short time, so the optimizing compiler costs more than it gains. A module
         that runs the same code for a minute takes the second value. -->
    <test.compiler>-XX:TieredStopAtLevel=1</test.compiler>
    <test.compiler.optimizing>-XX:MaxInlineLevel=4 -XX:FreqInlineSize=80 -XX:InlineSmallCode=600 -XX:LoopOptsCount=5 -XX:-OmitStackTraceInFastThrow</test.compiler.optimizing>
    <!-- Classes and their code need much room. -->
    <heddle.test.jvm>--sun-misc-unsafe-memory-access=allow -XX:+EnableDynamicAgentLoading -Xshare:auto -XX:+UseSerialGC ${test.compiler} -XX:CompileThresholdScaling=3 -XX:ReservedCodeCacheSize=512m -XX:MetaspaceSize=1g -Xms1200m -Xmn400m</heddle.test.jvm>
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
        <version>0.8.16</version>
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
        <groupId>com.google.code.gson</groupId>
        <artifactId>gson</artifactId>
        <!-- 2.15 rejects a string with half of a surrogate pair, which a program's reply may contain. Its laxer modes
             accept replies that are not JSON. JsonBodiesTest has both cases. -->
        <version>2.14.0</version>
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
        <version>7.13.0</version>
      </dependency>
      <dependency>
        <groupId>org.scala-sbt</groupId>
        <artifactId>test-interface</artifactId>
        <version>1.0</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-explanation-files</artifactId>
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
        <artifactId>heddle-requests</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-system</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-http</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-jdbc</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-akka-aspects</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-pekko-aspects</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-trials</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-load</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-containers</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-init</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-existing-tests</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.heddle</groupId>
        <artifactId>heddle-common</artifactId>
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
        <version>1.18.18</version>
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
      <version>1.0.1</version>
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
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <!-- classfile: Scala's annotations are not on the classpath; processing: none is used. -->
              <arg>-Xlint:all,-classfile,-processing,-serial</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <argLine>@{test.agent} ${heddle.test.jvm}</argLine>
            <groups>${test.tier}</groups>
            <excludedGroups>${test.excluded}</excludedGroups>
            <!-- Only failures are printed. All other output is in target/surefire-reports. -->
            <printSummary>false</printSummary>
            <redirectTestOutputToFile>true</redirectTestOutputToFile>
            <trimStackTrace>false</trimStackTrace>
            <environmentVariables>
              <!-- Akka is woven once for the tests of all modules, and again when the aspects change. -->
              <HEDDLE_CACHE>${maven.multiModuleProjectDirectory}/.heddle/woven</HEDDLE_CACHE>
              <!-- Tests match on whole lines, so output is not wrapped. -->
              <COLUMNS>1000</COLUMNS>
            </environmentVariables>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.2</version>
        </plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.7.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.22.0</version>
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
          <groupId>net.alchim31.maven</groupId>
          <artifactId>scala-maven-plugin</artifactId>
          <version>4.10.2</version>
          <configuration>
            <recompileMode>all</recompileMode>
            <checkMultipleScalaVersions>false</checkMultipleScalaVersions>
            <args><arg>-feature</arg><arg>-deprecation</arg><arg>-Xfatal-warnings</arg></args>
            <jvmArgs><jvmArg>-XX:TieredStopAtLevel=1</jvmArg></jvmArgs>
          </configuration>
          <executions>
            <execution>
              <goals><goal>compile</goal></goals>
            </execution>
            <execution>
              <id>scaladoc</id>
              <phase>${scaladoc.phase}</phase>
              <goals><goal>doc-jar</goal></goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <!-- mvn -N spotless:apply formats the Java files of all modules. -->
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <java>
              <includes>
                <include>**/src/**/*.java</include>
              </includes>
              <excludes>
                <exclude>**/target/**</exclude>
                <!-- Examples of ordinary tests, which keep a style of their own. -->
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
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <inherited>false</inherited>
        <executions>
          <execution>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion><version>3.10</version></requireMavenVersion>
                <requireJavaVersion><version>${maven.compiler.release}</version></requireJavaVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The long checks: searches, conformance, real systems and nested builds. -->
    <profile>
      <id>checks</id>
      <properties>
        <test.tier>long &amp; !slow</test.tier>
      </properties>
      <modules>
        <module>checks/libraries</module>
        <module>checks/databases</module>
        <module>checks/network</module>
        <module>checks/containers</module>
        <module>checks/embedded-servers</module>
        <module>checks/known-bugs</module>
        <module>checks/explanations</module>
        <module>checks/opendaylight</module>
        <module>checks/opendaylight-ownership</module>
        <module>checks/conformance</module>
        <module>checks/benchmarks</module>
        <module>checks/scoreboard</module>
        <module>checks/cluster-defects</module>
        <module>checks/correct-clusters</module>
        <module>checks/pekko-guarantees</module>
        <module>checks/mutants</module>
        <module>checks/consensus</module>
        <module>checks/edits</module>
      </modules>
    </profile>
    <!-- Some tests read /proc, or compare the simulation with the real system, and the simulation follows Linux. -->
    <profile>
      <id>not-linux</id>
      <activation>
        <os><name>!linux</name></os>
      </activation>
      <properties>
        <test.excluded>linux</test.excluded>
      </properties>
    </profile>
    <!-- Ends "mvn verify" with the number of tests that ran. The script that counts them needs bash. -->
    <profile>
      <id>test-count</id>
      <activation>
        <os><family>unix</family></os>
        <property><name>!skipTests</name></property>
      </activation>
      <modules>
        <module>checks/test-count</module>
      </modules>
      <build>
        <plugins>
          <plugin>
            <!-- All modules wait for their parent, so the reports of this build are newer than this file. -->
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>tests-started</id>
                <inherited>false</inherited>
                <phase>verify</phase>
                <goals><goal>run</goal></goals>
                <configuration>
                  <target><touch file="${project.build.directory}/tests-started" mkdirs="true"/></target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- The Gradle plugin, which needs a large download. -->
    <profile>
      <id>gradle</id>
      <modules>
        <module>tools/gradle-plugin</module>
        <module>tools/gradle-marker</module>
      </modules>
    </profile>
    <!-- The sbt plugin and the Scala API, which need Scala's compilers. -->
    <profile>
      <id>sbt</id>
      <modules>
        <module>tools/scala</module>
        <module>tools/sbt-plugin</module>
      </modules>
    </profile>

    <!-- Static analysis: mvn clean package -Plint -DskipTests -->
    <profile>
      <id>lint</id>
      <properties>
        <!-- Only here, because the new warnings of a later JDK must not break a user's build. -->
        <maven.compiler.failOnWarning>true</maven.compiler.failOnWarning>
        <errorprone.checks>
          <!-- These ask for Guava or for Error Prone's annotations, and Heddle depends on neither. -->
          -Xep:DoNotCallSuggester:OFF
          -Xep:ImmutableEnumChecker:OFF
          -Xep:InlineMeSuggester:OFF
          -Xep:StringSplitter:OFF
          <!-- Records carry bytes and stacks as arrays, and such records are not compared. -->
          -Xep:ArrayRecordComponent:OFF
          <!-- Code about clauses names Clause.Type on most lines, where the full name adds nothing. -->
          -Xep:BadImport:OFF
          <!-- Ordinals index arrays in hot code, and rank the constants. -->
          -Xep:EnumOrdinal:OFF
          <!-- The futures are those of callbacks, which report their own results. -->
          -Xep:FutureReturnValueIgnored:OFF
          <!-- A pattern switch is slower in a hot loop, and would be linked on a simulated thread. -->
          -Xep:IfChainToSwitch:OFF
          <!-- A long SQL statement reads better as a named constant. -->
          -Xep:InlineFormatString:OFF
          <!-- Heddle intercepts methods that take a Date. -->
          -Xep:JavaUtilDate:OFF
          <!-- It objects to each method reference to a SortedMap or a SortedSet. -->
          -Xep:JdkObsolete:OFF
          <!-- Durations become doubles to be drawn at random or estimated, which needs no precision. -->
          -Xep:LongDoubleConversion:OFF
          <!-- A comment may explain just one parameter, if a summary would only repeat the name. -->
          -Xep:MissingSummary:OFF
          <!-- It objects to an early "return List.of()", but callers do not change such results. -->
          -Xep:MixedMutabilityReturnType:OFF
          <!-- Equal events, notes and failures are still different occurrences, so identity matters. -->
          -Xep:ReferenceEquality:OFF
        </errorprone.checks>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs combine.children="append">
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>2.54.0</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>0.14.4</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>
                      -Xplugin:ErrorProne ${errorprone.checks} ${errorprone.options}
                      <!-- Generated code is a translation of checked code. -->
                      -XepExcludedPaths:.*/target/generated-sources/.*

                      <!-- NullAway also checks the packages of the API, which are @NullMarked. -->
                      -Xep:NullAway:ERROR
                      -XepOpt:NullAway:AnnotatedPackages=dev.heddle.harness,dev.heddle.minimizer,dev.heddle.runner,dev.heddle.extensions,dev.heddle.frameworks,dev.heddle.system.workload.definitions
                      -XepOpt:NullAway:UnannotatedSubPackages=dev.heddle.extensions.(init|trials.list|trials.data|trials.explanation)
                      -XepOpt:NullAway:CustomContractAnnotations=dev.heddle.harness.support.Contract
                    </arg>
                  </compilerArgs>
                </configuration>
              </execution>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>
                      -Xplugin:ErrorProne ${errorprone.checks} ${errorprone.options} -Xep:NullAway:OFF
                      -XepExcludedPaths:.*/(${unlinted.tests}|target/generated-sources/.*)
                    </arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>properties-maven-plugin</artifactId>
            <version>1.5.0</version>
            <executions>
              <execution>
                <phase>initialize</phase>
                <goals><goal>read-project-properties</goal></goals>
                <configuration>
                  <files><file>${maven.multiModuleProjectDirectory}/.mvn/lint.properties</file></files>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <!-- Runs once for all modules, and also reads the sources that no module compiles. -->
            <artifactId>maven-checkstyle-plugin</artifactId>
            <version>3.6.0</version>
            <inherited>false</inherited>
            <dependencies>
              <dependency>
                <groupId>com.puppycrawl.tools</groupId>
                <artifactId>checkstyle</artifactId>
                <version>14.6.0</version>
              </dependency>
            </dependencies>
            <configuration>
              <sourceDirectories><directory>${project.basedir}</directory></sourceDirectories>
              <includeResources>false</includeResources>
              <includeTestResources>false</includeTestResources>
            </configuration>
            <executions>
              <execution>
                <id>line-length</id>
                <phase>process-sources</phase>
                <goals><goal>check</goal></goals>
                <configuration>
                  <includes>**/*.java,**/*.aj</includes>
                  <excludes>**/target/**,**/runs/**,**/node_modules/**</excludes>
                  <configLocation>.mvn/checkstyle-lines.xml</configLocation>
                </configuration>
              </execution>
              <execution>
                <id>plain-code</id>
                <phase>process-sources</phase>
                <goals><goal>check</goal></goals>
                <configuration>
                  <includes>**/src/main/**/*.java</includes>
                  <!-- Saved schedules name the lines of the systems under test. -->
                  <excludes>**/target/**,**/src/it/**,checks/**,docs/**,examples/**</excludes>
                  <configLocation>.mvn/checkstyle-code.xml</configLocation>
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
      <properties>
        <scaladoc.phase>package</scaladoc.phase>
      </properties>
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
                    <!-- AspectJ writes the directory into its classes, and lists them in the file system's order. -->
                    <fail unless="neutralDirectory" message="this profile needs a copy of the sources; use tools/release/run"/>
                    <replace dir="${classes}" includes="**/aspects/*.class" encoding="ISO-8859-1"
                             token="${maven.multiModuleProjectDirectory}" value="${neutralDirectory}"/>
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
                                 includes="**/*.java" excludes="**/internal/**,dev/heddle/akka/**,dev/heddle/pekko/**"/>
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
            <version>3.5.0</version>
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
              <excludePackageNames>*.internal:*.internal.*:dev.heddle.akka:dev.heddle.akka.*:dev.heddle.pekko:dev.heddle.pekko.*</excludePackageNames>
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
