<?xml version="1.0" encoding="UTF-8"?>
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>archive</id>
  <formats><format>tar.gz</format></formats>
  <files>
    <file><source>../heddle</source><outputDirectory>bin</outputDirectory><fileMode>0755</fileMode></file>
    <file><source>../kafka/target/heddle-kafka.jar</source><outputDirectory>lib</outputDirectory></file>
    <file><source>../CHANGELOG.md</source></file>
    <file><source>../LICENSE</source></file>
    <file><source>../NOTICE</source></file>
    <file><source>src/archive/README.txt</source><filtered>true</filtered></file>
  </files>
  <fileSets>
    <fileSet>
      <directory>${jars}</directory>
      <outputDirectory>lib</outputDirectory>
      <includes>
        <include>heddle.jar</include>
        <include>heddle-join.jar</include>
        <include>heddle-api*.jar</include>
      </includes>
    </fileSet>
    <fileSet>
      <directory>${generated}</directory>
      <outputDirectory/>
    </fileSet>
  </fileSets>
</assembly>
