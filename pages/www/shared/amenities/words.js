/// The names of counter services and amenities, by skill.
import { wordsOf } from '../words.js';

/** @type {typeof import('./zh.js').default} */
export const words = await wordsOf(new URL('en.js', import.meta.url));
