/// The less common rules of a room or tool: arrival, cleaning, refund tiers, and a share for a group.
import { groupFields } from '../../shared/care/groups.js';
import { folded, formField } from '../../shared/forms.js';
import { getJson, pageOf } from '../../shared/lists.js';
import { polled } from '../../shared/polling.js';
import { html, nothing, repeat } from '../../shared/render.js';
import { borrowersPath } from '../desk/people.js';
import { facilityState } from '../facility.js';
import { checkbox, field } from '../resource-forms.js';
import { texts as visitTexts } from '../visits/texts.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Resource} Resource */
/** @typedef {(name: string) => string} Typed */

const MAX_TIERS = 10;
const APPROVAL_HOURS = 48;

const firstBorrower = polled(() => getJson(pageOf(borrowersPath(), 1)), 10);

/** The groups that any room, tool or member of the facility has. */
export const usedGroups = () => [
  ...(firstBorrower().value?.groups ?? []),
  ...[...facilityState.resources.values()].flatMap(({ rules, pricing }) => [
    ...(pricing?.rates ?? []).flatMap(rate => rate.group ?? []),
    ...(rules.groups ?? []),
    ...(rules.kept ? [rules.kept.group] : []),
  ]),
];

/**
 * @param {Typed} text
 * @returns {Partial<Resource['rules']>}
 */
export const moreRulesOf = text => ({
  selfService: Boolean(text('selfService')),
  stepMinutes: Number(text('step')),
  noShowMinutes: Number(text('noShow')) || undefined,
  bufferBeforeMinutes: Number(text('before')),
  bufferAfterMinutes: Number(text('after')),
  approvalHours: text('asks') ? Number(text('approvalHours')) || APPROVAL_HOURS : undefined,
  kept: text('shareGroup')
    ? { group: text('shareGroup'), percent: Number(text('sharePercent')), untilHoursBefore: Number(text('shareHours')) }
    : undefined,
});

/** @param {Typed} text */
export function refundTiersOf(text) {
  const tiers = Array.from({ length: MAX_TIERS }, (_, row) => [text(`hours${row}`), text(`percent${row}`)])
    .filter(([, percent]) => percent)
    .map(([hours, percent]) => ({ untilHoursBefore: Number(hours), percent: Number(percent) }));
  return tiers.length ? tiers : undefined;
}

/** @param {Resource} resource */
export function moreRulesFields({ resourceId, rules, pricing }) {
  const tiers = [...(pricing?.refunds ?? []), undefined].slice(0, MAX_TIERS);
  const isVisit = Boolean(rules.visitMetres);
  const whole = { step: '1' };
  const groups = groupFields([], usedGroups()).map(
    ({ name, label }) => /** @type {const} */ ([name.slice('group '.length), label]),
  );
  return folded(
    isVisit ? visitTexts.moreRules : texts.more,
    html` ${isVisit ? nothing : checkbox(texts.selfService, 'selfService', Boolean(rules.selfService))}
      <div class="pair">
        ${field(isVisit ? visitTexts.waits : texts.noShow, 'noShow', rules.noShowMinutes, { ...whole, min: 5, max: 1440 })}${field(texts.step, 'step', rules.stepMinutes, { ...whole, min: 5, max: 1440, isNeeded: true })}
      </div>
      <div class="pair">
        ${field(texts.before, 'before', rules.bufferBeforeMinutes ?? 0, { ...whole, max: 1440 })}${field(isVisit ? visitTexts.travel : texts.after, 'after', rules.bufferAfterMinutes ?? 0, { ...whole, max: 1440 })}
      </div>
      ${field(texts.approvalHours, 'approvalHours', rules.approvalHours ?? APPROVAL_HOURS, { ...whole, min: 1, max: 720 })}
      <fieldset class="stack">
        <legend>${texts.refunds}</legend>
        <p class="soft">${texts.refundsMeans}</p>
        ${repeat(
          tiers,
          tier => `${resourceId} ${tiers.length} ${tier?.untilHoursBefore} ${tier?.percent}`,
          (tier, row) =>
            html`<div class="pair">
              ${field(texts.hoursBefore, `hours${row}`, tier?.untilHoursBefore, { ...whole, max: 8760 })}${field(texts.percent, `percent${row}`, tier?.percent, { ...whole, max: 100 })}
            </div>`,
        )}
      </fieldset>
      ${formField({ name: 'shareGroup', label: texts.share, kind: 'choice', value: rules.kept?.group, options: [['', texts.noGroup], ...groups], isOptional: true })}
      <div class="pair">
        ${field(texts.sharePercent, 'sharePercent', rules.kept?.percent ?? 25, { ...whole, min: 1, max: 100, isNeeded: true })}${field(texts.shareHours, 'shareHours', rules.kept?.untilHoursBefore ?? 24, { ...whole, min: 1, max: 720, isNeeded: true })}
      </div>`,
  );
}
