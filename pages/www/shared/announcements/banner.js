/// Shows announcements above an app, as plain text with links, until the reader closes them on this device.
import { render } from '../../lib/lit/lit-html.js';
import { language } from '../i18n.js';
import { html, icon } from '../render.js';
import { loadStyles } from '../styles.js';
import { texts } from './texts.js';

/**
 * @typedef {{
 *   announcementId: string,
 *   version: number,
 *   audiences: string[],
 *   texts: {language: string, title: string, text: string}[],
 * }} Announcement
 */

const STORED = 'closed announcements';
const MAX_REMEMBERED = 100;

const styles = loadStyles(new URL('banner.css', import.meta.url));
const container = document.createElement('div');
/** The announcement whose notification opened the page. It is shown even if the reader has closed it. */
let opened = new URLSearchParams(location.search).get('announcement');

/** @returns {string[]} */
const closed = () => JSON.parse(localStorage.getItem(STORED) ?? '[]');
/**
 * An edited announcement is shown again.
 * @param {Announcement} announcement
 */
const keyOf = ({ announcementId, version }) => `${announcementId} ${version}`;

/** Chinese text follows a web address without a space, and a sentence's punctuation is not part of it. */
const WEB_ADDRESS = /(https?:\/\/[\w\-.~:/?#@!$&*+,;=%]*[\w/=-])/;

/** @param {string} text */
const withLinks = text =>
  text
    .split(WEB_ADDRESS)
    .map((part, at) => (at % 2 ? html`<a href=${part} target="_blank" rel="noreferrer">${part}</a>` : part));

/**
 * @param {Announcement} announcement
 * @param {() => void} close
 */
function view({ texts: translations }, close) {
  const wording = translations.find(each => each.language === language) ?? translations[0];
  return html`<aside class="note announcement" aria-label="${texts.announcement}: ${wording?.title}">
    ${icon('bell')}<span lang=${wording?.language ?? language}
      ><b>${wording?.title}</b>${withLinks(wording?.text ?? '')}</span
    >
    <button @click=${close}>${texts.close}</button>
  </aside>`;
}

/** @param {Announcement[]} current */
export async function showAnnouncements(current) {
  await styles;
  const shown = current.filter(each => each.announcementId === opened || !closed().includes(keyOf(each)));
  /** @param {Announcement} announcement */
  const closing = announcement => () => {
    if (announcement.announcementId === opened) opened = null;
    localStorage.setItem(STORED, JSON.stringify([keyOf(announcement), ...closed()].slice(0, MAX_REMEMBERED)));
    showAnnouncements(current);
  };
  if (!container.isConnected) document.body.prepend(container);
  render(
    shown.map(each => view(each, closing(each))),
    container,
  );
}
