package dev.heddle.cli.option;

import dev.heddle.runner.UsageException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that divide a campaign among machines. */
public final class DistributionOptions {
    @Option(
            names = "--join",
            paramLabel = "HOST",
            split = ",",
            description = "Share the campaign with the processes that run the same command on these machines, separated"
                    + " by commas. 'kubernetes' finds the other pods of a job.")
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

    /** Part K of N of a campaign: every N-th execution, starting with the K-th (1-based). */
    public record Part(int number, int of) {
        /** @throws UsageException if the text does not have the form K/N */
        static Part parse(String text) {
            String[] parts = text.split("/");
            boolean valid = text.matches("[1-9][0-9]{0,5}/[1-9][0-9]{0,5}");
            if (!valid || Integer.parseInt(parts[0]) > Integer.parseInt(parts[1])) {
                throw new UsageException("--share '" + text + "' must be of the form K/N, from 1/N to N/N, as in 3/20");
            }
            return new Part(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]));
        }
    }

    /**
     * Checks the options.
     *
     * @param seedGiven true if {@code --seed} was given
     */
    public void check(boolean seedGiven) {
        if (!hosts.isEmpty() && share != null) {
            throw new UsageException("--join and --share cannot be combined; leave one out");
        } else if ((!hosts.isEmpty() || share != null) && !seedGiven) {
            throw new UsageException((share == null ? "--join" : "--share")
                    + " needs --seed, so that all processes run the same campaign; add --seed N");
        }
    }

    /** Returns the machines to share the campaign with, or an empty list. */
    public List<String> hosts() {
        return hosts;
    }

    public String address() {
        return address;
    }

    /** Returns the part of the campaign to run, or null for all. */
    public Part part() {
        return share == null ? null : Part.parse(share);
    }

    /** Returns the result files of the parts to merge, or an empty list. */
    public List<Path> merged() {
        return merged;
    }
}
