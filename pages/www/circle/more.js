/// What is said in parts of a circle's page that come later than the first.
import { wordsOf } from '../shared/words.js';

/** @type {typeof import('./more/zh.js').default} */
export const words = await wordsOf(new URL('more/en.js', import.meta.url));
