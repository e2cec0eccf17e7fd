package dev.rappel.modules.etcd;

import dev.rappel.engine.module.RollbackAdvisor;
import dev.rappel.engine.module.RollbackRecipe;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.etcd.change.binary.ArchiveOptions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Suggests how to roll back a playbook that changes the etcd version or adds a member. */
public final class EtcdRollbackAdvisor implements RollbackAdvisor {
    /** The placeholder for the archive of the release that the cluster ran before. */
    public static final String OLD_ARCHIVE = "OLD_ARCHIVE";

    /** The placeholder for the version of that release. */
    public static final String OLD_VERSION = "OLD_VERSION";

    private static final String ARCHIVE = "etcd_archive";
    private static final String TARGET = "etcd_target";

    /** The variables that select the release to install. */
    private static final List<String> RELEASE_VARIABLES =
            List.of(ARCHIVE, ArchiveOptions.DIGEST_VARIABLE, TARGET, "etcd_image", "etcd_image_archive");

    @Override
    public Optional<RollbackRecipe> advise(Set<String> modules, Function<String, Optional<Value>> variables) {
        if (modules.contains("etcd.join")) {
            return Optional.of(new RollbackRecipe(
                    Optional.empty(), List.of(), List.of(), List.of("etcd_remove"), Optional.of("etcd_remove")));
        }
        Function<String, Optional<String>> strings =
                name -> variables.apply(name).flatMap(EtcdRollbackAdvisor::text);
        if (strings.apply("etcd_archives").isPresent()) {
            Optional<RollbackRecipe> multiStep =
                    variables.apply("first").flatMap(step -> toFirstVersion(step, strings));
            if (multiStep.isPresent()) {
                return multiStep;
            }
        }
        return strings.apply("etcd_way_back").flatMap(playbook -> ofStep(playbook, strings));
    }

    /**
     * A multi-step version change is rolled back by the same playbook, targeting the minor version that the first step
     * started from. Within one minor version, the operator must name the previous patch release.
     */
    private static Optional<RollbackRecipe> toFirstVersion(
            Value firstStep, Function<String, Optional<String>> strings) {
        if (!(firstStep instanceof Value.MapValue step)) {
            return Optional.empty();
        }
        Function<String, Optional<String>> field =
                name -> Optional.ofNullable(step.fields().get(name)).flatMap(EtcdRollbackAdvisor::text);
        return field.apply("from").map(minor -> {
            boolean patch = field.apply("to").equals(Optional.of(minor));
            return new RollbackRecipe(
                    Optional.empty(),
                    withoutDigest(TARGET + "=" + (patch ? OLD_VERSION : minor), strings),
                    patch
                            ? List.of(new RollbackRecipe.Input(OLD_VERSION, "the version of " + previousRelease(minor)))
                            : List.of(),
                    List.of(TARGET, ArchiveOptions.DIGEST_VARIABLE),
                    Optional.empty());
        });
    }

    private static String previousRelease(String minor) {
        return "the etcd " + minor + " release that the cluster ran before";
    }

    private static Optional<RollbackRecipe> ofStep(String playbook, Function<String, Optional<String>> strings) {
        Optional<MinorVersion> from = strings.apply("etcd_from").flatMap(MinorVersion::parse);
        Optional<MinorVersion> to = strings.apply("etcd_to").flatMap(MinorVersion::parse);
        if (from.isPresent() && to.isPresent() && from.get().compareTo(to.get()) <= 0) {
            return Optional.of(
                    reinstall(from.equals(to) ? Optional.empty() : Optional.of(playbook), from.get(), strings));
        }
        // A downgrade keeps the previous binaries on the hosts, so its rollback needs no release.
        return Optional.of(
                new RollbackRecipe(Optional.of(playbook), List.of(), List.of(), RELEASE_VARIABLES, Optional.empty()));
    }

    /**
     * An upgrade or patch is rolled back by reinstalling the previous release, which the operator
     * must supply.
     */
    private static RollbackRecipe reinstall(
            Optional<String> playbook, MinorVersion previous, Function<String, Optional<String>> strings) {
        String release = previousRelease(previous.toString());
        // Only a member in a container is given a version instead.
        boolean fromArchive =
                strings.apply(ARCHIVE).isPresent() || strings.apply(TARGET).isEmpty();
        RollbackRecipe.Input input = fromArchive
                ? new RollbackRecipe.Input(OLD_ARCHIVE, "the archive of " + release)
                : new RollbackRecipe.Input(OLD_VERSION, "the version of " + release);
        return new RollbackRecipe(
                playbook,
                withoutDigest((fromArchive ? ARCHIVE : TARGET) + "=" + input.placeholder(), strings),
                List.of(input),
                RELEASE_VARIABLES,
                Optional.empty());
    }

    /** Also clears the digest of the new archive. Dropping it from {@code -e} is not enough: the inventory may set it. */
    private static List<String> withoutDigest(String assignment, Function<String, Optional<String>> strings) {
        return strings.apply(ArchiveOptions.DIGEST_VARIABLE).isPresent()
                ? List.of(assignment, ArchiveOptions.DIGEST_VARIABLE + "=")
                : List.of(assignment);
    }

    private static Optional<String> text(Value value) {
        return value instanceof Value.Scalar scalar && !scalar.written().isEmpty()
                ? Optional.of(scalar.written())
                : Optional.empty();
    }
}
