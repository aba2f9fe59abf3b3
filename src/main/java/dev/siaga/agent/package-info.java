/** The fencing agent: a sidecar in the Pod of each instance of CloudNativePG. It stops a primary whose city has no permit, and reports the instance to the operator. */
package dev.siaga.agent;
