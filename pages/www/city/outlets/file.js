/// The card that offers the import of a file of places.
import { html } from '../../shared/render.js';
import { ImportSheet, fileButton } from '../../shared/import/sheet.js';
import { kindName } from '../../shared/rules.js';
import { texts } from './texts.js';

const FORMATS = {
  kind: kindName,
  kinds: (/** @type {string} */ codes) => codes.split(',').map(kindName).join(texts.comma),
};

/**
 * @template {import('../../shared/import/sheet.js').Read} Result
 * @param {import('../../shared/import/sheet.js').Summary<Result> &
 *   Pick<import('../../shared/import/sheet.js').Requests<Result>, 'name' | 'send'> &
 *   {title: string, otherSource?: (open: (file: File) => void) => unknown}} kind `otherSource` offers a file in WGS 84
 * @returns {(onImported: (result: Result) => unknown) => import('../../shared/render.js').Template}
 */
export function importCard(kind) {
  /** @type {ImportSheet<Result> | undefined} */
  let sheet;
  return onImported => {
    const list = { ...kind, service: 'city-service', problems: texts.files, formats: () => FORMATS, onImported };
    return html`<section class="card" aria-label=${kind.title}>
      <h2>${kind.title}</h2>
      <p class="soft">${kind.columns}</p>
      <div class="row wrap">
        ${fileButton(texts.chooseFile, file => (sheet = new ImportSheet(list, file)), '', ',.geojson,.json')}
        ${kind.otherSource?.(file => (sheet = new ImportSheet(list, file, { datum: 'wgs84' })))}
      </div>
      ${sheet?.view()}
    </section>`;
  };
}
