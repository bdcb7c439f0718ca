/// The texts of group buying, for residents and stores.
import { wordsOf } from '../words.js';

/** @type {typeof import('./zh.js').default} */
export const words = await wordsOf(new URL('en.js', import.meta.url));
