/// The page of Home's Services tile: services at home, and links to those nearby and to the city's help.
import { html, icon, nothing } from '../../shared/render.js';
import { topDown } from '../../shared/top-down.js';
import { texts as helpTexts } from '../me/texts.js';
import { canBorrow } from '../shared/offered.js';
import { findView } from './find.js';
import { texts } from './texts.js';

const sections = topDown();

/**
 * @param {string} path
 * @param {string} iconName
 * @param {string} name
 * @param {string} detail
 */
const link = (path, iconName, name, detail) =>
  html`<a class="card row" href=${path}
    >${icon(iconName)}<b class="grow">${name}<small>${detail}</small></b
    >${icon('go', 'faint')}</a
  >`;

/** @returns {import('../shared/frame.js').View} */
export const servicesView = () => ({
  title: texts.services,
  back: '/resident/',
  layout: 'snug',
  content: html`${sections(
    () => (canBorrow(['visits']) ? findView('visits').content : nothing),
    () => link('/resident/nearby/', 'pin', helpTexts.services, helpTexts.servicesWhy),
    // Guests cannot open Me.
    () => link('/resident/me/#/help', 'help', helpTexts.help, helpTexts.helpWhy),
  )}`,
});
