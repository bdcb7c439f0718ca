/// The texts of the store’s pickup points.
import { loadTexts } from '../../shared/i18n.js';

/** @type {typeof import('./zh.js').default} */
export const texts = await loadTexts(new URL('en.js', import.meta.url));
