package dev.rappel.modules.account;

import dev.rappel.engine.module.Effect;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One attribute that an act changes of an existing user, so that its undo restores only that.
 *
 * @param name an option of usermod or chage without its dashes, {@code locked}, or {@code member:GROUP}
 */
public record AttributeChange(String name, String before, String after) implements Effect {
    public static AttributeChange ofSwitch(String name, boolean after) {
        return new AttributeChange(name, Boolean.toString(!after), Boolean.toString(after));
    }

    /** Returns the memberships that begin or end. */
    static Stream<AttributeChange> ofGroups(Set<String> before, Set<String> after) {
        return Stream.concat(before.stream(), after.stream())
                .filter(group -> before.contains(group) != after.contains(group))
                .map(group -> ofSwitch("member:" + group, after.contains(group)));
    }
}
