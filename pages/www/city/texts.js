/// The texts of the map and Needs attention, together with those of the frame.
import { loadTexts } from '../shared/i18n.js';
import { texts as frameTexts } from './frame/texts.js';

/** @type {typeof import('./zh.js').default} */
const own = await loadTexts(new URL('en.js', import.meta.url));

export const texts = { ...frameTexts, ...own };
