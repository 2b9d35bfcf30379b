package dev.heddle.runner;

import dev.heddle.harness.coverage.CodeUnderTest;
import dev.heddle.harness.failure.HookError;
import dev.heddle.harness.failure.UncontrolledException;
import dev.heddle.harness.fault.Faults;
import dev.heddle.harness.fuzz.Campaign;
import dev.heddle.harness.fuzz.CampaignOptions;
import dev.heddle.harness.fuzz.CampaignResult;
import dev.heddle.harness.fuzz.Tally;
import dev.heddle.harness.fuzz.WallClock;
import dev.heddle.harness.schedule.Quantity;
import dev.heddle.harness.schedule.ScheduleOrigin;
import dev.heddle.minimizer.MinimizerOptions;
import dev.heddle.minimizer.engine.FreshExecutions;
import dev.heddle.minimizer.explanation.Story;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.verdict.SearchEvidence;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * A search for violations that saves, verifies, minimizes and explains its finds.
 *
 * @param plan the options of the search and of minimizing
 */
public record FuzzRun(RunContext context, ResolvedTarget target, RunFiles files, Plan plan) {
    /** The file name of the page about the whole search. */
    public static final String CAMPAIGN_PAGE = "campaign.html";

    /**
     * The options of a run.
     *
     * @param minimizing the limits of minimizing each find, or null to keep finds as they are
     * @param distribution divides the campaign among processes
     * @param accepted the causes of the finds that are only counted
     */
    public record Plan(
            CampaignOptions campaign, MinimizerOptions minimizing, Distribution distribution, Set<String> accepted) {}

    /** Runs the search to its end. */
    public FuzzResult run() {
        target.source().remark().ifPresent(context.listener()::note);
        CampaignOptions options = plan.campaign();
        Campaign campaign = new Campaign(target::forWorker, options, plan.distribution().queue(options))
                .accepting(plan.accepted()::contains);
        context.control().onStop(campaign::stop);
        CampaignObserver observer = new CampaignObserver(campaign);
        context.listener().debug("a campaign with strategy " + options.strategy().id() + ", "
                + Quantity.of(options.jobs(), "worker") + " and " + options.header());
        CampaignResult own = search(campaign, observer);
        // Analyzing the lines takes a second, and says little about a search that its first find has cut short.
        ReachedCode reached = own.finds().isEmpty() || options.keepGoing() ? observer.reached() : ReachedCode.NONE;
        Tally total =
                context.control().stopRequested() ? own.tally() : plan.distribution().total(own.tally());
        context.listener().debug("the campaign ended: " + own.ending() + ", "
                + Quantity.of(own.tally().executions(), "execution"));
        own.finds().forEach(find -> context.listener().debug(
                "execution " + find.execution() + ": " + FindFiles.summary(find)));
        List<SavedFind> finds = verified(observer.finds.save(own.finds()));
        finds.forEach(context.listener()::found);
        finds = minimized(finds).stream().map(this::explained).toList();
        // Add the head start of any process that began this campaign earlier.
        long nanosToFind = (observer.nanosToFind > 0 ? observer.nanosToFind : own.tally().nanos())
                + Math.max(0, total.nanos() - own.tally().nanos());
        SearchEvidence evidence = new SearchEvidence(target.target(), target.target().invariants(target.invariants()),
                total, new SearchEvidence.Completeness(plan.distribution().isPart(),
                        finds.isEmpty() && !context.control().stopRequested()
                                ? plan.distribution().lostExecutions()
                                : Optional.empty()));
        return new FuzzResult(options, new CampaignResult(own.ending(), own.finds(), total), nanosToFind,
                evidence, finds, pages(finds), plan.accepted(), reached);
    }

    /** Runs the campaign. Its finds are on disk even if it ends with an error. */
    private CampaignResult search(Campaign campaign, CampaignObserver observer) {
        try {
            return campaign.run(observer);
        } catch (Throwable e) {
            observer.finds.save(campaign.finds()).stream().map(SavedFind::schedule).filter(Objects::nonNull)
                    .forEach(file -> context.listener().note("found before the following error: " + file));
            if (e.getCause() instanceof UsageException refused) {
                throw refused;
            } else if (e.getCause() instanceof UncontrolledException rejected) {
                throw rejected;
            } else if (e.getCause() instanceof HookError fault) {
                throw fault;
            }
            throw e;
        }
    }

