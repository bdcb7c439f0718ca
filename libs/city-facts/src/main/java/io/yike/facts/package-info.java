/// The facts of the city that an installation serves, and the phone number parser. No Spring: the services, the
/// gateway and the command line all use it.
@NullMarked
package io.yike.facts;

import org.jspecify.annotations.NullMarked;
