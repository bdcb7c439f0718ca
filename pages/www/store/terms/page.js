/// Two pages of the store's settings: order handling, and licences with services and the delivery area.
import { dialogView } from '../../shared/forms.js';
import { html, icon, nothing } from '../../shared/render.js';
import { editProfile, proposeLicences } from '../profile-edit.js';
import { mustDecideFirst, storeState } from '../store-state.js';
import { termsCards } from './cards.js';
import { handlingCard } from './handling.js';
import { texts } from './texts.js';

/** @param {(editor: import('./cards.js').Editor) => unknown[]} columns */
function editorPage(columns) {
  const store = storeState.profile;
  if (!store) return nothing;
  const isLocked = mustDecideFirst();
  /** @type {import('./cards.js').Editor} */
  const editor = {
    store,
    isLocked,
    edit: change => editProfile(store, change),
    propose: storeState.isOperator ? undefined : licences => proposeLicences(store, licences),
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
