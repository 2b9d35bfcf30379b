package dev.heddle.cli.distribution;

import dev.heddle.harness.fuzz.CampaignOptions;
import dev.heddle.harness.fuzz.ExecutionQueue;
import dev.heddle.harness.fuzz.LocalQueue;
import dev.heddle.runner.Share;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.pipeline.FuzzResult;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.search.CampaignSettings;
import dev.heddle.runner.search.Distribution;
import dev.heddle.runner.search.Joining;
import dev.heddle.runner.search.Joining.SharedCampaign;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that divide a campaign among machines. */
public final class DistributionOptions {
    @Option(
            names = "--join",
            paramLabel = "HOST",
            split = ",",
            description = "Share the campaign with the processes that run the same command on these machines, separated"
                    + " by commas. 'kubernetes' finds the other pods of a job. All need the same secret in the"
                    + " environment variable " + Joining.SECRET + ".")
    private List<String> hosts = new ArrayList<>();

    @Option(
            names = "--bind",
            paramLabel = "ADDRESS[:PORT]",
            description = "The address of this machine for --join. '*' stands for any number, as in '10.0.0.*'"
                    + " (default: 127.0.0.1, which other machines cannot reach).")
    private String address = "127.0.0.1";

    @Option(
            names = "--share",
            paramLabel = "K/N",
            description = "Run only the K-th of N parts of the campaign; 'merge' combines the results.")
    private String share;

    @Option(names = "--merged", hidden = true, description = "The results of all parts.")
    private List<Path> merged = new ArrayList<>();

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    /** Part K of N of a campaign: every N-th execution, starting with the K-th (1-based). */
    public record Part(int number, int of) implements Distribution {
        @Override
        public ExecutionQueue queue(CampaignOptions options) {
            return new LocalQueue(options, number - 1, of);
        }

        @Override
        public boolean isPart() {
            return true;
        }

        /** @throws UsageException if the text does not have the form K/N */
        static Part parse(String text) {
            Share share = Share.parse(text);
            return new Part(share.number(), share.of());
        }
    }

    /**
     * Runs a campaign with the configured distribution. Returns the exit code.
     *
     * @param classPath the jars and folders of the user's scenario
     */
    public int run(List<Path> classPath, Consumer<String> notes, ToIntFunction<Distribution> campaign) {
        check();
        if (!hosts.isEmpty()) {
            CampaignSettings settings = CommandSettings.of(command, classPath);
            try (SharedCampaign shared = JoinJar.load().join(hosts, address, settings, notes)) {
                return campaign.applyAsInt(shared);
            }
        } else if (!merged.isEmpty()) {
            return campaign.applyAsInt(MergedParts.read(merged, CommandSettings.of(command, classPath), notes));
        }
        return campaign.applyAsInt(isPart() ? Part.parse(share) : Distribution.NONE);
    }

    private void check() {
        boolean seedGiven = command.findOption("--seed").getValue() != null;
        if (!hosts.isEmpty() && share != null) {
            throw new UsageException("--join and --share cannot be combined; leave one out");
        } else if ((!hosts.isEmpty() || share != null) && !seedGiven) {
            throw new UsageException((share == null ? "--join" : "--share")
                    + " needs --seed, so that all processes run the same campaign; add --seed N");
        }
    }

    /** Returns true if this process runs one part of the campaign ({@code --share}). */
    public boolean isPart() {
        return share != null;
    }

    /** Saves the result of this part. Returns a note for the user. */
    public String savePart(FuzzResult result, List<Path> classPath, RunFiles files) {
        Share part = Share.parse(share);
        PartFile file = new PartFile(part, CommandSettings.arguments(command), CommandSettings.of(command, classPath),
                result.finds().stream().map(find -> find.find().execution()).toList(), result.search().tally());
        return "the result of part " + part.number() + " of " + part.of() + " is in "
                + file.saveIn(files) + "; when all parts have ended, run 'merge' with their folders";
    }
}
