/** Planned changes of the primary, which lose no acknowledged write. */
package dev.siaga.rules.failover.switchover;
