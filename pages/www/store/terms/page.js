/// Two pages of the store's settings: order handling, and licences with services and the delivery area.
import { dialogView } from '../../shared/forms.js';
import { html, icon, nothing } from '../../shared/render.js';
import { editProfile, mustDecideFirst, proposeLicences, storeState } from '../store-state.js';
import { termsCards } from './cards.js';
import { handlingCard } from './handling.js';
import { texts } from './texts.js';

/** @param {(editor: import('./cards.js').Editor) => unknown[]} columns */
function editorPage(columns) {
  if (!storeState.profile) return nothing;
  const isLocked = mustDecideFirst();
  const editor = {
    store: storeState.profile,
    isLocked,
    edit: editProfile,
    propose: storeState.isOperator ? undefined : proposeLicences,
  };
  return html`<main class="split">
      ${
        isLocked
          ? html`<p class="note hot across">
              ${icon('warn')}<span>${texts.decideFirst}</span
              ><a href="/city/?view=stores&id=${storeState.id}">${texts.review}</a>
            </p>`
          : nothing
      }
      ${columns(editor).map(cards => html`<section class="stack">${cards}</section>`)}
    </main>
    ${dialogView()}`;
}

export const handlingPage = () => editorPage(editor => [handlingCard(editor)]);

export const termsPage = () =>
  editorPage(editor => {
    const { licences, area } = termsCards(editor);
    return [licences, area];
  });
