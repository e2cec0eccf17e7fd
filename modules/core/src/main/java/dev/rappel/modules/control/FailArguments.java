package dev.rappel.modules.control;

import dev.rappel.engine.module.FreeForm;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import java.util.Optional;

/** Arguments of {@code fail}, named as in Ansible. */
public record FailArguments(
        @FreeForm
        @Doc("The failure message.")
        @DefaultValue("failed as requested by the playbook")
        @ExampleValue("this playbook is for version 3 only")
        String msg,

        @Doc("The remedy to print below the message. Not in Ansible.") @ExampleValue("upgrade to version 3 first")
        Optional<String> help) {}
