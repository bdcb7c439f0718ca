/// Shows which of many pictures match items, and uploads them.
import { html, live, nothing, redraw } from '../../shared/render.js';
import { itemOf, storeState } from '../store-state.js';
import { matchPictures } from './match.js';
import { failureText, isDailyLimit, savePhoto } from './save.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Item} Item */
/** @typedef {{file: File, items: Item[], isSpare: boolean, url?: string, isSaved?: boolean, problem?: string}} Picture */

const MAX_SHOWN = 5;
const PARALLEL_UPLOADS = 3;

export class Batch {
  /** @param {File[]} files */
  constructor(files) {
    /** @type {Picture[]} */
    this.pictures = matchPictures(files, storeState.items ?? []);
    this.storeId = storeState.id;
    this.replaces = false;
    this.isUploading = false;
    this.isStopped = false;
    this.total = 0;
    this.done = 0;
  }

  /** @param {Picture} picture */
  targets({ items }) {
    return items.filter(({ sku }) => this.replaces || !itemOf(sku)?.photoId);
  }

  waiting() {
    return this.pictures.filter(picture => !picture.isSaved && this.targets(picture).length);
  }

  async upload() {
    if (this.isUploading) return;
    const queue = this.waiting();
    Object.assign(this, { isUploading: true, isStopped: false, total: queue.length, done: 0 });
    redraw();
    const work = async () => {
      for (let next = queue.shift(); next && !this.isStopped && this.storeId === storeState.id; next = queue.shift()) {
        try {
          await savePhoto(next.file, this.targets(next));
          Object.assign(next, { isSaved: true, problem: '' });
        } catch (failure) {
          next.problem = failureText(failure);
          this.isStopped ||= isDailyLimit(failure);
        }
        this.done++;
        redraw();
      }
    };
    await Promise.all(Array.from({ length: PARALLEL_UPLOADS }, work));
    this.isUploading = false;
    redraw();
  }

  close() {
    this.isStopped = true;
    for (const { url } of this.pictures) if (url) URL.revokeObjectURL(url);
  }
}

/** @param {Picture} picture */
function pictureRow(picture) {
  const {
    file,
    items: [item, ...others],
    problem,
    isSpare,
  } = picture;
  picture.url ??= URL.createObjectURL(file);
  return html`<li>
    ${problem ? nothing : html`<img class="good" loading="lazy" alt="" src=${picture.url} />`}
    <div class="grow">
      ${item ? `${item.name} ${others.length ? `(+${others.length})` : (item.size ?? '')}` : isSpare ? texts.spare : texts.noMatch}
      <small>${file.name}</small>${problem ? html`<small class="hot">${problem}</small>` : nothing}
    </div>
  </li>`;
}

/**
 * @param {(count: number) => string} title
 * @param {Picture[]} pictures
 */
const pictureList = (title, pictures) =>
  pictures.length
    ? html`<h3>${title(pictures.length)}</h3>
        <ul class="list photo-list">
          ${pictures.slice(0, MAX_SHOWN).map(pictureRow)}
        </ul>
        ${
          pictures.length > MAX_SHOWN
            ? html`<details>
                <summary>${texts.more(pictures.length - MAX_SHOWN)}</summary>
                <ul class="list photo-list">
                  ${pictures.slice(MAX_SHOWN).map(pictureRow)}
                </ul>
              </details>`
            : nothing
        }`
    : nothing;

/** @param {Batch} batch */
export function batchPart(batch) {
  const { pictures, done, total } = batch;
  if (batch.isUploading)
    return html`<p role="status">${texts.progress(done, total)}</p>
      <progress class="photo-progress" aria-label=${texts.title} max=${total} value=${done}></progress>
      <button @click=${() => (batch.isStopped = true)}>${texts.stop}</button>`;
  const saved = pictures.filter(({ isSaved }) => isSaved).length;
  const open = pictures.filter(({ isSaved, problem }) => !isSaved && !problem);
  const withPhoto = open.flatMap(({ items }) => items).filter(({ photoId }) => photoId).length;
  const waiting = batch.waiting().length;
  const toggle = () => {
    batch.replaces = !batch.replaces;
    redraw();
  };
  return html`${saved ? html`<p class="note" role="status">${texts.saved(saved)}</p>` : nothing}
  ${pictureList(
    texts.failed,
    pictures.filter(({ problem }) => problem),
  )}
  ${pictureList(
    texts.matched,
    open.filter(({ items }) => items.length),
  )}
  ${pictureList(
    texts.unused,
    open.filter(({ items }) => !items.length),
  )}
  ${withPhoto ? html`<label class="tick"><input type="checkbox" .checked=${live(batch.replaces)} @change=${toggle} /><span>${texts.replace(withPhoto)}</span></label>` : nothing}
  ${waiting ? html`<button class="go big" @click=${() => batch.upload()}>${texts.upload(waiting)}</button>` : nothing}`;
}
