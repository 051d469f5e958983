/** PostgreSQL on Kubernetes, run by the CloudNativePG operator. */
@NullMarked
package dev.synod.deployment.engine.cloudnativepg;

import org.jspecify.annotations.NullMarked;
