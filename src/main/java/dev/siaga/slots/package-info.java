/** Lets logical replication slots follow the primary, through the members' agents. */
package dev.siaga.slots;
