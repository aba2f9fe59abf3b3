/** What a cloud does for the Nodes of a city: volumes, addresses of load balancers, and collecting logs. */
package dev.siaga.lab.node;
