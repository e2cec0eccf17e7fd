package dev.rappel.engine.text;

import java.util.Locale;

/** Formats quantities for messages. */
public final class QuantityText {
    private QuantityText() {}

    /**
     * Formats an exact size in the largest unit that divides it: {@code 16 MiB}, {@code 1536
     * bytes}.
     */
    public static String bytes(long bytes) {
        if (bytes >= 1L << 30 && bytes % (1L << 30) == 0) {
            return (bytes >> 30) + " GiB";
        } else if (bytes >= 1L << 20 && bytes % (1L << 20) == 0) {
            return (bytes >> 20) + " MiB";
        } else if (bytes >= 1L << 10 && bytes % (1L << 10) == 0) {
            return (bytes >> 10) + " KiB";
        }
        return count(bytes, "byte");
    }

    /** Formats a rounded size: {@code 12 bytes}, {@code 3.4 kB}. */
    public static String size(long bytes) {
        if (bytes < 1000) {
            return bytes == 1 ? "1 byte" : bytes + " bytes";
        }
        String[] units = {"kB", "MB", "GB", "TB"};
        double amount = bytes / 1000.0;
        int unit = 0;
        while (amount >= 999.95 && unit < units.length - 1) {
            amount /= 1000;
            unit++;
        }
        String number = String.format(Locale.ROOT, "%.1f", amount);
        return (number.endsWith(".0") ? number.substring(0, number.length() - 2) : number) + " " + units[unit];
    }

    /** Formats a count with its noun: {@code 1 error}, {@code 3 errors}. */
    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
