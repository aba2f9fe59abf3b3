/** Synchronous replication between cities, and the failover that relies on it. */
package dev.siaga.rules.failover.sync;
