<?xml version="1.0" encoding="UTF-8"?>
<!-- The addition to the lifecycle in which the goal "test" compiles the tests. -->
<lifecycles>
  <lifecycle>
    <id>heddle</id>
    <phases>
      <phase>
        <id>validate</id>
        <executions>
          <execution>
            <goals>
              <goal>prepare</goal>
            </goals>
          </execution>
        </executions>
      </phase>
    </phases>
  </lifecycle>
</lifecycles>
