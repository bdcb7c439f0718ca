/// One room's or tool's page: its rules, units, blocked days, photos and lock.
import { ApiError, requestWithRetry, now } from '../shared/api.js';
import { calendarCard } from '../shared/calendar-link/card.js';
import { isHomeService } from '../shared/features.js';
import { openFormDialog } from '../shared/forms.js';
import { html, icon, live, nothing } from '../shared/render.js';
import { nameOf } from '../shared/names.js';
import { cameraButton, uploadPhoto, photosOf } from '../shared/photo.js';
import { addDays, startOfDay, commonTexts } from '../shared/i18n.js';
import { isRunning, runAction } from './actions.js';
import { saveOrAsk } from './closure.js';
import { facilityState, refresh } from './facility.js';
import { holderLink } from './holder.js';
import { lockCard } from './lock/lock.js';
import { ratesCard } from './inventory/rates.js';
import { PHOTO_SIZE, withBlackout } from './resource-edit.js';
import { addForm, close, edit, editing, fail, field, fieldReader, openAddForm } from './resource-forms.js';
import { rulesForm } from './resource-rules.js';
import { spanText } from './times.js';
import { texts as ruleTexts } from './rules/texts.js';
import { texts } from './texts.js';
import { saveUnit } from './units.js';
import { workingHoursCard } from './visits/hours.js';
import { formerWorkerCard, workersCard } from './visits/workers.js';

/** @typedef {import('../types.js').Resource} Resource */
/** @typedef {import('../types.js').Unit} Unit */

const CONDITIONS = /** @type {const} */ (['good', 'worn', 'damaged']);
const MAX_PHOTOS = 10;

/**
 * @param {SubmitEvent} event
 * @param {Resource} resource
 */
function addUnit(event, resource) {
  const text = fieldReader(event);
  runAction(
    'unit',
    async () => {
      await requestWithRetry('POST', `/v1/resources/${resource.resourceId}/units`, { code: text('code') });
      close();
      await refresh();
    },
    fail,
  );
}

/**
 * @param {SubmitEvent} event
 * @param {Resource} resource
 */
function addBlackout(event, resource) {
  const text = fieldReader(event);
  const window = {
    start: new Date(startOfDay(text('from'))).toISOString(),
    end: new Date(startOfDay(addDays(text('until'), 1))).toISOString(),
  };
  runAction(
    resource.resourceId,
    async () => {
      await saveOrAsk(cancelsAtMost =>
        edit(resource, { blackouts: withBlackout(resource.blackouts, window) }, cancelsAtMost),
      );
      close();
    },
    fail,
  );
}

/**
 * The photos that residents see.
 * @param {Resource} resource
 */
function photosCard(resource) {
  const ids = resource.photoIds ?? [];
  const isBusy = isRunning(resource.resourceId);
  return html`<section class="card" aria-labelledby="photos">
    <h2 id="photos">${texts.photos}<small>${texts.photosWhy}</small></h2>
    ${ids.length ? html`<div class="row wrap photos">${photosOf(ids, nameOf(resource))}</div>` : nothing}
    <div class="pair">
      ${
        ids.length < MAX_PHOTOS
          ? cameraButton(
              isBusy ? commonTexts.sending : texts.addPhoto,
              photo =>
                runAction(
                  resource.resourceId,
                  async () => edit(resource, { photoIds: [...ids, await uploadPhoto(photo)] }),
                  fail,
                ),
              '',
              PHOTO_SIZE,
            )
          : nothing
      }
      ${
        ids.length
          ? html`<button
              ?disabled=${isBusy}
              @click=${() => runAction(resource.resourceId, () => edit(resource, { photoIds: ids.slice(0, -1) }), fail)}
            >
              ${texts.dropPhoto}
            </button>`
          : nothing
      }
    </div>
  </section>`;
}

/**
 * Saves a change. If bookings need a unit that is to be retired, asks whether it is lost.
 * @type {typeof saveUnit}
 */
const editUnit = (unit, change) =>
  runAction(unit.unitId, () =>
    saveUnit(unit, change).catch(failure => {
      if (!(failure instanceof ApiError) || failure.code !== 'unit_needed') throw failure;
      openFormDialog({
        title: ruleTexts.lost(unit.code),
        text: () => html`<p>${ruleTexts.lostMeans}</p>`,
        button: ruleTexts.retire,
        isDestructive: true,
        run: () => saveUnit(unit, { retired: true, lost: true }),
      });
    }),
  );

