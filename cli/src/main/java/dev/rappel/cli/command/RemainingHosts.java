package dev.rappel.cli.command;

import dev.rappel.cli.session.LoadedPlaybooks;
import dev.rappel.cli.session.RunHistory;
import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.pattern.HostLimit;
import dev.rappel.engine.journal.NextCommands;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.syntax.ShellWords;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The hosts on which a run is resumed or undone: those that are still in the inventory, and that {@code -l} selects.
 *
 * @param limit narrows the run's limit if it only excludes hosts, and otherwise replaces it
 * @param inventories replace the run's own, unless there are none
 * @param extra the {@code -e} arguments of this command
 */
record RemainingHosts(Optional<String> limit, List<String> inventories, List<String> extra) {

    /** Returns the hosts of all these runs. */
    static List<String> of(List<RunHistory.Entry> chain) {
        return chain.stream()
                .flatMap(entry -> entry.run().plan().plays().stream())
                .flatMap(play -> play.hosts().stream())
                .distinct()
                .toList();
    }

    static List<String> except(List<String> hosts, Collection<String> others) {
        Set<String> excluded = Set.copyOf(others);
        return hosts.stream().filter(host -> !excluded.contains(host)).toList();
    }

    /** Whether {@code -l} names the hosts to take, instead of those to leave out. */
    boolean replacesLimit() {
        return limit.filter(given -> !HostLimit.onlyExcludes(given)).isPresent();
    }

    /** Returns the limit that follows that of the run. */
    Optional<String> limitAfter(Optional<String> previous) {
        return replacesLimit()
                ? limit
                : limit.map(given -> HostLimit.narrow(previous, given)).or(() -> previous);
    }

    /** Returns the limit that a run had. A file that it names may have been edited or deleted, so the hosts stand for it. */
    static Optional<String> limitOf(List<RunHistory.Entry> chain, Optional<String> saved) {
        List<String> hosts =
                except(of(chain), chain.getLast().run().plan().resumed().leftOut());
        return saved.map(limit -> limit.contains("@") && !hosts.isEmpty() ? String.join(",", hosts) : limit);
    }

    /** Returns those of the hosts that the inventory and the limit admit; all if either could not be read. */
    static List<String> admitted(List<String> hosts, LoadedPlaybooks loaded) {
        Optional<Inventory> inventory = loaded.request().inventory();
        if (inventory.isEmpty()) {
            return hosts;
        }
        Optional<Set<String>> selected = loaded.request()
                .limit()
                .map(parsed -> parsed.pattern().matching(inventory.get(), Optional.empty()).stream()
                        .map(Host::name)
                        .collect(Collectors.toSet()));
        return hosts.stream()
                .filter(host -> inventory.get().host(host).isPresent())
                .filter(host -> selected.map(names -> names.contains(host)).orElse(true))
                .toList();
    }

    /**
     * Whether all the hosts are left out.
     *
     * @throws Failure if nothing shows that this is intended, because the inventory may be the wrong one
     */
    boolean isNoneLeft(List<String> hosts, LoadedPlaybooks loaded, RunHistory.Entry latest) throws Failure {
        if (hosts.isEmpty() || replacesLimit() || !admitted(hosts, loaded).isEmpty()) {
            return false;
        }
        List<String> unexplained = except(
                except(hosts, latest.run().lostHosts()),
                latest.run().plan().resumed().leftOut());
        if (limit.isEmpty() && !unexplained.isEmpty()) {
            throw Failure.of(Failure.Kind.REFUSED, "the inventory has none of the run's hosts")
                    .why("it lacks " + String.join(", ", unexplained) + "; nothing was touched")
                    .help("pass the right inventory with -i; if they are lost for good, add "
                            + ShellWords.join(List.of("-l", HostLimit.excluding(unexplained))));
        }
        return true;
    }

    /**
     * Returns this command again, without the hosts that it cannot reach; nothing if leaving them out would not help.
     *
     * @param hosts those that it could leave out
     * @param options its other options
     */
    List<NextCommand> retry(
            NextCommands commands,
            NextCommand command,
            List<String> options,
            List<String> hosts,
            List<String> unreachable) {
        if (!hosts.containsAll(unreachable)) {
            return List.of();
        }
        List<String> all = new ArrayList<>(options);
        inventories.forEach(inventory -> all.addAll(List.of("-i", inventory)));
        extra.forEach(variable -> all.addAll(List.of("-e", variable)));
        limit.ifPresent(_ -> all.addAll(List.of("-l", HostLimit.narrow(limit, HostLimit.excluding(unreachable)))));
        return List.of(commands.without(command, all, unreachable));
    }

    /** Returns a plan that reads the given inventories, and no pipe that has been replaced. */
    Plan withInputs(Plan plan) {
        PlanRequest request = plan.request();
        return plan.with(request.withInputs(
                inventories.isEmpty() ? request.inventories() : inventories,
                request.extra().stream()
                        .filter(argument -> extra.isEmpty() || !PlanRequest.isPipe(argument))
                        .toList()));
    }
}
