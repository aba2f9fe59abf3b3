/** Whether a PostgreSQL server listens somewhere, and the little that Siaga does there by SQL. */
package dev.siaga.adapter.postgres;
