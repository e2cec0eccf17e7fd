package dev.rappel.engine.value;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks values of an Ansible module's argument that are safe, but that Rappel has not implemented. ansible-core executes
 * a task that is known to have one. The module must still reject them, because a value may be known too late for that.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface UnimplementedValues {
    /** A regular expression for the whole value. A boolean is {@code true} or {@code false}. */
    String value();

    /** Whether the argument selects what the task changes, so that a plan without it would be about something else. */
    boolean selectsTarget() default false;
}
