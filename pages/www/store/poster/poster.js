/// The store's link, its QR code, and a poster for the door. Printing this page prints only the poster.
import { commonTexts } from '../../shared/i18n.js';
import { addressOf, nameOf } from '../../shared/names.js';
import { html, nothing } from '../../shared/render.js';
import { linkPanel, qrCode, shortLink } from '../../shared/short-link/link.js';
import { loadStyles } from '../../shared/styles.js';
import { storeState } from '../store-state.js';
import { texts } from './texts.js';

await loadStyles(new URL('poster.css', import.meta.url));

export function posterPage() {
  const { id, profile } = storeState;
  if (!profile) return nothing;
  const [path, name] = [shortLink('s', id), nameOf(profile)];
  return html`<main class="split poster-page">
    <section class="card">
      <h2>${texts.title}</h2>
      <p class="soft">${texts.why}</p>
      ${profile.confirmed === false ? html`<p class="note hot">${texts.notYet}</p>` : nothing}${linkPanel(path, name)}
      <button class="go" @click=${() => globalThis.print()}>${texts.print}</button>
    </section>
    <article class="door-poster" aria-label=${texts.poster}>
      <h2>${name}</h2>
      <b>${texts.scan}</b>${qrCode(path, name)}
      <p>${texts.how}</p>
      <small>${addressOf(profile)} · ${commonTexts.yike}<br />${location.host}${path}</small>
    </article>
  </main>`;
}
