/** CloudNativePG as an engine: it is observed through Siaga's fencing agents, and steered through its Cluster resource. */
package dev.siaga.cloudnativepg;
