package dev.rappel.engine.value;

import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Declares arguments of which at most one, or exactly one, may be given. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Repeatable(MutuallyExclusive.Several.class)
public @interface MutuallyExclusive {
    /** The argument names, as written in a playbook. */
    String[] value();

    /** Whether exactly one of the arguments is required. */
    boolean required() default false;

    /** The container for repeated annotations. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.TYPE)
    @interface Several {
        MutuallyExclusive[] value();
    }
}
