/// The store's own tab: licences, services and delivery area.
import { questionPart } from '../../shared/deed.js';
import { html, icon, nothing } from '../../shared/draw.js';
import { editProfile, mustDecideFirst, proposeLicences, shop } from '../shop.js';
import { termsCards } from './cards.js';
import { words } from './words.js';

export function termsPage() {
  if (!shop.profile) return nothing;
  const isLocked = mustDecideFirst();
  const { licences, area } = termsCards({ store: shop.profile, isLocked, edit: editProfile, propose: shop.isOperator ? undefined : proposeLicences });
  return html`<main class="split">
    ${isLocked ? html`<p class="note hot across">${icon('warn')}<span>${words.decideFirst}</span><a href="/city/?view=book&kind=stores&id=${shop.id}">${words.review}</a></p>` : nothing}
    <section class="stack">${licences}</section><section class="stack">${area}</section>
  </main>${questionPart()}`;
}
