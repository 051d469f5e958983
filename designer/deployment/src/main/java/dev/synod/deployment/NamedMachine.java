package dev.synod.deployment;

import dev.synod.core.topology.Place;
import dev.synod.design.architecture.Deployment.Role;

/**
 * A machine of a design.
 *
 * @param cluster the folder of the files for it
 * @param name its host name
 */
public record NamedMachine(String cluster, String name, Place place, Role role) {}
