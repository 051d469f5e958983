/**
 * Tests of what the projects that use Synod do: they follow the build set-up of the manual, or
 * start on JDK 17. The jars are those of the running build, and nothing is downloaded.
 */
package dev.synod.consumers;
