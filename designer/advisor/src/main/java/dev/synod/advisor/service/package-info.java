/**
 * What providers of managed services refuse, and what they charge for.
 *
 * <p>Each service has a file of data, with the sources of its limits and prices. Its keys are the
 * components of {@link dev.synod.advisor.service.ManagedService}. {@link
 * dev.synod.advisor.service.ManagedServices} lists the files.
 */
@NullMarked
package dev.synod.advisor.service;

import org.jspecify.annotations.NullMarked;
