/// The texts of the organiser’s pages.
import { loadTexts } from '../../shared/i18n.js';

/** @type {typeof import('./zh.js').default} */
export const texts = await loadTexts(new URL('en.js', import.meta.url));
