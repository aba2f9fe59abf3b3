/** How logical replication slots follow the primary. */
package dev.siaga.rules.failover.slots;
