<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.heddle</groupId>
    <artifactId>heddle-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>heddle-pekko</artifactId>
  <name>Heddle: Pekko</name>
  <description>All that a test of Pekko actors needs. It has no code of its own.</description>

  <dependencies>
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-pekko-aspects</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-junit</artifactId>
    </dependency>
    <!-- The rest is for the tests of the adapter, which run it as users do. -->
    <dependency>
      <groupId>org.aspectj</groupId>
      <artifactId>aspectjrt</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-actor-typed_${scala.binary.version}</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-http_${scala.binary.version}</artifactId>
      <version>1.1.0</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-persistence_${scala.binary.version}</artifactId>
      <version>${pekko.version}</version>
      <scope>provided</scope>
    </dependency>
    <!-- Only to compile against. An old version, so that the adapter uses nothing that newer ones have added. -->
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-persistence-query_${scala.binary.version}</artifactId>
      <version>1.1.5</version>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-cluster-sharding-typed_${scala.binary.version}</artifactId>
      <version>${pekko.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-persistence-typed_${scala.binary.version}</artifactId>
      <version>${pekko.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- An aspect mentions Akka's bridge between futures. -->
    <dependency>
      <groupId>org.scala-lang.modules</groupId>
      <artifactId>scala-java8-compat_${scala.binary.version}</artifactId>
      <version>1.0.0</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit-pioneer</groupId>
      <artifactId>junit-pioneer</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <properties>
    <!-- The tests are those of heddle-akka, so the quick tier repeats only a few. -->
    <test.tier>each-library</test.tier>
    <translated>${project.build.directory}/generated-sources/pekko</translated>
  </properties>

  <build>
    <testSourceDirectory>${translated}/test/java</testSourceDirectory>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <!-- pekko-persistence-query is older than the other modules. -->
            <pekko.fail-mixed-versions>false</pekko.fail-mixed-versions>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <!-- For OwnLibraryTest: the newest Pekko, and the oldest that is supported, on Scala 3. -->
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>newest</id>
            <phase>generate-test-resources</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <skip>${maven.test.skip}</skip>
              <outputDirectory>${project.build.directory}/newest</outputDirectory>
              <includeScope>provided</includeScope>
              <includeGroupIds>org.apache.pekko,com.typesafe,org.scala-lang</includeGroupIds>
              <excludeArtifactIds>pekko-persistence-query_${scala.binary.version}</excludeArtifactIds>
            </configuration>
          </execution>
          <!-- For HookedModulesTest: the oldest version of each module that aspects advise. -->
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
                <artifactItem><groupId>org.apache.pekko</groupId><artifactId>pekko-actor_2.13</artifactId><version>1.0.3</version></artifactItem>
                <artifactItem><groupId>org.apache.pekko</groupId><artifactId>pekko-actor-typed_2.13</artifactId><version>1.0.3</version></artifactItem>
                <artifactItem><groupId>org.apache.pekko</groupId><artifactId>pekko-remote_2.13</artifactId><version>1.0.3</version></artifactItem>
                <artifactItem><groupId>org.apache.pekko</groupId><artifactId>pekko-cluster_2.13</artifactId><version>1.0.3</version></artifactItem>
                <artifactItem><groupId>org.apache.pekko</groupId><artifactId>pekko-coordination_2.13</artifactId><version>1.0.3</version></artifactItem>
                <artifactItem><groupId>org.apache.pekko</groupId><artifactId>pekko-persistence_2.13</artifactId><version>1.0.3</version></artifactItem>
                <artifactItem><groupId>org.apache.pekko</groupId><artifactId>pekko-persistence-typed_2.13</artifactId><version>1.0.3</version></artifactItem>
                <artifactItem><groupId>org.apache.pekko</groupId><artifactId>pekko-stream_2.13</artifactId><version>1.0.3</version></artifactItem>
                <artifactItem><groupId>org.apache.pekko</groupId><artifactId>pekko-protobuf-v3_2.13</artifactId><version>1.0.3</version></artifactItem>
                <artifactItem><groupId>org.apache.pekko</groupId><artifactId>pekko-http-core_2.13</artifactId><version>1.0.1</version></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <id>oldest</id>
            <phase>generate-test-resources</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <skip>${maven.test.skip}</skip>
              <outputDirectory>${project.build.directory}/oldest</outputDirectory>
              <artifactItems>
                <artifactItem>
                  <groupId>org.apache.pekko</groupId>
                  <artifactId>pekko-actor_3</artifactId>
                  <version>1.0.3</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.apache.pekko</groupId>
                  <artifactId>pekko-actor-typed_3</artifactId>
                  <version>1.0.3</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.apache.pekko</groupId>
                  <artifactId>pekko-slf4j_3</artifactId>
                  <version>1.0.3</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.scala-lang</groupId>
                  <artifactId>scala3-library_3</artifactId>
                  <version>3.3.3</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.scala-lang</groupId>
                  <artifactId>scala-library</artifactId>
                  <version>2.13.12</version>
                </artifactItem>
                <artifactItem>
                  <groupId>com.typesafe</groupId>
                  <artifactId>config</artifactId>
                  <version>1.4.3</version>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>translate</id>
            <phase>generate-sources</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <ant antfile="${maven.multiModuleProjectDirectory}/aspects/pekko/translate.xml">
                  <property name="original" location="${project.basedir}/../akka/src"/>
                  <property name="translated" location="${translated}"/>
                  <!-- These tests are about the jars of certain versions, and about JUnit. -->
                  <property name="excluded" value="test/**/loading/** test/**/trial/**"/>
                </ant>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>checks</id>
      <properties>
        <!-- The rest of the quick tests. ".ci/run pekko" runs the long tests. -->
        <test.tier>!long &amp; !each-library</test.tier>
      </properties>
    </profile>
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <!-- A public repository demands a Javadoc jar, even of an artifact without code. -->
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>javadoc</id>
                <goals><goal>jar</goal></goals>
                <configuration><classifier>javadoc</classifier></configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
