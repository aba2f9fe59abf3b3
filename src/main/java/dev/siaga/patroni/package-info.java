/** Patroni as an engine: how its members are polled, and how orders reach them. No other package of the operator uses it. */
package dev.siaga.patroni;
