package dev.rappel.cli.architecture;

import java.util.List;
import java.util.Optional;

/**
 * What a value in a method may have been derived from.
 *
 * @param origins bit 0 for message text, bit {@code n + 1} for the method's parameter {@code n}
 * @param lambda the function that the value is, if it is one
 */
record Taint(long origins, Optional<Lambda> lambda) {
    static final Taint NONE = of(0);
    static final Taint MESSAGE = of(1);

    /**
     * @param captured how many of the body's first parameters are bound already
     */
    record Lambda(MessageTextAnalysis.Member body, int captured) {}

    static Taint of(long origins) {
        return new Taint(origins, Optional.empty());
    }

    static Taint parameter(int index) {
        return of(2L << index);
    }

    static Taint union(List<Taint> all) {
        return of(all.stream().reduce(NONE, Taint::or).origins);
    }

    Taint or(Taint other) {
        if (other.equals(NONE) || other.equals(this)) {
            return this;
        }
        return new Taint(origins | other.origins, lambda.or(other::lambda));
    }

    boolean isMessage() {
        return (origins & MESSAGE.origins) != 0;
    }

    /**
     * Translates from a method to its caller: each parameter becomes the argument passed for it.
     */
    Taint given(List<Taint> arguments) {
        long result = origins & MESSAGE.origins;
        for (int i = 0; i < arguments.size(); i++) {
            if ((origins & parameter(i).origins) != 0) {
                result |= arguments.get(i).origins;
            }
        }
        return of(result);
    }
}
