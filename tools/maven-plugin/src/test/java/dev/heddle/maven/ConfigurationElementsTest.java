package dev.heddle.maven;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.apache.maven.model.Plugin;
import org.apache.maven.model.PluginExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.descriptor.MojoDescriptor;
import org.apache.maven.plugin.descriptor.Parameter;
import org.apache.maven.plugin.descriptor.PluginDescriptor;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.junit.jupiter.api.Test;

class ConfigurationElementsTest {
    /** Returns a plugin whose goals have the parameters {@code settings} and {@code schedules}. */
    private static PluginDescriptor goals() throws Exception {
        PluginDescriptor plugin = new PluginDescriptor();
        for (String name : new String[] {"settings", "schedules"}) {
            MojoDescriptor goal = new MojoDescriptor();
            goal.setGoal(name);
            goal.setPluginDescriptor(plugin);
            Parameter parameter = new Parameter();
            parameter.setName(name);
            goal.addParameter(parameter);
            plugin.addMojo(goal);
        }
        return plugin;
    }

    private static Xpp3Dom configuration(String element) {
        Xpp3Dom configuration = new Xpp3Dom("configuration");
        configuration.addChild(new Xpp3Dom(element));
        return configuration;
    }

    @Test
    void anElementThatIsNoParameterIsRefused() {
        Plugin plugin = new Plugin();
        plugin.setConfiguration(configuration("excutions"));
        assertEquals("unknown element <excutions> in the configuration of heddle-maven-plugin; did you mean"
                + " <executions> within <settings>?", refusal(plugin));

        Plugin ofExecution = new Plugin();
        PluginExecution execution = new PluginExecution();
        execution.setConfiguration(configuration("colour"));
        ofExecution.addExecution(execution);
        assertEquals("unknown element <colour> in the configuration of heddle-maven-plugin; mvn heddle:help -Ddetail"
                + " lists all parameters", refusal(ofExecution));
    }

    @Test
    void aSettingWithChildElementsIsRefused() {
        Xpp3Dom bugs = new Xpp3Dom("bugs");
        bugs.addChild(new Xpp3Dom("bug"));
        Xpp3Dom configuration = configuration("settings");
        configuration.getChild("settings").addChild(bugs);
        Plugin plugin = new Plugin();
        plugin.setConfiguration(configuration);
        assertEquals("the setting <bugs> has child elements; separate its values with commas", refusal(plugin));
    }

    private static String refusal(Plugin plugin) {
        return assertThrows(
                MojoExecutionException.class, () -> ConfigurationElements.requireKnown(plugin, goals())).getMessage();
    }

    @Test
    void parametersOfAnyGoalAreAccepted() {
        Plugin plugin = new Plugin();
        plugin.setConfiguration(configuration("schedules"));
        assertDoesNotThrow(() -> ConfigurationElements.requireKnown(plugin, goals()));
    }
}
