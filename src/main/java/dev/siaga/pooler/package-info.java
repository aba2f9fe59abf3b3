/** Pauses the city's PgBouncers during a switchover, and reconnects them when the primary changes. */
package dev.siaga.pooler;