    private List<SavedFind> verified(List<SavedFind> finds) {
        List<SavedFind> checked = new ArrayList<>();
        for (SavedFind find : finds) {
            if (find.violation() == null || find.schedule() == null || context.control().stopRequested()) {
                checked.add(find);
                continue;
            }
            RunContext.Verified verified = context.verify(find.schedule(), find.find().schedule(),
                    RunFiles.name("unrepeatable", checked.size(), ".schedule"), files, target);
            checked.add(new SavedFind(find.find(), verified.file(), verified.result(), null, Story.NONE));
        }
        return checked;
    }

    private List<SavedFind> minimized(List<SavedFind> finds) {
        if (plan.minimizing() == null) {
            return finds;
        }
        CampaignOptions options = plan.campaign();
        Minimization minimization = new Minimization(context, target, files, new Minimization.Terms(
                Faults.moves(options.settings().faults(), options.settings().weights()),
                FreshExecutions.of(options.strategy(), options.settings(), options.run().limits()),
                plan.minimizing().lookingAfresh()));
        List<SavedFind> minimized = new ArrayList<>(finds);
        for (int number = 0; number < finds.size(); number++) {
            if (finds.get(number).replayable() && !context.control().stopRequested()) {
                minimized.set(number, minimized(finds.get(number), minimization, number));
            }
        }
        return minimized;
    }

    /** Explains a violation as it was found, unless minimizing has explained it. */
    private SavedFind explained(SavedFind find) {
        return find.exit() != ExitCode.VIOLATION || find.shortened()
                ? find
                : find.withStory(context.explain(find.find().schedule(), find.violation(), target));
    }

    /** Minimizes a find. An error leaves the find as it was. */
    private SavedFind minimized(SavedFind find, Minimization minimization, int number) {
        try {
            return find.withMinimized(minimization.run(find.find().schedule(), ScheduleOrigin.FOUND, number));
        } catch (HookError | RuntimeException e) {
            context.listener().note(find.schedule() + " could not be minimized: " + e);
            return find;
        }
    }

    /** Writes a page for each find. Returns the primary find's page, or null. */
    private Path pages(List<SavedFind> finds) {
        SavedFind primary = FuzzResult.primary(finds).orElse(null);
        ReportFile pages =
                new ReportFile(context, target, files, plan.campaign().keepGoing() ? CAMPAIGN_PAGE : null);
        Path report = null;
        for (SavedFind find : finds) {
            if (find.replayable() && !context.control().stopRequested()) {
                Path page = context.unlessStopped(() -> pages.write(
                        page(find, primary), find.find().schedule(), find.schedule(), find.minimized(), find.story()))
                        .orElse(null);
                report = find == primary ? page : report;
            }
        }
        return report;
    }

    /** Returns the name of the page about a saved find. */
    public static String page(SavedFind find, SavedFind primary) {
        return find == primary
                ? ReportFile.NAME
                : find.schedule().getFileName().toString().replaceFirst("\\.schedule$", "") + ".html";
    }

    /** Saves finds and reports progress while a campaign runs. */
    private final class CampaignObserver implements Runnable {
        private final Campaign campaign;
        private final FindFiles finds = new FindFiles(files);
        private final long startNanos = WallClock.nanos();
        private final Optional<CodeUnderTest> code = target.source().factory().code();
        private int branches;
        private long lastGrowth;
        private long nanosToFind;

        CampaignObserver(Campaign campaign) {
            this.campaign = campaign;
        }

        private void sampleBranches() {
            int now = code.map(CodeUnderTest::branches).orElse(0);
            lastGrowth = now > branches ? campaign.tally().executions() : lastGrowth;
            branches = now;
        }

        /** Returns the code that has run. Must be called before any find is replayed. */
        ReachedCode reached() {
            sampleBranches();
            boolean growing = 2 * lastGrowth > campaign.tally().executions();
            return code.map(own -> new ReachedCode(own.sources(), growing, own.executionData(), own.remarks()))
                    .orElse(ReachedCode.NONE);
        }

        long nanos() {
            return WallClock.nanos() - startNanos;
        }

        @Override
        public void run() {
            if (nanosToFind == 0 && !campaign.finds().isEmpty()) {
                nanosToFind = nanos();
            }
            finds.save(campaign.finds());
            sampleBranches();
            Tally counts = campaign.tally();
            List<String> lines = new ArrayList<>(plan.distribution().processes(counts));
            lines.add(String.format(
                    Locale.ROOT, "%s, %.0f s", Quantity.of(counts.executions(), "execution"), nanos() / 1e9));
            context.listener().progress(String.join("\n", lines));
        }
    }
}
