/**
 * Decides which city is primary: pure functions from a snapshot to a decision. Begin with {@code FailoverDecider}. These
 * packages know no Kubernetes, no network, no clock, no thread and no engine by name.
 */
package dev.siaga.rules.failover;
