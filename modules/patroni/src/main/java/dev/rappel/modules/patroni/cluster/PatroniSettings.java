package dev.rappel.modules.patroni.cluster;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import java.time.Duration;

/** The settings that the guard and the modules share. */
public record PatroniSettings(
        @Doc("How long to wait for a cluster that has no primary, or whose replicas do not all stream, before"
                + " treating that as its state.")
        @DefaultFromVariable("patroni_settle_timeout")
        @DefaultValue("15s")
        @ExampleValue("1m")
        Duration settleTimeout,

        @Doc("How long a replica may take to receive what the primary has written, and still count as caught up.")
        @DefaultFromVariable("patroni_max_lag")
        @DefaultValue("2s")
        @ExampleValue("5s")
        Duration maxLag,

        @Doc("The timeout of a query to the REST API.")
        @DefaultFromVariable("patroni_api_timeout")
        @DefaultValue("5s")
        @ExampleValue("10s")
        Duration apiTimeout,

        @Doc("How long a switchover or a restart may take, until the member streams again.")
        @DefaultFromVariable("patroni_start_deadline")
        @DefaultValue("5m")
        @ExampleValue("30m")
        Duration startDeadline,

        @Doc("Whether to verify the REST API's certificate against the CA in Patroni's configuration.")
        @DefaultFromVariable("patroni_validate_certs")
        @DefaultValue("true")
        @ExampleValue("false")
        boolean validateCerts) {}
