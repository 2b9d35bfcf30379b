<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
    "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- The rule for all sources. The formatter wraps neither comments, strings nor aspects. -->
<module name="Checker">
  <module name="LineLength">
    <property name="max" value="120"/>
  </module>
</module>
