/// The texts of unmet demand, together with the console's.
import { loadTexts } from '../../shared/i18n.js';
import { texts as cityTexts } from '../texts.js';

/** @type {typeof import('./zh.js').default} */
const own = await loadTexts(new URL('en.js', import.meta.url));

export const texts = { ...cityTexts, ...own };
