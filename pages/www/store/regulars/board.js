/// The board's notes about regulars. Only a store that has some loads their code.
import { lazyView } from '../../shared/lazy.js';
import { nothing } from '../../shared/render.js';
import { regularList } from './list.js';

const notes = lazyView(
  () => import('./notes.js'),
  () => /** @type {unknown} */ (nothing),
);

export const boardNotes = () => (regularList().value?.length ? notes(module => module.boardNotes()) : nothing);
