package dev.heddle.frameworks;

import org.testng.annotations.Test;

/** Tests for {@link TestNgTest}. TestNG does not find the dependencies of a method in a nested class. */
public class DependentSteps {
    @Test(groups = "setup")
    public void opens() {}

    @Test(dependsOnGroups = "set.*")
    public void writes() {}

    @Test(dependsOnMethods = "writes")
    public void reads() {
        throw new AssertionError();
    }

    @Test(dependsOnMethods = "reads")
    public void closes() {}

    @Test
    public void other() {}
}
