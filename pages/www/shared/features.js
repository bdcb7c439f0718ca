// Whether a resource is a market stall, a care slot or a service at home.

/** @typedef {{kind: string, features?: string[], visitMetres?: number, rules?: {visitMetres?: number}} | undefined} MaybeResource */

/** @param {MaybeResource} resource */
export const isStall = resource => resource?.kind === 'items' && Boolean(resource.features?.includes('stall'));

/** @param {MaybeResource} resource */
export const isCareSlot = resource => resource?.kind === 'room' && Boolean(resource.features?.includes('care'));

/** @param {MaybeResource} resource */
export const isHomeService = resource => Boolean((resource?.rules ?? resource)?.visitMetres);
