/**
 * Support for ordinary Spring tests of tasks and sagas. Only Spring's TestContext framework loads
 * these classes, so nothing here can take effect in a running application.
 */
@NullMarked
package dev.synod.spring.test;

import org.jspecify.annotations.NullMarked;
