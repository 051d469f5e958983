/**
 * Reads the managed data stores of an OpenTofu or Terraform plan or state. {@code PlanParser}
 * streams the file, {@code Plan} links its resources, and one class per service describes them.
 */
@NullMarked
package dev.synod.review.terraform;

import org.jspecify.annotations.NullMarked;
