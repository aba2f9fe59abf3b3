/** What follows from a snapshot for statuses, heartbeats, traces and routing. No decision depends on it. */
package dev.siaga.rules.failover.report;
