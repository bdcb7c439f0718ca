/// The form that adds or changes a circle.
import { requestWithRetry } from '../../shared/api.js';
import { openFormDialog } from '../../shared/forms.js';
import { html } from '../../shared/render.js';
import { localizedName } from '../../shared/rules.js';
import { commonTexts } from '../../shared/i18n.js';
import { placeOf, placeInput } from '../place-input.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Circle} Circle */

/**
 * Derives a unique ID for the circle's URL from its English name.
 * @param {string} name
 * @param {Circle[]} existing
 */
function newCircleId(name, existing) {
  const short =
    name
      .toLowerCase()
      .normalize('NFKD')
      .replace(/[^a-z0-9]+/g, '-')
      .replace(/^[^a-z]+|-+$/g, '')
      .slice(0, 36) || 'circle';
  const taken = new Set(existing.map(each => each.circleId));
  let id = short.length > 1 ? short : `${short}-1`;
  for (let number = 2; taken.has(id); number++) id = `${short}-${number}`;
  return id;
}

/**
 * @param {import('../../shared/polling.js').Polled<Circle[]>} circles
 * @param {Circle} [circle] omitted for a new circle
 */
export function editCircle(circles, circle) {
  const place = placeInput(circle?.point);
  openFormDialog({
    title: circle ? localizedName(circle.name) : texts.newCircle,
    text: () =>
      html`<p>${texts.circleMeans}</p>
        ${place.part()}`,
    button: commonTexts.save,
    successText: texts.isDrawn,
    fields: [
      { name: 'zh', label: texts.nameChinese, value: circle?.name.zh, max: 120 },
      { name: 'en', label: texts.nameEnglish, value: circle?.name.en, max: 120 },
      { name: 'minutes', label: texts.minutes, kind: 'number', value: circle?.minutes ?? 15, min: 1, max: 60 },
      ...place.fields,
    ],
    run: async ({ zh = '', en = '', minutes, ...at }) => {
      const id = circle?.circleId ?? newCircleId(en, circles.value ?? []);
      await requestWithRetry('PUT', `/v1/circles/${id}`, {
        name: { zh, en },
        minutes: Number(minutes),
        point: placeOf(at),
      });
      await circles.reload();
    },
  });
}
