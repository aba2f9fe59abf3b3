/** Which city may be primary: by its data, its fence and its members. */
package dev.siaga.rules.failover.eligibility;
