package dev.rappel.engine.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Operations on immutable lists. */
final class Lists {
    private Lists() {}

    static <T> List<T> append(List<T> list, T element) {
        return concat(list, List.of(element));
    }

    static <T> List<T> concat(List<? extends T> first, List<? extends T> second) {
        List<T> all = new ArrayList<>(first);
        all.addAll(second);
        return Collections.unmodifiableList(all);
    }

    /** Returns every list that lacks one of the elements. */
    static <T> Stream<List<T>> withoutOne(List<T> list) {
        return replacingOne(list, _ -> Stream.of(List.of()));
    }

    /** Returns every list in which one element is replaced by one of its replacements. */
    static <T> Stream<List<T>> replacingOne(List<T> list, Function<T, Stream<List<T>>> replacements) {
        return IntStream.range(0, list.size())
                .boxed()
                .flatMap(i -> replacements
                        .apply(list.get(i))
                        .map(middle -> concat(concat(list.subList(0, i), middle), list.subList(i + 1, list.size()))));
    }
}
