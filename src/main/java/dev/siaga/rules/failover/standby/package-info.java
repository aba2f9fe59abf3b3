/** How a city becomes and stays a standby, and when its data may be discarded. */
package dev.siaga.rules.failover.standby;
