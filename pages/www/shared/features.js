/// The features that make a room a care slot, and items the stalls of a market.

/** @typedef {{kind: string, features?: string[]} | undefined} Thing */

/** @param {Thing} thing */
export const isStall = thing => thing?.kind === 'items' && Boolean(thing.features?.includes('stall'));

/** @param {Thing} thing */
export const isCareSlot = thing => thing?.kind === 'room' && Boolean(thing.features?.includes('care'));
