package dev.rappel.modules.file.path;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Effect;
import java.util.List;
import java.util.Optional;

/**
 * A user or group that an act creates, so that later tasks can plan to give it files.
 *
 * <p>If the host chooses the ID, predictions use a placeholder that no host accepts. It never reaches one, because a
 * run observes again before it acts, and it does not affect approval, because acts are compared by account names.
 *
 * @param id empty if the host chooses it
 */
public record PlannedAccount(Kind kind, String name, Optional<Long> id) implements Effect {
    private static final long FIRST_PLACEHOLDER = 1L << 32;

    /** The database that an account is in. */
    public enum Kind {
        USER,
        GROUP
    }

    /** Returns the obstacle for a task that changes nothing, but whose result would contain a placeholder. */
    public static FileOwnership.Obstacle unknownIds() {
        return new FileOwnership.Obstacle(
                "an earlier task creates the owner or group", "run the earlier tasks first", Change.Lifted.BY_ACTS);
    }

    static boolean isPlaceholder(long id) {
        return id >= FIRST_PLACEHOLDER;
    }

    /** Returns the state with the requested owner and group resolved, if earlier acts create them. */
    static PathState resolve(PathState state, List<Act> earlier) {
        if (hasNamelessOwner(state) || earlier.stream().anyMatch(act -> createsUndescribed(act, state))) {
            return state;
        }
        return state.requesting(
                state.owner()
                        .map(owner -> owner.uid() >= 0
                                ? owner
                                : new PathState.Account(
                                        id(Kind.USER, owner.user(), earlier),
                                        owner.gid(),
                                        owner.user(),
                                        owner.group())),
                state.group()
                        .map(group -> group.gid() >= 0
                                ? group
                                : new PathState.Account(
                                        -1, id(Kind.GROUP, group.group(), earlier), "", group.group())));
    }

    /** A new account may get the ID that the entry already has. */
    private static boolean hasNamelessOwner(PathState state) {
        return state.at()
                .permissions()
                .filter(owned -> owned.user().equals(Long.toString(owned.uid()))
                        || owned.group().equals(Long.toString(owned.gid())))
                .isPresent();
    }

    /** Whether the act may create the path without declaring it, as a home directory is created from a skeleton. */
    private static boolean createsUndescribed(Act act, PathState state) {
        if (act.kind() != Act.Kind.CREATE || !act.place().startsWith("/") || !PathPrediction.mayChangeAnyPath(act)) {
            return false;
        }
        HostPath created = new HostPath(act.place());
        return state.place()
                .filter(path -> path.isIn(created) || (created.isIn(path) && state.at() instanceof PathEntry.Absent))
                .isPresent();
    }

    /** Returns -1 if no act creates the account. */
    private static long id(Kind kind, String name, List<Act> earlier) {
        return earlier.stream()
                .flatMap(act -> act.effects(PlannedAccount.class))
                .filter(account -> account.kind == kind && account.name.equals(name))
                .findFirst()
                .map(account -> account.id.orElse(FIRST_PLACEHOLDER + Integer.toUnsignedLong(name.hashCode())))
                .orElse(-1L);
    }
}
