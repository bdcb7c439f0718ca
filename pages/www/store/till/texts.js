/// The texts of the pages that keep a store's till and its stock in step.
import { loadTexts } from '../../shared/i18n.js';

/** @type {typeof import('./zh.js').default} */
export const texts = await loadTexts(new URL('en.js', import.meta.url));
