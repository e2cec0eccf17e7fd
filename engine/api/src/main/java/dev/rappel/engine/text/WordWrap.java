package dev.rappel.engine.text;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/** Breaks text into lines. A word that is longer than a line stays whole. */
public final class WordWrap {

    private WordWrap() {}

    /**
     * @param words each with the white space that follows it
     * @param measure returns the width of a text
     */
    public static List<String> lines(List<String> words, int width, ToIntFunction<String> measure) {
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder();
        for (String word : words) {
            if (!line.isEmpty() && measure.applyAsInt(line + word.stripTrailing()) > width) {
                lines.add(line.toString());
                line.setLength(0);
            }
            line.append(word);
        }
        lines.add(line.toString());
        return lines;
    }

    /** Separates plain words by one space, and indents the lines after the first to the width of its prefix. */
    public static List<String> hanging(String prefix, List<String> words, int width) {
        List<String> lines =
                lines(words.stream().map(word -> word + " ").toList(), width - prefix.length(), String::length);
        return IntStream.range(0, lines.size())
                .mapToObj(i -> (i == 0 ? prefix : " ".repeat(prefix.length()))
                        + lines.get(i).stripTrailing())
                .toList();
    }
}
