/** The port through which support for HTTP clients and message brokers joins an application. */
@NullMarked
package dev.synod.junit.spring.hook;

import org.jspecify.annotations.NullMarked;
