/// The public photos of items and licences, which dispatch-service stores.
@NullMarked
package io.yike.store.photos;

import org.jspecify.annotations.NullMarked;
