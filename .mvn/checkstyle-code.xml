<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
    "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- The rules for the product's code. They are apart from the line length, because parsing takes time. -->
<module name="Checker">
  <module name="TreeWalker">
    <module name="DescendantToken">
      <property name="tokens" value="QUESTION"/>
      <property name="limitedTokens" value="QUESTION"/>
      <property name="minimumDepth" value="1"/>
      <property name="maximumNumber" value="0"/>
      <property name="maximumMessage" value="nested ternary; use an if for each reason, or name the inner value"/>
    </module>
    <module name="InnerAssignment"/>
    <module name="NeedBraces"/>
    <module name="OneStatementPerLine"/>
    <module name="SimplifyBooleanExpression"/>
    <module name="UnusedImports"/>
  </module>
</module>
