package dev.rappel.ansible.modules.account;

import dev.rappel.engine.value.Doc;
import dev.rappel.modules.account.AttributeChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The arguments of Ansible's {@code user} that set the fields of shadow(5). */
public record PasswordAging(
        @Doc("When the account expires, in seconds since the epoch; negative for never.")
        Optional<Double> expires,

        @Doc("The minimum number of days between password changes.")
        Optional<Integer> passwordExpireMin,

        @Doc("The maximum number of days between password changes.")
        Optional<Integer> passwordExpireMax,

        @Doc("The number of days of warning before the password expires.")
        Optional<Integer> passwordExpireWarn,

        @Doc("The number of days until an expired password disables the account.")
        Optional<Integer> passwordExpireAccountDisable) {
    private static final long SECONDS_PER_DAY = 86_400;

    /**
     * Returns the fields that differ, by the names of their options of {@code chage}.
     *
     * @param current the fields of the user's shadow entry after the password; empty for a new user
     */
    public List<AttributeChange> changes(Optional<String> current) {
        List<String> fields = current.map(text -> List.of(text.split(":", -1))).orElse(List.of());
        List<String> names = List.of("mindays", "maxdays", "warndays", "inactive", "expiredate");
        List<Optional<? extends Number>> wanted = List.of(
                passwordExpireMin,
                passwordExpireMax,
                passwordExpireWarn,
                passwordExpireAccountDisable,
                expires.map(seconds -> seconds < 0 ? -1 : seconds.longValue() / SECONDS_PER_DAY));
        List<AttributeChange> changes = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            String field = i + 1 < fields.size() ? fields.get(i + 1) : "unknown";
            String now = field.isEmpty() ? "-1" : field;
            String name = names.get(i);
            wanted.get(i)
                    .map(Object::toString)
                    .filter(value -> !value.equals(now))
                    .ifPresent(value -> changes.add(new AttributeChange(name, now, value)));
        }
        return changes;
    }
}
