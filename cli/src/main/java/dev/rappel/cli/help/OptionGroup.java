package dev.rappel.cli.help;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The heading under which the help lists an option. On a class, the default for the options that it declares. */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.FIELD})
public @interface OptionGroup {
    Heading value();

    /** The headings, in the order of the help. */
    enum Heading {
        GENERAL("Options"),
        PREVIEW("Preview options"),
        INVENTORY("Inventory options"),
        PLAYBOOK("Playbook options"),
        PACE("Pace options"),
        CONNECTION("Connection options"),
        VAULT("Vault options"),
        FLEET("Fleet options"),
        LAB_CLUSTER("Cluster options"),
        LAB_HOSTS("Host options"),
        OUTPUT("Output options");

        final String title;

        Heading(String title) {
            this.title = title;
        }
    }
}
