<?xml version="1.0" encoding="UTF-8"?>
<!-- Copies sources for Akka from the directory "original" to "translated", as sources for Pekko. -->
<project default="translate">
  <property name="excluded" value=""/>
  <target name="translate">
    <filterchain id="pekko">
      <tokenfilter>
        <!-- Heddle's own packages. -->
        <replaceregex pattern="(dev\.heddle\.(api\.)?)akka" replace="\1pekko" flags="g"/>
        <!-- The jars of the tests. -->
        <replaceregex pattern="\bakka-(?=[a-z(|])" replace="pekko-" flags="g"/>
        <!-- Keys and addresses. -->
        <replaceregex pattern="\{akka\." replace="{pekko." flags="g"/>
        <replaceregex pattern="\bakka(?= \{|://|\.[a-z.-]+ [={])" replace="pekko" flags="g"/>
        <replaceregex pattern="&quot;akka&quot;" replace="&quot;pekko&quot;" flags="g"/>
        <!-- Packages, also in the names that Scala generates. -->
        <replaceregex pattern="(^|[^\w.{])akka\.(?=\w|\.|&quot;)" replace="\1org.apache.pekko." flags="g"/>
        <replaceregex pattern="([&quot;.])akka\$" replace="\1org$apache$pekko$" flags="g"/>
        <!-- Words in messages. -->
        <replaceregex pattern="\bAkka\b" replace="Pekko" flags="g"/>
      </tokenfilter>
    </filterchain>
    <!-- Files may have been removed. Those that stay keep their time, and are not compiled again. -->
    <delete dir="${translated}" quiet="true"/>
    <copy todir="${translated}" encoding="UTF-8" preservelastmodified="true" includeemptydirs="false">
      <fileset dir="${original}" excludes="${excluded}"/>
      <filtermapper><replacestring from="akka" to="pekko"/></filtermapper>
      <filterchain refid="pekko"/>
    </copy>
  </target>
</project>
