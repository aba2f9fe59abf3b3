/** The client of PgBouncer's admin console. */
package dev.siaga.adapter.pgbouncer;
