package dev.rappel.modules.kubelet;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares Kubernetes quantities such as {@code 512Mi} and {@code 100m}. */
final class Quantity {
    private static final Pattern FORM = Pattern.compile("([0-9]+\\.?[0-9]*|\\.[0-9]+)(?:(m)|([kKMGTPE])(i)?)?");

    private Quantity() {}

    /** False if one of them is absent, or has a rare form. */
    static boolean exceeds(String amount, String limit) {
        return parse(amount)
                .flatMap(one -> parse(limit).filter(other -> one.compareTo(other) > 0))
                .isPresent();
    }

    private static Optional<BigDecimal> parse(String text) {
        Matcher parts = FORM.matcher(text.strip());
        if (!parts.matches()) {
            return Optional.empty();
        }
        BigDecimal number = new BigDecimal(parts.group(1));
        if (parts.group(3) == null) {
            return Optional.of(parts.group(2) == null ? number : number.movePointLeft(3));
        }
        int power = "KMGTPE".indexOf(parts.group(3).toUpperCase(Locale.ROOT)) + 1;
        return Optional.of(number.multiply(
                BigDecimal.valueOf(parts.group(4) == null ? 1000 : 1024).pow(power)));
    }
}
