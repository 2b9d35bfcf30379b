package dev.heddle.maven;

import dev.heddle.harness.schedule.Quantity;
import dev.heddle.report.junit.TestReport;
import dev.heddle.report.junit.TestReport.Case;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;

/**
 * Searches for violations in random executions of scenarios. Violations are saved, minimized and reported. This goal
 * fails the build, unless it can leave that to the goal <code>verify</code>.
 */
@Mojo(name = "fuzz", defaultPhase = LifecyclePhase.INTEGRATION_TEST,
        requiresDependencyResolution = ResolutionScope.TEST, threadSafe = true)
final class FuzzMojo extends HeddleMojo {
    private static final String FRESH = "fresh";
    private static final int FRESH_SEEDS = 1_000_000_000;
    private static final long DEFAULT_EXECUTIONS = 1_000;

    /** The class names of the scenarios, each fuzzed with the same options. */
    @Parameter(property = "heddle.scenarios")
    private List<String> scenarios;

    /** The seed, or <code>fresh</code>. The same seed gives the same executions and the same result. */
    @Parameter(property = "heddle.seed", defaultValue = "1")
    private String seed;

    /** The maximum number of executions (default: 1,000, or no limit if a time is given). */
    @Parameter(property = "heddle.executions")
    private Long executions;

    /** The time limit: <code>30s</code>, <code>5m</code> (default: no limit). */
    @Parameter(property = "heddle.time")
    private String time;

    /** The time limit for minimizing a find: <code>30s</code>, <code>5m</code> (default: no limit). */
    @Parameter(property = "heddle.minimizeTime")
    private String minimizeTime;

    /** The seeded bugs to switch on. */
    @Parameter(property = "heddle.bugs")
    private List<String> bugs;

    /** The number of nodes. */
    @Parameter(property = "heddle.nodes")
    private String nodes;

    /** The network: <code>fifo</code> or <code>udp</code>. */
    @Parameter(property = "heddle.network")
    private String network;

    /** The timing: <code>simulated</code> or <code>asynchronous</code>. */
    @Parameter(property = "heddle.timing")
    private String timing;

    /** The latencies in simulated time: <code>datacenter</code>, <code>wan</code>, <code>lossy</code>, or a range. */
    @Parameter(property = "heddle.latency")
    private String latency;

    /** The time at which the clock begins, such as <code>2028-02-29</code> or <code>2028-02-29T23:59:30Z</code>. */
    @Parameter(property = "heddle.beginsAt")
    private String beginsAt;

    /** The possible faults separated by commas, <code>none</code> or <code>all</code>. */
    @Parameter(property = "heddle.faults")
    private String faults;

    /** The weights of events: <code>command=5,timer=3</code>. */
    @Parameter(property = "heddle.weights")
    private String weights;

    /** The maximum number of commands in an execution. */
    @Parameter(property = "heddle.commands")
    private String commands;

    /** The maximum number of deliveries in an execution. */
    @Parameter(property = "heddle.maxDeliveries")
    private String maxDeliveries;

    /** The virtual time of an execution before its fair end: <code>30s</code>, <code>5m</code>. */
    @Parameter(property = "heddle.virtualTime")
    private String virtualTime;

    /** The scenario's own options, each <code>K</code> or <code>K=V</code>. */
    @Parameter(property = "heddle.targetOptions")
    private List<String> targetOptions;

    /** Ids of the invariants to check (default: all). */
    @Parameter(property = "heddle.invariants")
    private List<String> invariants;

    /** Ids of invariants that are not checked. */
    @Parameter(property = "heddle.skipInvariants")
    private List<String> skipInvariants;

    /** The search strategy. */
    @Parameter(property = "heddle.strategy")
    private String strategy;

    /** The number of workers (default: all cores). It does not change the result. */
    @Parameter(property = "heddle.jobs")
    private String jobs;

    /** Copies finds into the corpus. */
    @Parameter(property = "heddle.keep", defaultValue = "false")
    private boolean keep;

    @Override
    void run() throws IOException, MojoExecutionException, MojoFailureException {
        if (scenarios == null || scenarios.isEmpty()) {
            throw new MojoExecutionException("no scenario is configured; set the class with <scenarios><scenario>"
                    + "com.example.MyScenario</scenario></scenarios> in the plugin's configuration, or with"
                    + " -Dheddle.scenarios=com.example.MyScenario");
        }
        deleteReports(scenarios);
        String seedOfAll = FRESH.equals(seed) ? String.valueOf(new Random().nextInt(FRESH_SEEDS)) : seed;
        List<String> violations = new ArrayList<>();
        Set<String> errors = new LinkedHashSet<>();
        for (String scenario : scenarios) {
            TestReport report = new TestReport(scenario, List.of(fuzz(scenario, seedOfAll)));
            violations.addAll(report(report));
            errors.addAll(report.errors());
        }
        failureFile().add(violations);
        requireNoErrors(errors);
        if (calledDirectly() || !isVerifiedLater()) {
            requireNoViolations(violations);
        }
    }

    /** Returns true if this build is going to run the goal <code>verify</code>. */
    private boolean isVerifiedLater() {
        return isBound(project(), "verify")
                && session().getGoals().stream().anyMatch(List.of("verify", "install", "deploy")::contains);
    }

    private Case fuzz(String scenario, String seedOfAll) throws IOException {
        Long limit = executions == null && time == null ? Long.valueOf(DEFAULT_EXECUTIONS) : executions;
        Options options = new Options("fuzz", scenario)
                .put("--seed", seedOfAll).put("--executions", limit).put("--time", time)
                .put("--minimize-time", minimizeTime)
                .putAll("--bug", bugs).put("--nodes", nodes).put("--network", network).put("--timing", timing)
                .put("--latency", latency).put("--faults", faults).put("--weights", weights).put("--commands", commands)
                .put("--max-deliveries", maxDeliveries).put("--virtual-time", virtualTime).put("--begins-at", beginsAt)
                .putAll("--target-option", targetOptions)
                .putAll("--invariant", invariants).putAll("--skip-invariant", skipInvariants)
                .put("--strategy", strategy).put("--jobs", jobs)
                .put("--out", out()).put("--as-test", corpus()).add(keep ? List.of("--as-test-keep") : List.of());
        String name = "fuzz seed " + seedOfAll
                + (limit == null ? "" : ", " + Quantity.of(limit, "execution"))
                + (time == null ? "" : ", " + time);
        getLog().info("running " + scenario + ", " + name);
        ResultJson json = heddle(options, isShort(limit) ? CommandLine.SHORT_RUN : List.of());
        Case result = json.testCase(name);
        return json.has("report") ? result.shownIn(json.text("report")) : result;
    }

    /** Returns true if a search probably takes seconds. Clusters and HTTP servers have much longer executions. */
    private boolean isShort(Long limit) {
        return limit != null && limit <= DEFAULT_EXECUTIONS && project().getArtifacts().stream()
                .noneMatch(artifact -> artifact.getArtifactId().matches("(akka|pekko)-(remote|http-core)_.*"));
    }
}
