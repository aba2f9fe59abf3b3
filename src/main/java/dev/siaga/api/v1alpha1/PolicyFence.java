package dev.siaga.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;

/** What a survivor waits for, after the holder's key is gone, before it may promote. */
public record PolicyFence(
        @Default("false")
        @JsonPropertyDescription(
                "True when every Patroni member runs with a required watchdog, which resets a frozen machine. The fence grace is then Patroni's ttl. False: it is stopMargin.")
        Boolean watchdogRequired,

        @Default("2s")
        @Size(min = 2, max = 16)
        @Pattern(FailoverPolicySpec.DURATION)
        @JsonPropertyDescription("What an immediate stop of PostgreSQL may take.")
        String stopMargin,

        @JsonPropertyDescription(
                "True makes a synchronous failover wait for the fence too, as an asynchronous one does. Writes then stop for longer, but two cities never accept writes at once, even if commits have stopped waiting unnoticed. Set it alike in all cities.")
        Boolean alwaysWait) {}
