package dev.synod.cli.prove;

import dev.synod.core.evidence.Evidence;

/** The evidence for one protocol or pattern, and the exit status that follows from it. */
record TargetResult(Evidence evidence, int status) {}
