/** What CloudNativePG does when a permit ends, tried with its real operator. */
package dev.siaga.lab.cloudnativepg;
