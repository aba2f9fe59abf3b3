/** The fencing agent as the operator asks it, and as it gets into a Pod. */
package dev.siaga.adapter.agent;
