/// The texts about door locks.
import { wordsOf } from '../../shared/words.js';

/** @type {typeof import('./zh.js').default} */
export const words = await wordsOf(new URL('en.js', import.meta.url));
