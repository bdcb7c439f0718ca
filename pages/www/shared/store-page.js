/// The address of a store's own page.

/** @param {string} storeId */
export const storePage = storeId => `/resident/shop/?store=${storeId}`;
