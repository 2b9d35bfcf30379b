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

  <artifactId>heddle</artifactId>
  <packaging>pom</packaging>
  <name>Heddle: the archive</name>
  <description>The command line with its completions, licences and bill of materials.</description>

  <properties>
    <jars>${project.basedir}/../cli/target</jars>
    <generated>${project.build.directory}/generated</generated>
  </properties>

  <!-- The contents of the archive's jars, from which the bill of materials is made. -->
  <dependencies>
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-join</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-kafka</artifactId>
      <exclusions>
        <exclusion><groupId>org.junit.jupiter</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- The rest is nested or relocated, so the POMs of the modules above do not pass it on. -->
    <dependency>
      <groupId>dev.heddle</groupId>
      <artifactId>heddle-raft-invariants</artifactId>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-cluster-typed_${scala.binary.version}</artifactId>
      <version>${akka.version}</version>
      <exclusions>
        <exclusion><groupId>org.lmdbjava</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>*</groupId><artifactId>akka-pki_${scala.binary.version}</artifactId></exclusion>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>scala-parser-combinators_${scala.binary.version}</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.aspectj</groupId>
      <artifactId>aspectjrt</artifactId>
    </dependency>
    <dependency>
      <groupId>org.aspectj</groupId>
      <artifactId>aspectjweaver</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jacoco</groupId>
      <artifactId>org.jacoco.core</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.maven.resolver</groupId>
      <artifactId>maven-resolver-supplier-mvn3</artifactId>
      <version>${resolver.version}</version>
      <exclusions>
        <exclusion><groupId>org.eclipse.sisu</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.ow2.asm</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.maven</groupId>
      <artifactId>maven-settings-builder</artifactId>
      <version>${maven.release}</version>
      <exclusions>
        <exclusion><groupId>org.eclipse.sisu</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.maven</groupId>
      <artifactId>maven-core</artifactId>
      <version>${maven.release}</version>
      <exclusions>
        <exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.swagger.parser.v3</groupId>
      <artifactId>swagger-parser</artifactId>
      <version>${swagger.parser.version}</version>
      <exclusions>
        <exclusion><groupId>io.swagger</groupId><artifactId>swagger-compat-spec-parser</artifactId></exclusion>
        <exclusion><groupId>com.google.guava</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>jakarta.xml.bind</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>jakarta.validation</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.snakeyaml</groupId>
      <artifactId>snakeyaml-engine</artifactId>
      <version>${snakeyaml.engine.version}</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <version>${slf4j.version}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <phase>generate-resources</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <!-- CycloneDX guesses four clauses if a POM says only "BSD". JLine and sbt's interface have three. -->
                <replace file="${generated}/bom.json" encoding="UTF-8" token="BSD-4-Clause" value="BSD-3-Clause"/>
                <mkdir dir="${generated}/completions"/>
                <java jar="${jars}/heddle.jar" fork="true" failonerror="true" logError="true"
                      output="${generated}/completions/heddle">
                  <arg value="completion"/>
                </java>
                <patternset id="notices" excludes="**/*.class"
                            includes="**/*LICENSE* **/*NOTICE* THIRD-PARTY.txt META-INF/licenses/*"/>
                <unzip src="${jars}/heddle.jar" dest="${generated}/third-party/heddle">
                  <patternset refid="notices"/>
                </unzip>
                <unzip src="${jars}/heddle-join.jar" dest="${generated}/third-party/heddle-join">
                  <patternset refid="notices"/>
                </unzip>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <version>2.9.3</version>
        <configuration>
          <projectType>application</projectType>
          <includeProvidedScope>false</includeProvidedScope>
          <outputFormat>json</outputFormat>
          <outputDirectory>${generated}</outputDirectory>
        </configuration>
        <executions>
          <execution>
            <phase>generate-sources</phase>
            <goals><goal>makeBom</goal></goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId>
        <version>3.8.0</version>
        <configuration>
          <descriptors><descriptor>src/archive/assembly.xml</descriptor></descriptors>
          <appendAssemblyId>false</appendAssemblyId>
        </configuration>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>single</goal></goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