/** @param {Unit} unit */
function unitRow(unit) {
  const { holder, status } = unit;
  return html`<li class=${unit.retired ? 'over' : ''}>
    <span class="grow"
      ><b>${unit.code}</b>${
        unit.retired
          ? html`<small>${status === 'lost' ? texts.isLost : texts.takenAway}</small>`
          : holder
            ? html`<small>${holderLink(unit)}</small>`
            : nothing
      }</span
    >
    ${
      unit.retired
        ? html`<button @click=${() => editUnit(unit, { retired: false })}>${texts.bringBack}</button>`
        : html` <select
              aria-label=${texts.conditionOf(unit.code)}
              ?disabled=${isRunning(unit.unitId)}
              @change=${(/** @type {Event & {target: HTMLSelectElement}} */ event) =>
                editUnit(unit, { condition: /** @type {Unit['condition']} */ (event.target.value) })}
            >
              ${CONDITIONS.map(
                each =>
                  html`<option value=${each} .selected=${live(unit.condition === each)}>
                    ${texts.conditions[each]}
                  </option>`,
              )}
            </select>
            <button
              class="plain"
              aria-label=${texts.takeAwayOne(unit.code)}
              @click=${() => editUnit(unit, { retired: true })}
            >
              ${icon('close')}
            </button>`
    }
  </li>`;
}

/** @param {Resource} resource */
export function resourcePage(resource) {
  const isRoom = resource.kind === 'room';
  const upcomingBlackouts = resource.blackouts.filter(each => Date.parse(each.end) > now());
  return html`<main class="split">
      ${rulesForm(resource)}
      <section class="stack">
        ${
          isRoom
            ? nothing
            : isHomeService(resource)
              ? html`${formerWorkerCard(resource)}${workersCard(resource)}${workingHoursCard(resource)}`
              : html`<section class="card" aria-labelledby="units">
                  <h2 id="units">${texts.single}<small>${texts.singleWhy}</small></h2>
                  ${resource.units.some(unit => !unit.retired && unit.condition !== 'damaged') ? nothing : html`<p class="note hot">${icon('warn')}<span>${texts.noUnits}</span></p>`}
                  <ul class="list">
                    ${resource.units.map(unitRow)}
                  </ul>
                  <button @click=${() => openAddForm('unit')}>${icon('plus')}${texts.addOne}</button>
                </section>`
        }
        <section class="card" aria-labelledby="days">
          <h2 id="days">${texts.notThen}</h2>
          ${
            upcomingBlackouts.length
              ? html`<ul class="list">
                  ${upcomingBlackouts.map(
                    each =>
                      html`<li>
                        <span class="grow">${spanText(each)}</span
                        ><button
                          class="plain"
                          @click=${() =>
                            runAction(
                              resource.resourceId,
                              () => edit(resource, { blackouts: resource.blackouts.filter(other => other !== each) }),
                              fail,
                            )}
                        >
                          ${texts.openAgain}
                        </button>
                      </li>`,
                  )}
                </ul>`
              : nothing
          }
          <button @click=${() => openAddForm('days')}>${icon('plus')}${texts.addDays}</button>
        </section>
        ${ratesCard(resource)} ${photosCard(resource)}
        <details
          ?open=${resource.retired || facilityState.unsent.some(code => code.resourceId === resource.resourceId)}
        >
          <summary>${texts.moreSettings}</summary>
          <div class="stack">
            ${isHomeService(resource) ? nothing : lockCard(resource, edit)}
            ${facilityState.isOperator ? nothing : calendarCard(resource.resourceId)}
            <section class="card">
              <h2>${resource.retired ? texts.isRetired : texts.retire}<small>${texts.bookingsStay}</small></h2>
              <button
                @click=${() => runAction(resource.resourceId, () => saveOrAsk(cancelsAtMost => edit(resource, { retired: !resource.retired }, cancelsAtMost), ruleTexts.unlist), fail)}
              >
                ${resource.retired ? texts.lendAgain : texts.lendNoMore}
              </button>
            </section>
          </div>
        </details>
      </section>
    </main>
    ${
      editing.adding === 'unit'
        ? addForm(
            texts.addOne,
            event => addUnit(event, resource),
            field(texts.unitCode, 'code', '', { type: 'text', isNeeded: true }),
            texts.add,
          )
        : nothing
    }
    ${
      editing.adding === 'days'
        ? addForm(
            texts.notThen,
            event => addBlackout(event, resource),
            html`<div class="pair">
              ${field(texts.firstDay, 'from', '', { type: 'date', isNeeded: true })}${field(
                texts.lastDay,
                'until',
                '',
                { type: 'date', isNeeded: true },
              )}
            </div>`,
            commonTexts.save,
          )
        : nothing
    }`;
}
