/** What a decision is made from, and what it can be. It holds no rule. */
package dev.siaga.rules.failover.model;
