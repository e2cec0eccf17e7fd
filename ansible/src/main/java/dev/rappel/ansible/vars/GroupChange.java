package dev.rappel.ansible.vars;

import dev.rappel.engine.inventory.HostGroup;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A {@code group_by} or {@code add_host} task, and the memberships that it may add, as known before the run. */
public final class GroupChange {
    private final String key;
    private final List<String> playHosts;
    private final Inventory inventory;
    private final Set<Membership> named;
    private final Set<String> unnamedHosts;
    private final Pattern unnamedGroups;
    private final Set<String> changedGroups;
    private final Set<String> changedHosts;

    /**
     * @param key the run-time name of the memberships that the task stores
     * @param playHosts the hosts on which it may store them
     * @param named the possible memberships whose group is known
     * @param unnamedHosts the hosts that may join a group whose name depends on the run
     * @param unnamedGroups matches the names that such a group can have
     */
    public GroupChange(
            String key,
            List<String> playHosts,
            Inventory inventory,
            Collection<Membership> named,
            Collection<String> unnamedHosts,
            Pattern unnamedGroups) {
        this.key = key;
        this.playHosts = List.copyOf(playHosts);
        this.inventory = inventory;
        this.named = new LinkedHashSet<>(named);
        this.named.removeIf(one -> one.existsIn(inventory));
        this.unnamedHosts = new LinkedHashSet<>(unnamedHosts);
        this.unnamedGroups = unnamedGroups;
        this.changedGroups = possible(inventory.groupNames())
                .flatMap(one -> one.changedGroups(inventory))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        this.changedHosts = Stream.concat(this.named.stream().map(Membership::host), unnamedHosts.stream())
                .collect(Collectors.toSet());
    }

    String key() {
        return key;
    }

    public Set<Membership> named() {
        return Collections.unmodifiableSet(named);
    }

    /** Returns the hosts that may join a group whose name depends on the run. */
    public Set<String> unnamedHosts() {
        return Collections.unmodifiableSet(unnamedHosts);
    }

    /** Returns the named memberships, and the unnamed ones that these groups may turn out to be. */
    public Stream<Membership> possible(Collection<String> groups) {
        return Stream.concat(
                named.stream(),
                groups.stream()
                        .filter(this::mayName)
                        .flatMap(group -> unnamedHosts.stream().map(host -> new Membership(host, group))));
    }

    public boolean isPossible(Membership one) {
        return named.contains(one) || (unnamedHosts.contains(one.host()) && mayName(one.group()));
    }

    /** Excludes the inventory's own names. Otherwise a key that is one template would make every play uncertain. */
    private boolean mayName(String group) {
        return !unnamedHosts.isEmpty()
                && unnamedGroups.matcher(group).matches()
                && !group.equals(HostGroup.UNGROUPED)
                && inventory.host(group).isEmpty()
                && inventory
                        .group(group)
                        .map(inventory::hostsOf)
                        .orElse(List.of())
                        .isEmpty();
    }

    Set<String> changedGroups() {
        return changedGroups;
    }

    boolean mayChangeGroup(String group) {
        return changedGroups.contains(group)
                || (!unnamedHosts.isEmpty() && (mayName(group) || group.equals(HostGroup.UNGROUPED)));
    }

    boolean mayChangeHost(String host) {
        return changedHosts.contains(host);
    }

    /** Returns what these tasks have added so far, in order; empty if that is not known yet. */
    public static Optional<List<Membership>> stored(List<GroupChange> changes, NameBindings learned) {
        List<Membership> all = new ArrayList<>();
        for (GroupChange change : changes) {
            for (String host : change.playHosts) {
                NameBindings.Bound bound = learned.ofHost(host).find(change.key);
                if (bound instanceof NameBindings.Unknown) {
                    return Optional.empty();
                } else if (bound instanceof NameBindings.Known(Value value)) {
                    all.addAll(Membership.read(value));
                }
            }
        }
        return Optional.of(all);
    }
}
