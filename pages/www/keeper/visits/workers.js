/// The workers of a service at home, which are its units.
import { ApiError } from '../../shared/api.js';
import { openFormDialog } from '../../shared/forms.js';
import { html, icon, nothing } from '../../shared/render.js';
import { isRunning, runAction } from '../actions.js';
import { refresh } from '../facility.js';
import { texts as keeperTexts } from '../texts.js';
import { addNumberedUnits, saveUnit } from '../units.js';
import { edit } from '../resource-edit.js';
import { askToCopy } from './service.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Unit} Unit */

/**
 * @param {Unit} unit
 * @param {true} [lost] removes the worker although visits need them
 */
const retire = (unit, lost) => saveUnit(unit, { retired: true, lost });

/** @param {Unit} unit */
const remove = unit =>
  runAction(unit.unitId, () =>
    retire(unit).catch(failure => {
      if (!(failure instanceof ApiError) || failure.code !== 'unit_needed') throw failure;
      openFormDialog({
        title: texts.remove,
        text: () => html`<p>${texts.removeMeans}</p>`,
        button: texts.removeNow,
        isDestructive: true,
        run: () => retire(unit, true),
      });
    }),
  );

/** @param {Unit} unit */
const workerRow = unit =>
  html`<li>
    ${icon('user')}<b class="grow">${unit.code}</b>${
      unit.holder
        ? html`<small>${texts.busy}</small>`
        : html`<button class="plain" aria-label=${keeperTexts.takeAwayOne(unit.code)} @click=${() => remove(unit)}>
            ${icon('close')}
          </button>`
    }
  </li>`;

/** @param {import('../../types.js').Resource} service */
export function workersCard(service) {
  const { resourceId, units } = service;
  const workers = units.filter(unit => !unit.retired);
  return html`<section class="card" aria-labelledby="workers">
    <h2 id="workers">${texts.workers}<small>${texts.workersWhy}</small></h2>
    ${workers.length ? nothing : html`<p class="note hot">${icon('warn')}<span>${texts.noWorkers}</span></p>`}
    <ul class="list">
      ${workers.map(workerRow)}
    </ul>
    <button
      ?disabled=${isRunning('worker')}
      @click=${() => runAction('worker', () => addNumberedUnits(resourceId, 1).then(refresh))}
    >
      ${icon('plus')}${texts.addWorker}
    </button>
    ${workers.length === 1 ? html`<button @click=${() => askToCopy(service)}>${icon('copy')}${texts.copy}</button>` : nothing}
  </section>`;
}

/**
 * An unlisted service stays public, with its worker's name and photos, until they are removed.
 * @param {import('../../types.js').Resource} service
 */
export const formerWorkerCard = service =>
  service.retired && service.name !== texts.formerWorker
    ? html`<section class="card warn">
        <h2>${texts.hasLeft}<small>${texts.hasLeftMeans}</small></h2>
        <button
          @click=${() =>
            openFormDialog({
              title: texts.forget,
              button: texts.forget,
              isDestructive: true,
              run: () =>
                edit(service, {
                  name: texts.formerWorker,
                  secondName: '',
                  details: '',
                  secondDetails: '',
                  photoIds: [],
                }),
            })}
        >
          ${texts.forget}
        </button>
      </section>`
    : nothing;
