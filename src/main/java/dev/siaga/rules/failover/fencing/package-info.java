/** When a city certainly accepts no writes. */
package dev.siaga.rules.failover.fencing;
