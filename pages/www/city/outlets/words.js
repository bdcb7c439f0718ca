/// What is said of outlets and their registers.
import { wordsOf } from '../../shared/words.js';

/** @type {typeof import('./zh.js').default} */
export const words = await wordsOf(new URL('en.js', import.meta.url));
