/** The one interface to the program that runs a city's database. It knows no such program by name. */
package dev.siaga.engine;
