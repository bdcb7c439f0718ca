/// The short link of a store or festival, with its QR code. The gateway's `ShortLinkRoutes` serves both.
import { html } from '../render.js';
import { shareLinkButton } from '../share.js';
import { loadStyles } from '../styles.js';
import { texts } from './texts.js';

await loadStyles(new URL('link.css', import.meta.url));

/**
 * Returns the link's path, which holds the UUID in URL-safe Base64.
 * @param {'s' | 'f' | 'm'} kind a store, a festival or a canteen's menu
 * @param {string} id
 */
export function shortLink(kind, id) {
  const bytes = (id.match(/\w\w/g) ?? []).map(pair => parseInt(pair, 16));
  return `/${kind}/${btoa(String.fromCharCode(...bytes))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '')}`;
}

/**
 * @param {string} path
 * @param {string} name
 */
export const qrCode = (path, name) =>
  html`<img src="${path}/qr.svg" alt=${texts.qrCode(name)} width="640" height="640" />`;

/**
 * Shows the link itself too, because WeChat's browser may allow neither sharing nor copying.
 * @param {string} path
 * @param {string} name
 */
export const linkPanel = (path, name) =>
  globalThis.miniProgram
    ? html`<p>${texts.useMenu}</p>`
    : html`<div class="stack short-link">
        ${qrCode(path, name)}<a href=${path} target="_blank">${location.origin}${path}</a>
        ${shareLinkButton(path, name, 'share' in navigator ? texts.send : texts.copy)}
      </div>`;
