package dev.siaga.rules.failover;

import java.time.Duration;

/**
 * What the rules know of the program that runs the databases.
 *
 * @param name what messages call it
 * @param demotionTimeout how long a clean stop of the primary may take, before a switchover is aborted
 * @param configurationTimeout longer than a change of its configuration takes
 * @param promotionTimeout longer than a usual promotion takes
 */
public record EngineTraits(String name, Duration demotionTimeout, Duration configurationTimeout, Duration promotionTimeout) {}
