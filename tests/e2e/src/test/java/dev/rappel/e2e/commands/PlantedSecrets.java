package dev.rappel.e2e.commands;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/** Random values, one for each route by which a secret can enter, and the search for them. */
final class PlantedSecrets {
    private static final String ALPHABET = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
    private static final Pattern PLACEHOLDER = Pattern.compile("<([a-z-]+)>");

    private final Random random;
    private final Map<String, String> byRoute = new TreeMap<>();

    PlantedSecrets(long seed) {
        this.random = new Random(seed);
    }

    String of(String route) {
        return byRoute.computeIfAbsent(
                route,
                _ -> random.ints(24, 0, ALPHABET.length())
                        .mapToObj(i -> ALPHABET.substring(i, i + 1))
                        .collect(Collectors.joining("", "x", "")));
    }

    /** Replaces each {@code <route>} with its value. */
    String fill(String text) {
        return PLACEHOLDER.matcher(text).replaceAll(route -> of(route.group(1)));
    }

    /** Returns the routes whose value is in a text, as it is or in base64 or hexadecimal digits. */
    List<String> foundIn(String text) {
        String joined = text.replaceAll("\\\\n|\\s", "");
        return byRoute.entrySet().stream()
                .filter(route -> forms(route.getValue()).anyMatch(joined::contains))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Within longer text, a value has one of three base64 forms, whose ends depend on its neighbours. */
    private static Stream<String> forms(String value) {
        byte[] bytes = value.getBytes(StandardCharsets.US_ASCII);
        Stream<String> base64 = IntStream.range(0, 3)
                .mapToObj(from -> Base64.getEncoder().encodeToString(Arrays.copyOfRange(bytes, from, from + 21)));
        return Stream.concat(
                Stream.of(
                        value,
                        HexFormat.of().formatHex(bytes),
                        HexFormat.of().withUpperCase().formatHex(bytes)),
                base64);
    }

    /** Encrypts a file as {@code ansible-vault} does. */
    String vault(String text, String password) throws GeneralSecurityException {
        byte[] salt = new byte[32];
        random.nextBytes(salt);
        byte[] keys = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                .generateSecret(new PBEKeySpec(password.toCharArray(), salt, 10_000, 80 * Byte.SIZE))
                .getEncoded();
        Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
        cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(keys, 0, 32, "AES"), new IvParameterSpec(keys, 64, 16));
        int padding = 16 - text.length() % 16;
        byte[] encrypted = cipher.doFinal(
                (text + Character.toString(padding).repeat(padding)).getBytes(StandardCharsets.US_ASCII));
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(keys, 32, 32, "HmacSHA256"));
        HexFormat hex = HexFormat.of();
        String body =
                String.join("\n", hex.formatHex(salt), hex.formatHex(mac.doFinal(encrypted)), hex.formatHex(encrypted));
        return "$ANSIBLE_VAULT;1.1;AES256\n" + hex.formatHex(body.getBytes(StandardCharsets.US_ASCII)) + "\n";
    }
}
