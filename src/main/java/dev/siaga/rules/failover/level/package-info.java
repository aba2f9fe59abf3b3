/** The alert level: how ready an estate is for the next fault. */
package dev.siaga.rules.failover.level;
