/** What Siaga knows of CloudNativePG: its Cluster resource, and the fencing agent in the Pods of its instances. */
package dev.siaga.adapter.cloudnativepg;
