/// Reads the services' OpenAPI documents, and checks requests and responses against them.
@NullMarked
package io.yike.openapi;

import org.jspecify.annotations.NullMarked;
