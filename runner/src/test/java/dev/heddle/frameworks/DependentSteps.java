package dev.heddle.frameworks;

import static org.testng.Assert.fail;

import org.testng.annotations.Test;

/** Tests for {@link TestNgTest}. TestNG does not find the dependencies of a method in a nested class. */
public class DependentSteps {
    @Test(groups = "setup")
    public void opens() {}

    @Test(dependsOnGroups = "set.*")
    public void writes() {}

    @Test(dependsOnMethods = "writes")
    public void reads() {
        fail();
    }

    @Test(dependsOnMethods = "reads")
    public void closes() {}

    @Test
    public void other() {}
}
