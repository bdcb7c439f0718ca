/// The rulebook's targets other than outlet counts, with the circle's figures.
import { roundedPeople } from '../shared/estimate.js';
import { html, nothing } from '../shared/render.js';
import { kindName, rulebook } from '../shared/rules.js';
import { minAnswers } from './data.js';
import { texts } from './more-texts.js';
import { texts as pageTexts } from './texts.js';

/** @param {import('../types.js').Circle} circle */
export function targetsPart(circle) {
  const rules = rulebook().value?.rules;
  const { chainPercent, squareMetresPer100Households, categories = [] } = rules?.targets ?? {};
  const floor = circle.squareMetresPer100Households;
  const estimated = circle.isPopulationEstimated ? ` · ${pageTexts.estimate}` : '';
  /** @type {[string, number | undefined, number | undefined, (figure: number) => string][]} */
  const figures = [
    [texts.chains, circle.chainPercent, chainPercent, texts.percent],
    [texts.floor + estimated, floor && roundedPeople(floor, circle), squareMetresPer100Households, texts.metres],
    [
      texts.satisfied,
      (circle.satisfaction?.answers ?? 0) < minAnswers() ? undefined : circle.satisfaction?.satisfiedPercent,
      rules?.surveys.satisfiedPercent,
      texts.percent,
    ],
  ];
  const withTarget = figures.filter(([, , target]) => target !== undefined);
  if (!withTarget.length && !categories.length) return nothing;
  return html`<section class="card">
    <h2>${texts.targets}</h2>
    <dl class="bill">
      ${withTarget.map(
        ([name, actual, target = 0, text]) =>
          html`<div>
            <dt>${name}<small class="line">${texts.asked(text(target))}</small></dt>
            <dd class=${actual !== undefined && actual < target ? 'bad' : ''}>
              ${actual === undefined ? texts.notKnown : text(actual)}
            </dd>
          </div>`,
      )}
      ${categories.map(code => {
        const isThere = circle.categories.some(each => each.category === code && each.outlets);
        return html`<div>
          <dt>${kindName(code)}</dt>
          <dd class=${isThere ? '' : 'bad'}>${isThere ? texts.isThere : texts.isMissing}</dd>
        </div>`;
      })}
    </dl>
  </section>`;
}
