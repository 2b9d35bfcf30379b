package dev.heddle.maven;

import dev.heddle.harness.schedule.Likeness;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.PluginParameterExpressionEvaluator;
import org.apache.maven.plugin.descriptor.MojoDescriptor;
import org.apache.maven.plugin.descriptor.Parameter;
import org.apache.maven.plugin.descriptor.PluginDescriptor;
import org.codehaus.plexus.component.configurator.BasicComponentConfigurator;
import org.codehaus.plexus.component.configurator.ComponentConfigurationException;
import org.codehaus.plexus.component.configurator.expression.ExpressionEvaluator;
import org.codehaus.plexus.configuration.DefaultPlexusConfiguration;
import org.codehaus.plexus.configuration.PlexusConfiguration;

/**
 * Heddle's properties on Maven's command line, such as {@code -Dheddle.executions=5}.
 *
 * @param values the values by the names of their parameters, such as {@code executions}
 */
record GivenProperties(Map<String, String> values) {
    private static final String PREFIX = "heddle.";

    static GivenProperties of(MavenSession session) {
        Map<String, String> values = new TreeMap<>();
        for (String name : session.getUserProperties().stringPropertyNames()) {
            if (name.startsWith(PREFIX)) {
                values.put(name.substring(PREFIX.length()), session.getUserProperties().getProperty(name));
            }
        }
        return new GivenProperties(values);
    }

    /** Returns the names of all parameters that a property can set. */
    static SortedSet<String> parameters(PluginDescriptor plugin) {
        SortedSet<String> names = new TreeSet<>();
        for (MojoDescriptor goal : plugin.getMojos()) {
            for (Parameter parameter : goal.getParameters()) {
                if (("${" + PREFIX + parameter.getName() + "}").equals(parameter.getExpression())) {
                    names.add(parameter.getName());
                }
            }
        }
        return names;
    }

    /** Refuses a property that no goal has. */
    void requireKnown(SortedSet<String> parameters) throws MojoExecutionException {
        for (String name : values.keySet()) {
            if (!parameters.contains(name)) {
                throw new MojoExecutionException("unknown property -D" + PREFIX + name
                        + Likeness.nearest(name, parameters).map(near -> "; did you mean -D" + PREFIX + near + "?")
                                .orElse("; mvn heddle:help -Ddetail lists all"));
            }
        }
    }

    /** Applies these properties to a goal, overriding the POM, which Maven would prefer. */
    void configure(HeddleMojo goal, MavenSession session, MojoExecution execution) throws MojoExecutionException {
        PlexusConfiguration given = new DefaultPlexusConfiguration("configuration");
        execution.getMojoDescriptor().getParameters().stream()
                .map(Parameter::getName)
                .filter(values::containsKey)
                .forEach(name -> given.addChild(name, values.get(name)));
        ExpressionEvaluator evaluator = new PluginParameterExpressionEvaluator(session, execution);
        try {
            new BasicComponentConfigurator()
                    .configureComponent(goal, given, evaluator, execution.getMojoDescriptor().getRealm());
        } catch (ComponentConfigurationException e) {
            throw new MojoExecutionException(e.getMessage(), e);
        }
    }
}
