package dev.rappel.cli.fleet;

import dev.rappel.cli.help.OptionGroup;
import dev.rappel.cli.help.OptionGroup.Heading;
import dev.rappel.cli.session.PlaybookOptions;
import dev.rappel.engine.fleet.Shard;
import dev.rappel.engine.plan.ClusterSelection;
import dev.rappel.engine.text.Failure;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that divide an inventory into clusters, shared by {@code plan} and {@code run}. */
@OptionGroup(Heading.FLEET)
public final class FleetOptions {
    @Option(
            names = "--each",
            paramLabel = "VARIABLE|GROUP",
            description = "Run the playbooks once per cluster: per value of a host variable, or per child of a group.")
    private @Nullable String each;

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            description = "With --each: only this cluster, as an ordinary plan or run.")
    private @Nullable String cluster;

    @Option(
            names = "--shard",
            paramLabel = "K/N",
            description = "With --each: only the K-th of N stable shares of the clusters.")
    private @Nullable String shard;

    /** Returns the value of {@code --each} if the command works on a fleet, and not on one of its clusters. */
    public Optional<String> fleet() {
        return Optional.ofNullable(each).filter(_ -> cluster == null);
    }

    /** Whether any of the options that select clusters was given. */
    public boolean selectsClusters() {
        return each != null || cluster != null;
    }

    public Optional<Shard> shard() throws Failure {
        return shard == null ? Optional.empty() : Optional.of(Shard.parse(shard));
    }

    /** Returns the options of a command that works on no fleet, restricted to {@code --cluster} if that was given. */
    public PlaybookOptions single(PlaybookOptions options) throws Failure {
        if (shard != null) {
            throw onlyForFleets("--shard");
        } else if (cluster == null) {
            return options;
        } else if (each == null) {
            throw Failure.of(Failure.Kind.USAGE, "--cluster requires --each")
                    .help("add --each with the variable or group that names the clusters");
        }
        return options.forCluster(new ClusterSelection(each, cluster));
    }

    /** Returns the error for an option that a command without a fleet would ignore. */
    public static Failure onlyForFleets(String option) {
        return Failure.of(Failure.Kind.USAGE, option + " applies only to a fleet")
                .help("omit it, or select a fleet with --each and without --cluster");
    }
}
